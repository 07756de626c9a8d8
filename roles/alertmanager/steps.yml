---
# The steps that set up Alertmanager. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Warn about a service that is no longer managed
  when: not alertmanager_install | bool
  leftovers:
    warning: unmanaged_service
    glob: /etc/systemd/system/alertmanager.service
    pattern: ^ExecStart=/opt/alertmanager/alertmanager-
    msg: >-
      alertmanager_install is false, but the Alertmanager in /opt/alertmanager stays installed, and is no longer updated.
      To remove it, run `systemctl disable --now alertmanager` and delete /etc/systemd/system/alertmanager.service.

- name: Warn about a data directory that is left behind
  when: alertmanager_install | bool
  leftovers:
    glob: /etc/systemd/system/alertmanager.service
    pattern: ^RequiresMountsFor=(.+)
    declared: ["{{ alertmanager_data_dir | kraftops.kafka.written_as('systemd_word') }}"]
    msg: >-
      {{ inventory_hostname }}: alertmanager_data_dir is now {{ alertmanager_data_dir }}, but the silences stay in <found>.
      To keep using them, set the variable to that directory. Otherwise, delete the old files after the run.

- name: Warn about another retention
  when: alertmanager_install | bool
  leftovers:
    warning: retention_changes
    glob: /etc/systemd/system/alertmanager.service
    pattern: --data.retention=([\w.]+)
    declared: ["{{ alertmanager_retention }}"]
    msg: >-
      {{ inventory_hostname }}: alertmanager_retention changes from <found> to {{ alertmanager_retention }}.
      Alertmanager forgets expired silences and sent notifications after that time.

- when: alertmanager_install | bool
  cache: [__alertmanager_made]
  block:
    - name: Check the receivers
      when: __alertmanager_made.problems | length > 0
      fail: {msg: "{{ __alertmanager_made.lines | join('\n') }}"}

    - name: Install Alertmanager
      artifact_install: {component: alertmanager, version: "{{ alertmanager_version }}"}

    - name: Create the user alertmanager
      account: {name: alertmanager, home: "{{ alertmanager_data_dir }}"}

    # One step writes all of them, so that a configuration that amtool rejects leaves the secrets of the running one as they are.
    - name: Write Alertmanager's secrets, configuration and unit
      config_files:
        directories:
          - {path: /etc/alertmanager}
          - {path: "{{ __alertmanager_secrets_dir }}", owner: alertmanager, group: alertmanager, mode: "0700"}
          - {path: "{{ alertmanager_data_dir }}", owner: alertmanager, group: alertmanager, mode: "0750"}
        files:
          - loop: "{{ __alertmanager_made.secrets }}"
            path: "{{ item.path }}"
            content: "{{ item.content }}"
            owner: alertmanager
            group: alertmanager
            mode: "0600"
            sensitive: true
          - path: /etc/alertmanager/alertmanager.yml
            template: alertmanager.yml.j2
            group: "{{ 'alertmanager' if __alertmanager_made.private else 'root' }}"
            mode: "{{ '0640' if __alertmanager_made.private else '0644' }}"
            validate: "{{ __alertmanager_home }}/amtool check-config %s"
          - {path: /etc/systemd/system/alertmanager.service, template: alertmanager.service.j2}
        absent_globs: ["{{ __alertmanager_secrets_dir }}/*"]

    - name: Run Alertmanager
      systemd_units:
        units:
          - {name: alertmanager.service, files: ["{{ __alertmanager_home }}/alertmanager"], ready_url: "{{ __alertmanager_url }}/-/ready"}

    # Reload instead of restart, which would restart the group_wait of pending notifications.
    - name: Reload Alertmanager
      prometheus_reload:
        url: "{{ __alertmanager_url }}"
        program: alertmanager
        paths: [/etc/alertmanager/alertmanager.yml, "{{ __alertmanager_secrets_dir }}"]
