---
__kafka_worker: "{{ __kafka_model.workers[inventory_hostname] }}"
__kafka_connect_hosts: "{{ __kafka_model.workers.values() | selectattr('cluster', 'eq', __kafka_worker.cluster) | map(attribute='name') | list }}"
__kafka_connect_declared: "{{ lookup('kraftops.kafka.connect_declaration', __kafka_worker.cluster) }}"
__kafka_connect_files: "{{ __kafka_model | kraftops.kafka.connect_files(inventory_hostname, __kafka_connect_declared.login) }}"
# ansible_check_mode does not show the keyword check_mode, with which the plan runs these tasks.
__kafka_connect_checks: "{{ ansible_check_mode or __kafka_only_plan | default(false) }}"

__kafka_connect_version: "{{ __kafka_model.clusters[__kafka_worker.cluster].version }}"
__kafka_connect_libs: "{{ __kafka_worker.program_dir }}/kafka-{{ __kafka_connect_version }}/libs"
__kafka_connect_python_version: 3.0.12
__kafka_connect_jmx_version: "{{ jmx_exporter_version | default(__kafka_defaults.jmx_exporter_version) }}"
__kafka_connect_java_home: >-
  {{ kafka_java_home | default('') or (__kafka_components_report.report | default({}) | kraftops.kafka.host_system).java_home }}
__kafka_connect_textfile_dir: "{{ node_exporter_textfile_dir | default(__kafka_defaults.node_exporter_textfile_dir) }}"
__kafka_connect_hardening: "{{ lookup('ansible.builtin.file', role_path | dirname ~ '/kafka/templates/hardening.j2') }}"
__kafka_connect_writable: >-
  {{ (['/var/log/kafka_connect'] + __kafka_worker.plugin_dirs) | map('kraftops.kafka.written_as', 'systemd_word') | join(' ') }}

# On a node or a monitoring host, other stages set up the exporters and close ports.
__kafka_connect_shares_host: "{{ inventory_hostname in __kafka_model.nodes or inventory_hostname in __kafka_model.monitoring }}"
__kafka_connect_roles: >-
  {{ 'kafka_connect' | kraftops.kafka.tagged_components(['all'], ansible_skip_tags | list + (['exporters'] if __kafka_connect_shares_host | bool else [])) }}
__kafka_connect_differences: "{{ __kafka_connect_compared.components.kafka_connect.steps }}"
__kafka_connect_held: "{{ __kafka_connect_differences.config_files.held | default([]) }}"

__kafka_connect_timeout: "{{ kafka_roll_stall_timeout | default(__kafka_defaults.kafka_roll_stall_timeout) }}"
# Until its turn, a worker may serve on another port than the declared one.
__kafka_connect_other_urls: >-
  {%- set urls = [] -%}
  {%- for host in __kafka_connect_hosts if host != inventory_hostname -%}
  {%- set state = {} if hostvars[host].__kafka_connect_turn | default('') == 'done' else hostvars[host].__kafka_connect_state | default({}) -%}
  {%- set _ = urls.append(state.url | default(__kafka_model.workers[host].url)) -%}
  {%- endfor -%}
  {{ urls }}
