---
# Connectors and offsets are stored in Kafka, and stay there. The timer goes first, so that it cannot start the probe again.
- name: Uninstall | Stop and remove the worker's units
  kraftops.kafka.systemd_units:
    units: []
    gone: "{{ item }}"
  loop: "{{ ['kafka_connect_probe.timer', 'kafka_connect_probe.service', 'kafka_connect.service'] + __kafka_beside_worker.units }}"

- name: Uninstall | Note that the worker is gone
  ansible.builtin.set_fact:
    __kafka_worker_retired: true

- name: Uninstall | Close the worker's ports
  kraftops.kafka.component:
    role: kafka_firewall
  vars:
    __kafka_firewall_leaving: []
    __kafka_firewall_opens: false

- name: Uninstall | Remove the worker's files
  kraftops.kafka.config_files:
    absent_globs: "{{ __kafka_worker_files + __kafka_beside_worker.files }}"

# They include those of plug-ins that have left the inventory.
- name: Uninstall | Find the worker's folders
  ansible.builtin.find:
    paths: "{{ __kafka_worker_homes }}"
    file_type: directory
    recurse: true
  register: __kafka_worker_found

- name: Uninstall | Remove the programs that nothing else on the host needs
  kraftops.kafka.installed_files:
    directories: >-
      {{ __kafka_worker_homes + __kafka_worker_folders + __kafka_beside_worker.programs + ([] if inventory_hostname in __kafka_model.nodes
         else __kafka_worker_programs | difference(['/opt/kafka_python'] if inventory_hostname in __kafka_model.monitoring else [])) }}
    certificates: "{{ ['/etc/monitoring_tls'] if __kafka_only_worker | bool else [] }}"
    keep: "{{ __kafka_model.workers[inventory_hostname].plugin_dirs }}"

- name: Uninstall | Let systemd forget the worker
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Uninstall | Show what was done to the worker
  kraftops.kafka.show_text:
    lines: >-
      {{ inventory_hostname }}: {{ 'would uninstall' if ansible_check_mode else 'uninstalled' }} the Connect worker. Connectors and offsets
      stay with the cluster's data. Take the host out of the group kafka_connect, or kraftops.kafka.site installs the worker again.
