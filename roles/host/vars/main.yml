---
# By the full path, because the comparison of a host uses these variables outside this role.
__host_templates: "{{ role_path }}/../host/templates"
__host_report: "{{ __kafka_report.report }}"
__host_wanted_packages: >-
  {{ host_packages + ((__host_report | kraftops.kafka.host_system).java_packages if host_install_java | bool else []) }}
# Existing users and groups, from the preflight.
__host_users: "{{ __host_report.users }}"
__host_groups: "{{ __host_report.groups }}"
# In a container, kernel settings belong to the host, and changing them would affect all its containers.
__host_owns_kernel: "{{ __host_report.container | length == 0 }}"
__host_files:
  - path: /etc/sysctl.d/60-kafka.conf
    content: "{{ lookup('kraftops.kafka.template_text', __host_templates ~ '/sysctl.conf.j2') }}"
# Also where needrestart is not installed: it may come later.
__host_needrestart:
  directories: [{path: /etc/needrestart/conf.d}]
  files:
    - path: /etc/needrestart/conf.d/kafka.conf
      content: "{{ lookup('kraftops.kafka.template_text', __host_templates ~ '/needrestart.conf.j2') }}"

# What the tasks of this role set up, for component_info.
__host_steps:
  - config_files: "{{ __host_needrestart }}"
  - apt: {name: "{{ __host_wanted_packages }}"}
  - account: {name: kafka}
  - config_files: {files: "{{ __host_files }}"}
  - sysctl: {settings: "{{ host_sysctl if __host_owns_kernel else {} }}"}
