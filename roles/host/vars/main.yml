---
__host_report: "{{ __kafka_report.report }}"
# In a container, kernel settings belong to the host, and changing them would affect all its containers.
__host_owns_kernel: "{{ __host_report.container | length == 0 }}"
# The default never lowers the limit: a running broker that has more maps than the new limit would crash.
__host_least_maps: 1048576
__host_maps: {vm.max_map_count: "{{ [__host_least_maps, __host_report.max_map_count | default(0)] | max }}"}
__host_sysctl: "{{ host_sysctl | combine(__host_maps if host_sysctl.get('vm.max_map_count', 0) | int == __host_least_maps else {}) }}"
__host_sysctl_file: /etc/sysctl.d/60-kafka.conf
