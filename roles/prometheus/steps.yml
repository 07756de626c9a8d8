---
# The steps that set up Prometheus. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Warn about a service that is no longer managed
  when: not prometheus_install | bool and not prometheus_existing_unit
  leftovers:
    warning: unmanaged_service
    glob: /etc/systemd/system/prometheus.service
    pattern: ^ExecStart=/opt/prometheus/prometheus-
    msg: >-
      prometheus_install is false, but the Prometheus in /opt/prometheus stays installed, and is no longer updated.
      To remove it, run `systemctl disable --now prometheus` and delete /etc/systemd/system/prometheus.service.

- name: Warn about a data directory that is left behind
  when: prometheus_install | bool
  leftovers:
    glob: /etc/systemd/system/prometheus.service
    pattern: ^RequiresMountsFor=(.+)
    declared: ["{{ prometheus_data_dir | kraftops.kafka.written_as('systemd_word') }}"]
    msg: >-
      {{ inventory_hostname }}: prometheus_data_dir is now {{ prometheus_data_dir }}, but the stored metrics stay in <found>.
      To keep using them, set the variable to that directory. Otherwise, delete the old files after the run.

- name: Warn about the old directory of the {{ item.name }}
  when: prometheus_install | bool
  loop:
    - {name: rules, path: "{{ prometheus_rules_dir }}", pattern: '^rule_files: \["(.+)/\*\.yml"\]'}
    - {name: targets, path: "{{ prometheus_targets_dir }}", pattern: 'job_name: kafka\n.+\n.+\n +- files: \["(.+)/kafka\.json"\]'}
  leftovers:
    glob: /etc/prometheus/prometheus.yml
    pattern: "{{ item.pattern }}"
    declared: ["{{ item.path }}"]
    msg: >-
      {{ inventory_hostname }}: prometheus_{{ item.name }}_dir is now {{ item.path }}, but the old {{ item.name }} stay in <found>.
      Delete them after the run.

- name: Warn about another retention {{ item.name }}
  when: prometheus_install | bool
  loop: [{name: time, value: "{{ prometheus_retention_time }}"}, {name: size, value: "{{ prometheus_retention_size }}"}]
  leftovers:
    warning: retention_changes
    glob: /etc/systemd/system/prometheus.service
    pattern: --storage.tsdb.retention.{{ item.name }}=([\w.]+)
    declared: ["{{ item.value }}"]
    msg: >-
      {{ inventory_hostname }}: prometheus_retention_{{ item.name }} changes from <found> to {{ item.value }}.
      Prometheus deletes any metrics beyond the new limit when it restarts.

- when: prometheus_install | bool
  block:
    - name: Read what Prometheus uses
      prometheus_usage: {url: "{{ __prometheus_url }}", data_dir: "{{ prometheus_data_dir }}"}

    - name: Install Prometheus
      artifact_install: {component: prometheus, version: "{{ prometheus_version }}"}

    - name: Create the user prometheus
      account: {name: prometheus, home: "{{ prometheus_data_dir }}"}

