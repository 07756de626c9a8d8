---
argument_specs:
  main:
    short_description: Packages, user and kernel settings of a Kafka host
    description:
      - Installs Java and a few packages, creates the user C(kafka) and writes kernel settings for Kafka.
      - Exempts C(kafka.service) from the automatic restarts of needrestart.
      - Needs no gathered facts.
      - For users.
    options:
      host_packages:
        description: Packages that Kafka's hosts need besides Java. Debian's names of the default ones work on every system.
        type: list
        elements: str
        default: [ca-certificates, procps]
      host_install_java:
        description: Install the system's headless Java. Disable it if C(kafka_java_home) is set.
        type: bool
        default: true
      host_sysctl:
        description: >-
          Kernel settings by name, which are added to the defaults. A name with the value C(null) drops that default, and C({}) sets
          nothing at all. In containers they are only written and reported, not loaded. The default value of
          C(vm.max_map_count) is a minimum, so a host with a higher value keeps it.
        type: dict
        default:
          vm.swappiness: 1
          vm.max_map_count: 1048576
          vm.dirty_background_ratio: 5
          vm.dirty_ratio: 60
      host_kafka_uid:
        description: Numeric id of the user C(kafka); 0 lets the system choose.
        type: int
        default: 0
      host_kafka_gid:
        description: Numeric id of the group C(kafka); 0 lets the system choose.
        type: int
        default: 0
      host_keep_kafka_user:
        description:
          - Run Kafka as an existing user C(kafka) even if it differs from ours, and leave it unchanged.
          - By default, the preflight refuses such a host. An existing user or group is never changed.
        type: bool
        default: false
      host_download_proxy:
        description: HTTP proxy through which hosts download Kafka and the monitoring programs (http://proxy:3128); empty for none. apt and dnf
          have their own.
        type: str
        default: ""
      host_download_no_proxy:
        description: Servers from which hosts download without the proxy, as names, IP addresses, or domains with all their subdomains.
        type: list
        elements: str
        default: []
      host_system_like:
        description: For a system that is not supported, the id and version of the supported one that it is related to, such as C(rhel 9).
          Also for monitoring hosts, like the next two.
        type: str
        default: ""
      host_package_names:
        description: What to install in place of a package, by its name on Debian, or C(java). A name, a list, or C([]) for nothing.
        type: dict
        default: {}
      host_program_paths:
        description: Where C(mtail), C(rsyslogd) and C(stunnel) are, if not where the system has them; and C(sudo_tools), a folder in the path
          of sudo that also gets Kafka's tools.
        type: dict
        default: {}
