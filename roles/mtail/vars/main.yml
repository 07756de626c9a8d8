---
# By the full path, because the comparison of a host uses these variables outside this role.
__mtail_templates: "{{ role_path }}/../mtail/templates"
__mtail_programs: /etc/kafka_mtail
__mtail_program: "{{ __mtail_programs }}/kafka_log.mtail"
__mtail_node: "{{ __kafka_model.nodes[inventory_hostname] }}"
__mtail_system: "{{ __kafka_report.report | kraftops.kafka.host_system }}"
# mtail serves its port even if it cannot compile a program. When it only compiles, it opens a port too, and it skips files with another
# extension. In check mode it may be missing.
__mtail_check: >-
  /bin/sh -c '[ ! -x /usr/bin/mtail ] || { cp "$0" "$0.mtail"
  && /usr/bin/mtail --logtostderr --compile_only --address=127.0.0.1 --port=0 --progs "$0.mtail"; }' %s
__mtail_log_config: "{{ __kafka_model | kraftops.kafka.log_config(inventory_hostname) }}"
# Listed individually, so that rolled files, which have other names, are not read again.
__mtail_logs: "{{ __mtail_log_config.logs | map('regex_replace', '^', __mtail_node.app_log_dir ~ '/') | join(',') }}"
# Other paths that the group kafka can read.
__mtail_hidden: "{{ ['/etc/kafka', __mtail_node.metadata_log_dir] + __mtail_node.log_dirs }}"
__mtail_files: "{{ lookup('kraftops.kafka.template_text', __mtail_templates ~ '/files.yml.j2') | from_yaml }}"
__mtail_directories: "{{ [{'path': __mtail_programs}] if mtail_enabled | bool else [] }}"
__mtail_units:
  - name: kafka_mtail.service
    files: ["{{ __mtail_program }}", /usr/bin/mtail]
    ready_url: "http://{{ mtail_bind_address | kraftops.kafka.endpoint(mtail_port, local=true) }}/metrics"

# What the tasks of this role set up, for component_info.
__mtail_steps:
  - apt: {name: "{{ ['mtail'] if mtail_enabled | bool else [] }}"}
  - config_files:
      directories: "{{ __mtail_directories }}"
      files: "{{ __mtail_files if mtail_enabled | bool else [] }}"
      absent_globs: ["{{ __mtail_programs }}/*.mtail"]
  - systemd_units:
      units: "{{ __mtail_units if mtail_enabled | bool else [] }}"
      gone: kafka_mtail.service
