---
__host_report: "{{ __kafka_report.report }}"
# In a container, kernel settings belong to the host, and changing them would affect all its containers.
__host_owns_kernel: "{{ __host_report.container | length == 0 }}"
__host_sysctl_file: /etc/sysctl.d/60-kafka.conf
