---
# Packages that Kafka's hosts need besides Java. Debian's names of these two work on every system.
host_packages: [ca-certificates, procps]

# Install the system's headless Java (17 on Debian 12 and Ubuntu 22.04, else 21). false: use an existing Java, see kafka_java_home.
host_install_java: true

# Kernel settings of Kafka's hosts, written to /etc/sysctl.d/60-kafka.conf and loaded if the host allows it.
# vm.max_map_count: two maps per log segment (Kafka, operations/hardware-and-os). Dirty ratios: Kafka leaves flushing to the
# kernel, which should start early and rarely block writers.
# The value 1048576 is a minimum: a host that allows more maps keeps its value. Any other value is set as it is.
# Your entries are added to these four. A name with the value null drops that default, and {} sets nothing at all.
host_sysctl:
  vm.swappiness: 1
  vm.max_map_count: 1048576
  vm.dirty_background_ratio: 5
  vm.dirty_ratio: 60

# Numeric ids of the user and group kafka, for disks that move between hosts; 0 lets the system choose.
host_kafka_uid: 0
host_kafka_gid: 0

# Run Kafka as an existing user kafka even if it differs from ours (ids, primary group, home or shell), and leave it unchanged. By default,
# the preflight refuses such a host.
host_keep_kafka_user: false

# HTTP proxy through which hosts download Kafka and the monitoring programs (http://proxy:3128); empty for none. apt and dnf have their own.
host_download_proxy: ""

# Servers from which hosts download without the proxy: names, IP addresses, or domains with all their subdomains.
host_download_no_proxy: []

# For a system that is not supported, the id and version of the supported one that it is related to, such as "rhel 9" (docs/systems.md).
host_system_like: ""

# What to install in place of a package, by its name on Debian, or java: a name, a list, or [] for nothing.
host_package_names: {}

# Where mtail, rsyslogd and stunnel are, if not where the system has them; and sudo_tools, a folder in sudo's path that also gets Kafka's tools.
host_program_paths: {}
