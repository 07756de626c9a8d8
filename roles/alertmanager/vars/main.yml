---
# By the full path, because the comparison of a host uses these variables outside this role.
__alertmanager_templates: "{{ role_path }}/../alertmanager/templates"
__alertmanager_artifacts: "{{ kafka_artifacts | default('official') }}"
__alertmanager_catalogue: "{{ kafka_artifacts_catalogue | default({}) }}"
__alertmanager_home: "/opt/alertmanager/alertmanager-{{ alertmanager_version }}"
__alertmanager_url: >-
  {{ 'https' if __kafka_model.monitoring_tls else 'http' }}://{{
     alertmanager_bind_address | kraftops.kafka.endpoint(alertmanager_port, local=true) }}
__alertmanager_secrets_dir: /etc/alertmanager/secrets
__alertmanager_secret_owner: {owner: alertmanager, group: alertmanager, mode: "0600"}
__alertmanager_content: "{{ alertmanager_content_dir or (role_path ~ '/../../templates/alertmanager') }}"
__alertmanager_made: >-
  {{ alertmanager_receivers | kraftops.kafka.alertmanager_config(
       watchdog=alertmanager_watchdog, smtp=alertmanager_smtp, timings=alertmanager_timings,
       inhibitions=lookup('ansible.builtin.file', __alertmanager_content ~ '/inhibitions.yml') | from_yaml,
       secrets_dir=__alertmanager_secrets_dir) }}
# The Alertmanagers on the other monitoring hosts; each instance retries until they answer.
__alertmanager_node: "{{ __kafka_model.monitoring_nodes[inventory_hostname] }}"
__alertmanager_advertised: >-
  {{ __alertmanager_node.address
     | kraftops.kafka.advertised_address(alertmanager_bind_address, __kafka_monitoring_report.report.names | default({})) }}
__alertmanager_peers: >-
  {{ __kafka_model.monitoring_nodes.values() | selectattr('alertmanager_install')
     | rejectattr('name', 'eq', inventory_hostname) | list }}
__alertmanager_secret_directories:
  - {path: /etc/alertmanager}
  - {path: "{{ __alertmanager_secrets_dir }}", owner: alertmanager, group: alertmanager, mode: "0700"}
__alertmanager_secret_files: "{{ __alertmanager_made.secrets | map('combine', __alertmanager_secret_owner) }}"
__alertmanager_directories:
  - {path: "{{ alertmanager_data_dir }}", owner: alertmanager, group: alertmanager, mode: "0750"}
__alertmanager_files:
  - path: /etc/alertmanager/alertmanager.yml
    content: "{{ lookup('kraftops.kafka.template_text', __alertmanager_templates ~ '/alertmanager.yml.j2') }}"
    validate: "{{ __alertmanager_home }}/amtool check-config %s"
  - path: /etc/systemd/system/alertmanager.service
    content: "{{ lookup('kraftops.kafka.template_text', __alertmanager_templates ~ '/alertmanager.service.j2') }}"
__alertmanager_units:
  - name: alertmanager.service
    files: ["{{ __alertmanager_home }}/alertmanager"]
    ready_url: "{{ __alertmanager_url }}/-/ready"
__alertmanager_reloaded: [/etc/alertmanager/alertmanager.yml, "{{ __alertmanager_secrets_dir }}"]

# What the tasks of this role set up, for component_info.
__alertmanager_steps: "{{ __alertmanager_own_steps if alertmanager_install | bool else [] }}"
__alertmanager_own_steps:
  - artifact_install:
      component: alertmanager
      version: "{{ alertmanager_version }}"
      source: "{{ __alertmanager_artifacts }}"
      catalogue: "{{ __alertmanager_catalogue }}"
  - account: {name: alertmanager}
  - config_files:
      directories: "{{ __alertmanager_secret_directories }}"
      files: "{{ __alertmanager_secret_files | map('combine', {'sensitive': true}) }}"
      absent_globs: ["{{ __alertmanager_secrets_dir }}/*"]
  - config_files:
      directories: "{{ __alertmanager_directories }}"
      files: "{{ __alertmanager_files }}"
  - systemd_units: {units: "{{ __alertmanager_units }}"}
  - prometheus_reload: {url: "{{ __alertmanager_url }}", program: alertmanager, paths: "{{ __alertmanager_reloaded }}"}
