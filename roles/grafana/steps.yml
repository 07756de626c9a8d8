---
# The steps that set up Grafana and its dashboards. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Warn about a service that is no longer managed
  when: not grafana_install | bool
  leftovers:
    warning: unmanaged_service
    glob: /etc/systemd/system/grafana.service
    pattern: ^ExecStart=/opt/grafana/grafana-
    msg: >-
      grafana_install is false, but the Grafana in /opt/grafana stays installed, and is no longer updated.
      To remove it, run `systemctl disable --now grafana` and delete /etc/systemd/system/grafana.service.

- name: Warn about a data directory that is left behind
  when: grafana_install | bool
  leftovers:
    glob: /etc/systemd/system/grafana.service
    pattern: ^RequiresMountsFor=(.+)
    declared: ["{{ grafana_data_dir | kraftops.kafka.written_as('systemd_word') }}"]
    msg: >-
      {{ inventory_hostname }}: grafana_data_dir is now {{ grafana_data_dir }}, but the users and their dashboards stay in <found>.
      To keep using them, set the variable to that directory. Otherwise, delete the old files after the run.

- name: Warn about data sources that are left behind
  when: grafana_install | bool
  leftovers:
    glob: /etc/grafana/grafana.ini
    pattern: ^provisioning = "*(/[^"\n]+)
    declared: ["{{ grafana_provisioning_dir }}"]
    msg: >-
      {{ inventory_hostname }}: grafana_provisioning_dir is now {{ grafana_provisioning_dir }}, but the old data sources stay in <found>.
      Delete them after the run, because they may contain passwords.

- name: Warn about dashboards that are left behind
  leftovers:
    glob: "{{ grafana_provisioning_dir }}/dashboards/kafka.yml"
    pattern: '^ +path: "(.+)"'
    declared: ["{{ grafana_dashboards_dir }}"]
    msg: >-
      {{ inventory_hostname }}: grafana_dashboards_dir is now {{ grafana_dashboards_dir }}, but the old dashboards stay in <found>.
      Delete them after the run.

- name: Warn about a key that the database still needs
  when: grafana_install | bool and not grafana_settings.get('security', {}).get('secret_key')
  leftovers:
    warning: secret_key_removed
    glob: /etc/grafana/grafana.ini
    pattern: ^secret_key = (?!.*/etc/grafana/secret_key)
    msg: >-
      {{ inventory_hostname }}: grafana_settings no longer has security.secret_key, but the passwords in Grafana's database stay encrypted
      with that key. Restore the setting, or enter the passwords of your own data sources and contact points again.

- name: Install Grafana
  when: grafana_install | bool
  artifact_install: {component: grafana, version: "{{ grafana_version }}", optional: true}
  register: __grafana_artifact

- when: __grafana_runs | bool
  block:
    - name: Check Grafana's password
      when: grafana_admin_password | default('', true) | length == 0
      fail: {msg: "grafana_admin_password is not set. Add it to the inventory (in a vault), or set grafana_install: false."}

    - name: Create the user grafana
      account: {name: grafana, home: "{{ grafana_data_dir }}"}

    - name: Create the key that Grafana encrypts passwords with
      when: not grafana_settings.get('security', {}).get('secret_key')
      grafana_secret_key:
        path: /etc/grafana/secret_key
        database: "{{ grafana_data_dir }}/grafana.db"
        acknowledged: "{{ kafka_acknowledged_warnings | default([]) }}"
      register: __grafana_secret_key

# An existing Grafana may run in a container, in which case this host does not have the group grafana.
- name: Find the group of an existing Grafana
  when: not __grafana_runs | bool and __grafana_has_secrets | bool
  group_info: {name: grafana}
  register: __grafana_group

