---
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
      when: not grafana_settings.security.secret_key | default('')
      grafana_secret_key: {path: /etc/grafana/secret_key, database: "{{ grafana_data_dir }}/grafana.db"}
      register: __grafana_secret_key

# An existing Grafana may run in a container, so that this host does not have its group.
- name: Find the group of an existing Grafana
  when: not __grafana_runs | bool and __grafana_logs_urls | length > 0
  group_info: {name: grafana}
  register: __grafana_group

- name: Write provisioning, dashboards and configuration
  vars:
    __grafana_logs_link: "{{ __grafana_logs_link }}"
    __grafana_runbooks: https://github.com/kraftops/kraftops.kafka/blob/main/docs/runbooks
  config_files:
    directories:
      - {path: "{{ grafana_provisioning_dir | dirname }}"}
      - {path: "{{ grafana_provisioning_dir }}"}
      # Grafana logs an error for each missing one.
      - {path: "{{ grafana_provisioning_dir }}/{{ item }}", loop: [datasources, dashboards, plugins, alerting, access-control]}
      - {path: "{{ grafana_dashboards_dir | dirname }}"}
      - {path: "{{ grafana_dashboards_dir }}"}
      - when: __grafana_runs | bool
        block:
          - {path: /etc/grafana}
          - {path: "{{ grafana_data_dir }}", owner: grafana, group: grafana, mode: "0750"}
    files:
      - {path: "{{ grafana_provisioning_dir }}/datasources/kafka.yml", template: datasource.yml.j2}
      - {path: "{{ grafana_provisioning_dir }}/dashboards/kafka.yml", template: provider.yml.j2}
      # Alerts on the dashboards link to the same runbooks as those that Prometheus sends.
      - loop: "{{ query('ansible.builtin.fileglob', __grafana_content ~ '/*.json') | sort }}"
        path: "{{ grafana_dashboards_dir }}/{{ item | basename }}"
        content: >-
          {{ lookup('ansible.builtin.file', item, rstrip=false)
             | replace(__grafana_runbooks, prometheus_runbook_url | default(__grafana_runbooks, true))
             | kraftops.kafka.logs_link(__grafana_logs_link) | string }}
      # Without log_shipper_urls the file is removed, and Grafana removes the data source.
      - when: __grafana_logs_urls | length > 0
        path: "{{ grafana_provisioning_dir }}/datasources/kafka-logs.yml"
        template: logs_datasource.yml.j2
        group: "{{ 'grafana' if __grafana_runs | bool or __grafana_group.exists else 'root' }}"
        mode: "0640"
        sensitive: true
      - when: __grafana_runs | bool
        block:
          - {path: /etc/grafana/grafana.ini, template: grafana.ini.j2, group: grafana, mode: "0640"}
          - {path: /etc/systemd/system/grafana.service, template: grafana.service.j2}
          # Grafana reads it only when it creates its database.
          - path: /etc/grafana/admin_password
            content: "{{ grafana_admin_password | default('') }}"
            group: grafana
            mode: "0640"
            sensitive: true
    absent_globs: ["{{ grafana_dashboards_dir }}/*.json", "{{ grafana_provisioning_dir }}/datasources/kafka-logs.yml"]

- stage: service
  when: __grafana_runs | bool
  block:
    - name: Run Grafana
      systemd_units:
        units:
          - name: grafana.service
            # The folder, because removing a data source is a change too.
            files: [/etc/grafana/grafana.ini, "{{ grafana_provisioning_dir }}/datasources", "{{ __grafana_tls_files }}"]
            ready_url: "{{ __grafana_url }}/api/health"
        timeout: 180

    - name: Set the administrator's password
      grafana_password:
        url: "{{ __grafana_url }}"
        user: "{{ __grafana_settings.security.admin_user }}"
        password: "{{ grafana_admin_password | default('') }}"
        home: "{{ __grafana_home }}"
        config: /etc/grafana/grafana.ini

    # Grafana also starts without its Prometheus plugin or without Prometheus, but then every panel is empty.
    - name: Check that Grafana can query Prometheus
      grafana_data_source_info:
        url: "{{ __grafana_url }}"
        user: "{{ __grafana_settings.security.admin_user }}"
        password: "{{ grafana_admin_password | default('') }}"
        uid: kraftops-prometheus
        timeout: "{{ __grafana_data_source_timeout }}"
        require: true
