---
__mtail_programs: /etc/kafka_mtail
__mtail_program: "{{ __mtail_programs }}/kafka_log.mtail"
__mtail_node: "{{ __kafka_model.nodes[inventory_hostname] }}"
__mtail_external: "{{ __kafka_model.external_nodes[inventory_hostname] | default({}) }}"
__mtail_runs: "{{ __mtail_external.log_files | length > 0 if __mtail_external else mtail_enabled | bool }}"
__mtail_system: "{{ __kafka_report.report | kraftops.kafka.host_system }}"
# mtail serves its port even if it cannot compile a program. Even with --compile_only it opens a port, and it skips files that do not
# end in .mtail. In check mode, mtail may not be installed yet.
__mtail_check: >-
  /bin/sh -c '[ ! -x {{ __mtail_system.programs.mtail }} ] || { cp "$0" "$0.mtail"
  && {{ __mtail_system.programs.mtail }} --logtostderr --compile_only --address=127.0.0.1 --port=0 --progs "$0.mtail"; }' %s
__mtail_log_config: "{{ __kafka_model | kraftops.kafka.log_config(inventory_hostname) }}"
# Listed individually, so that rolled files, which have other names, are not read again.
__mtail_logs: "{{ __mtail_log_config.logs | map('regex_replace', '^', __mtail_node.app_log_dir ~ '/') | join(',') }}"
# Other paths that the group kafka can read.
__mtail_hidden: "{{ ['/etc/kafka', __mtail_node.metadata_log_dir] + __mtail_node.log_dirs }}"
