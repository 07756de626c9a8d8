---
argument_specs:
  main:
    short_description: Exports host metrics
    description:
      - Installs and runs node_exporter, with additional metrics about the mounts of Kafka's directories.
      - For users.
    options:
      node_exporter_install:
        type: bool
        description:
          - Install and run node_exporter. If false, an existing one is scraped at O(node_exporter_port).
          - Its textfile collector must read O(node_exporter_textfile_dir), where our own metrics are written.
        default: true
      node_exporter_version:
        type: str
        description: Version of node_exporter.
        default: "1.12.1"
      node_exporter_port:
        type: int
        description: Port of the metrics.
        default: 9100
      node_exporter_bind_address:
        type: str
        description: Address that the metrics port is bound to.
        default: "0.0.0.0"
      node_exporter_network_speed:
        type: dict
        description: "Speed of network devices in Mbit/s, for virtual machines that report none or a wrong one: {eth0: 10000}."
        default: {}
      node_exporter_textfile_dir:
        type: str
        description: Folder of the textfile collector, which exports the *.prom files in it.
        default: "/var/lib/node_exporter/textfile"
      node_exporter_arguments:
        type: list
        elements: str
        description: Additional command line arguments, one per entry; spaces and quotes are passed literally.
        default: []
