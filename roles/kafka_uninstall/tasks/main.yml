---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: uninstall

- name: Uninstall | Stop and remove the units
  kraftops.kafka.systemd_units:
    units: []
    gone: "{{ item }}"
  loop: "{{ (__kafka_installed.units + __kafka_former_units) | unique }}"

- name: Uninstall | End the hold on the broker
  kraftops.kafka.kafka_hold:
    state: released
  when: __kafka_report.report.kafka_held is defined

- name: Uninstall | Remove the files
  kraftops.kafka.config_files:
    absent_globs: "{{ __kafka_installed.files + __kafka_former_files }}"

- name: Uninstall | Remove the programs and the certificates
  kraftops.kafka.installed_files:
    # On a monitoring host, the built-in lag exporter and the canaries of other clusters need the client library.
    directories: >-
      {{ __kafka_installed.programs | difference(['/opt/kafka_python'] if inventory_hostname in __kafka_model.monitoring else [])
         | difference(__kafka_worker_programs if __kafka_keeps_worker | bool else []) }}
    certificates: "{{ ['/etc/kafka/tls'] + ([] if 'monitoring' in __kafka_kept else ['/etc/monitoring_tls']) }}"
    keep: "{{ __kafka_data_directories + [__kafka_node.app_log_dir] }}"

- name: Uninstall | Let systemd forget them
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Uninstall | Delete the data
  kraftops.kafka.kafka_storage:
    stage: erased
    decision: "{{ __kafka_decision }}"
  register: __kafka_erasure
  when: __kafka_erases | bool

- name: Uninstall | Show what was done
  kraftops.kafka.show_text:
    lines:
      - >-
        {{ inventory_hostname }}: {{ 'would uninstall' if ansible_check_mode else 'uninstalled' }} Kafka, and
        {{ __kafka_erased_text if __kafka_erases | bool else __kafka_kept_text }}.

- name: Uninstall | Show where secrets stay
  kraftops.kafka.show_text:
    lines:
      - >-
        The hosts keep their backups in /var/lib/kraftops/backup{{ ' and the files in /etc/kafka/found' if __kafka_cluster.security == 'found'
        else '' }}, which may contain passwords. Delete them when you no longer need them.
  run_once: true