- name: Write provisioning, dashboards and configuration
  config_files:
    directories:
      - {path: "{{ grafana_provisioning_dir | dirname }}"}
      - {path: "{{ grafana_provisioning_dir }}"}
      # Grafana logs an error for each of these folders that is missing.
      - {path: "{{ grafana_provisioning_dir }}/{{ item }}", loop: [datasources, dashboards, plugins, alerting, access-control]}
      - {path: "{{ grafana_dashboards_dir | dirname }}"}
      - {path: "{{ grafana_dashboards_dir }}"}
      - when: __grafana_runs | bool
        block:
          - {path: /etc/grafana}
          - {path: "{{ grafana_data_dir }}", owner: grafana, group: grafana, mode: "0750"}
    files:
      - when: not __grafana_prometheus_user
        path: "{{ grafana_provisioning_dir }}/datasources/kafka.yml"
        template: datasource.yml.j2
      # With a login, the file has another name: the diff of kafka.yml would otherwise show the password when the login is removed.
      - when: __grafana_prometheus_user | string | length > 0
        vars: {__grafana_with_login: true}
        path: "{{ grafana_provisioning_dir }}/datasources/kafka-login.yml"
        template: datasource.yml.j2
        group: "{{ __grafana_secrets_group }}"
        mode: "0640"
        sensitive: true
      - >-
        {{ grafana_datasources | kraftops.kafka.grafana_data_sources(grafana_provisioning_dir ~ '/datasources', __grafana_secrets_group) }}
      - {path: "{{ grafana_provisioning_dir }}/dashboards/kafka.yml", template: provider.yml.j2}
      - >-
        {{ query('kraftops.kafka.grafana_dashboards', *grafana_dashboard_files, folder=grafana_dashboards_dir,
                 content_dir=grafana_content_dir, datasources=grafana_datasources, alertmanager=__grafana_alertmanager_url | length > 0,
                 logs_type=grafana_logs_datasource if __grafana_logs_urls | length > 0 else '', logs_url=__grafana_logs_link,
                 runbook_url=prometheus_runbook_url | default('', true), root_url=grafana_root_url,
                 has_workers=__kafka_model.workers | default({}) | length > 0) }}
      # Without log_shipper_urls the file is removed, and Grafana removes the data source.
      - when: __grafana_logs_urls | length > 0
        path: "{{ grafana_provisioning_dir }}/datasources/kafka-logs.yml"
        template: logs_datasource.yml.j2
        group: "{{ __grafana_secrets_group }}"
        mode: "0640"
        sensitive: true
      - when: __grafana_runs | bool
        block:
          - {path: /etc/grafana/grafana.ini, template: grafana.ini.j2, group: grafana, mode: "0640"}
          - {path: /etc/systemd/system/grafana.service, template: grafana.service.j2}
          # Grafana reads this file only when it creates its database.
          - path: /etc/grafana/admin_password
            content: "{{ grafana_admin_password | default('') }}"
            group: grafana
            mode: "0640"
            sensitive: true
    absent_globs:
      - "{{ grafana_dashboards_dir }}/*.json"
      - "{{ grafana_provisioning_dir }}/datasources/kafka.yml"
      - "{{ grafana_provisioning_dir }}/datasources/kafka-login.yml"
      - "{{ grafana_provisioning_dir }}/datasources/kafka-logs.yml"
      - "{{ grafana_provisioning_dir }}/datasources/kraftops-*.yml"
      - "{{ [__grafana_password_record] if __grafana_runs | bool and __grafana_access.login else [] }}"

- stage: service
  when: __grafana_runs | bool
  block:
    - name: Run Grafana
      systemd_units:
        units:
          - name: grafana.service
            # The whole folder is listed, because removing a data source is a change too.
            files: [/etc/grafana/grafana.ini, "{{ grafana_provisioning_dir }}/datasources", "{{ __grafana_tls_files }}"]
            ready_url: "{{ __grafana_url }}/api/health"
        timeout: 180

    - name: Set the administrator's password
      when: __grafana_access.administrator
      grafana_password:
        url: "{{ __grafana_url }}"
        user: "{{ __grafana_settings.security.admin_user }}"
        password: "{{ grafana_admin_password | default('') }}"
        home: "{{ __grafana_home }}"
        config: /etc/grafana/grafana.ini
        record: "{{ '' if __grafana_access.login else __grafana_password_record }}"

    # Grafana also starts without its Prometheus plugin or without Prometheus, but then every panel is empty.
    - name: Check that Grafana can query Prometheus
      when: __grafana_access.login
      grafana_data_source_info:
        url: "{{ __grafana_url }}"
        user: "{{ __grafana_settings.security.admin_user }}"
        password: "{{ grafana_admin_password | default('') }}"
        uid: kraftops-prometheus
        timeout: "{{ __grafana_data_source_timeout }}"
        require: true
