---
__host_report: "{{ __kafka_report.report }}"
# In a container, kernel settings belong to the host, and changing them would affect all its containers.
__host_owns_kernel: "{{ __host_report.container | length == 0 }}"
# The default never lowers the limit: a running broker that has more maps than the new limit would crash.
__host_least_maps: 1048576
__host_maps: {vm.max_map_count: "{{ [__host_least_maps, __host_report.max_map_count | default(0)] | max }}"}
# The defaults that an entry replaces. A name may have slashes, and the kernel keeps only one of vm.dirty_bytes and vm.dirty_ratio.
__host_replaced: "{{ host_sysctl | map('replace', '/', '.') | map('replace', '_bytes', '_ratio') | list }}"
__host_kept: "{{ __kafka_defaults.host_sysctl | dict2items | rejectattr('key', 'in', __host_replaced) | list if host_sysctl else [] }}"
__host_wanted: "{{ (__host_kept + host_sysctl | dict2items) | rejectattr('value', 'none') | items2dict }}"
__host_sysctl: "{{ __host_wanted | combine(__host_maps if __host_wanted.get('vm.max_map_count', 0) | int == __host_least_maps else {}) }}"
__host_sysctl_file: /etc/sysctl.d/60-kafka.conf
