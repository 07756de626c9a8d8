---
# Install and run node_exporter. If false, an existing one is used: set its port, and in node_exporter_textfile_dir the folder of its
# textfile collector, for our own metrics.
node_exporter_install: true
# Version of node_exporter.
node_exporter_version: "1.12.1"
# Port of the metrics.
node_exporter_port: 9100
# Address that the metrics port is bound to.
node_exporter_bind_address: 0.0.0.0
# Speed of network devices in Mbit/s, for virtual machines that report none or a wrong one: {eth0: 10000}.
node_exporter_network_speed: {}
# Folder of the textfile collector, which exports the *.prom files in it.
node_exporter_textfile_dir: /var/lib/node_exporter/textfile
# Additional command line arguments, one per entry; spaces and quotes are passed literally.
node_exporter_arguments: []
