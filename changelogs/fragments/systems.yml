---
minor_changes:
  - The collection is written for RHEL, Rocky Linux and AlmaLinux 9 and 10 and Amazon Linux 2023, and tested with dnf, firewalld and
    Python 3.9 on Debian; it has never run on these systems (docs/systems.md).
  - "``host_system_like`` accepts a relative of a supported system; ``host_package_names`` and ``host_program_paths`` override single names."
  - The preflight asks the package manager for every missing package, and stops the run before any change if one cannot be installed.
  - The preflight reports ``noexec`` where programs must run, fapolicyd, FIPS mode, and Cockpit on the port of Prometheus.
  - The preflight says which ports a running firewalld or ufw closes, and to whom. With ``kafka_firewall_enabled``, a run opens them to the
    hosts and networks that need them, and removes its rules when a node leaves (docs/systems.md).
