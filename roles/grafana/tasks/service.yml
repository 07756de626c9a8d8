---
- name: Service | Run Grafana
  kraftops.kafka.systemd_units:
    units:
      - name: grafana.service
        # The folder, because removing a data source is a change too.
        files: "{{ ['/etc/grafana/grafana.ini', grafana_provisioning_dir ~ '/datasources'] + __grafana_tls_files }}"
        ready_url: "{{ __grafana_url }}/api/health"
    timeout: 180

- name: Service | Set the administrator's password
  kraftops.kafka.grafana_password:
    url: "{{ __grafana_url }}"
    user: "{{ __grafana_settings.security.admin_user }}"
    password: "{{ grafana_admin_password }}"
    home: "{{ __grafana_home }}"
    config: /etc/grafana/grafana.ini

# Grafana also starts without its Prometheus plugin or without Prometheus, but then every panel is empty.
- name: Service | Check that Grafana can query Prometheus
  kraftops.kafka.grafana_data_source_info:
    url: "{{ __grafana_url }}"
    user: "{{ __grafana_settings.security.admin_user }}"
    password: "{{ grafana_admin_password }}"
    uid: kraftops-prometheus
    timeout: "{{ __grafana_data_source_timeout }}"
  register: __grafana_data_source
  failed_when: not (ansible_check_mode or __grafana_data_source.healthy | default(false))

- name: Service | Record where Grafana serves, for the report
  ansible.builtin.set_fact:
    __grafana_served:
      protocol: "{{ __grafana_settings.server.protocol }}"
      port: "{{ __grafana_settings.server.http_port }}"
      root_url: "{{ __grafana_settings.server.root_url }}"
