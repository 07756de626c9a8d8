---
- name: Set up Grafana
  kraftops.kafka.component:
    role: grafana
  register: __grafana_done

- name: Say how Grafana is available
  vars:
    __grafana_artifact: "{{ __grafana_done.registered.__grafana_artifact | default({}) }}"
  when: grafana_install | bool
  block:
    - name: Report that Grafana is not available
      ansible.builtin.debug:
        msg: >-
          Grafana {{ grafana_version }} is not available from {{ kafka_artifacts | default('official') }}, so it is not installed.
          The dashboards are written anyway.
      when: not __grafana_runs

    - name: Record where Grafana serves, for the report
      ansible.builtin.set_fact:
        __grafana_served:
          protocol: "{{ __grafana_settings.server.protocol }}"
          port: "{{ __grafana_settings.server.http_port }}"
          root_url: "{{ __grafana_settings.server.root_url }}"
      when: __grafana_runs
