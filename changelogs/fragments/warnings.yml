---
minor_changes:
  - Every warning about the inventory or a host ends with its name. Runs only count the warnings whose names are in
    ``kafka_acknowledged_warnings``, which can be set for all hosts, a group or a host.
  - Entries of ``host_sysctl`` and ``alertmanager_timings`` are added to the defaults instead of replacing them. In ``host_sysctl``, ``null``
    drops a default. An empty mapping keeps its meaning.
  - The preflight warns if cloud-init will erase the names of other hosts from ``/etc/hosts``.
bugfixes:
  - The preflight judges a clock as ``timedatectl`` does, and only warns if it is not synchronized. It still refuses clocks that differ,
    unless ``kafka_clock_tolerance`` allows the difference.
  - The preflight no longer warns about ``relatime``, takes a virtual disk for a spinning one, or takes a heap of half the memory for more
    than half. It allows for the memory that kdump reserves.
  - The inventory check refuses a broker's heap that cannot hold the buffers of the log cleaner.
