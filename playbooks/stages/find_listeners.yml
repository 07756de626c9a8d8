---
# For playbooks that read nothing else from the hosts: a running cluster may not have the listeners yet that the inventory asks for.
- name: Find the listeners of the nodes
  hosts: kafka
  gather_facts: false
  strategy: linear
  become: true
  tasks:
    - name: Listeners | Read this host
      kraftops.kafka.host_info:
        # The default sizes of the heap and the log files depend on this file system, and must come out as they do in the preflight.
        log_dir: "{{ __kafka_model.nodes[inventory_hostname].app_log_dir }}"
      register: __kafka_report
      ignore_unreachable: true

    - name: Listeners | Use those that the nodes have
      ansible.builtin.set_fact:
        __kafka_model: "{{ __kafka_model | kraftops.kafka.current_model(hostvars) }}"
      run_once: true
      no_log: true