- vars:
    __prometheus_added: "{{ lookup('kraftops.kafka.prometheus_additions', existing=not prometheus_install | bool) }}"
  block:
    # An existing Prometheus may run in a container or as another user, and would not start with a file that it cannot read.
    - when: __prometheus_added.private and not prometheus_install | bool
      block:
        - name: Find the group of the existing Prometheus
          group_info: {name: prometheus}
          register: __prometheus_group

        - name: Check who may read the secrets of the added jobs
          when: not __prometheus_group.exists | default(true)
          fail:
            msg: >-
              prometheus_scrape_configs has secrets, which only the group prometheus may read, but {{ inventory_hostname }} has no such
              group; nothing was written. Create it and add the user of Prometheus to it, or name files instead of the secrets
              (password_file, credentials_file).

    - name: Write configuration, rules and targets
      cache: [__prometheus_rules]
      vars:
        __prometheus_jobs: "{{ (__kafka_model | kraftops.kafka.scrape_targets(hostvars)).jobs }}"
        # In the folders of an existing Prometheus, this prefix distinguishes the collection's files from the others.
        __prometheus_prefix: "{{ '' if prometheus_install | bool else 'kraftops-' }}"
        __prometheus_group_name: "{{ 'prometheus' if __prometheus_added.private else 'root' }}"
        __prometheus_mode: "{{ '0640' if __prometheus_added.private else '0644' }}"
      config_files:
        directories:
          - when: prometheus_install | bool
            block:
              - {path: /etc/prometheus}
              - {path: "{{ prometheus_data_dir }}", owner: prometheus, group: prometheus, mode: "0750"}
          - {path: "{{ prometheus_rules_dir }}"}
          - {path: "{{ prometheus_targets_dir }}"}
        files:
          - when: prometheus_install | bool
            block:
              - path: /etc/prometheus/prometheus.yml
                template: prometheus.yml.j2
                group: "{{ __prometheus_group_name }}"
                mode: "{{ __prometheus_mode }}"
                validate: "{{ __prometheus_promtool }} check config --syntax-only %s"
                needs: "{{ __prometheus_added.needs }}"
                read_by: prometheus
              - {path: /etc/systemd/system/prometheus.service, template: prometheus.service.j2}
          - when: not prometheus_install | bool
            path: "{{ prometheus_targets_dir }}/kraftops-scrape.yml"
            template: scrape.yml.j2
            group: "{{ __prometheus_group_name }}"
            mode: "{{ __prometheus_mode }}"
            validate: "{{ __prometheus_promtool ~ ' check config --syntax-only %s' if __prometheus_added.jobs else '' }}"
          - loop: "{{ __prometheus_rules.files | dict2items }}"
            path: "{{ prometheus_rules_dir }}/{{ __prometheus_prefix }}{{ item.key }}"
            content: "{{ item.value }}"
            validate: "{{ __prometheus_home ~ '/promtool check rules %s' if prometheus_install | bool else '' }}"
          - loop: "{{ __prometheus_added.rules | dict2items }}"
            path: "{{ prometheus_rules_dir }}/{{ __prometheus_prefix }}{{ item.key }}"
            content: "{{ item.value | string }}"
            validate: "{{ __prometheus_promtool }} check rules %s"
          - loop: "{{ __prometheus_jobs | dict2items }}"
            path: "{{ prometheus_targets_dir }}/{{ __prometheus_prefix }}{{ item.key }}.json"
            content: "{{ item.value | to_nice_json(sort_keys=true) }}\n"
        absent_globs:
          - "{{ prometheus_rules_dir }}/{{ __prometheus_prefix }}*.yml"
          - "{{ prometheus_targets_dir }}/{{ __prometheus_prefix }}*.json"

- name: Run Prometheus
  when: prometheus_install | bool
  systemd_units:
    units:
      - {name: prometheus.service, files: ["{{ __prometheus_home }}/prometheus"], ready_url: "{{ __prometheus_url }}/-/ready"}

# Prometheus reloads changed targets automatically, but not its configuration and rules.
- name: Reload Prometheus
  when: prometheus_install | bool or prometheus_existing_unit | length > 0
  prometheus_reload:
    url: "{{ __prometheus_url }}"
    unit: "{{ prometheus_existing_unit }}"
    user: "{{ '' if prometheus_install | bool else prometheus_existing_user | string }}"
    password: "{{ '' if prometheus_install | bool else prometheus_existing_password | default('') | string }}"
    path_prefix: "{{ '' if prometheus_install | bool else prometheus_external_url | urlsplit('path') }}"
    paths:
      - {block: [/etc/prometheus/prometheus.yml], when: prometheus_install | bool}
      - {block: ["{{ prometheus_targets_dir }}/kraftops-scrape.yml"], when: not prometheus_install | bool}
      - "{{ prometheus_rules_dir }}"
