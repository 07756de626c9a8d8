---
# Remove Kafka and its exporters from all hosts of a cluster: -e kafka_uninstall=<cluster>. Keeps the data, unless -e
# kafka_uninstall_data=<cluster> is given too. See docs/nodes.md.
# The cluster's Connect workers go too. To remove only workers, add --tags connect, or a --limit without nodes.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml
  vars:
    __kafka_leaving: "{{ __kafka_model.clusters[lookup('kraftops.kafka.confirmed', 'kafka_uninstall')].nodes | default([]) }}"

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Find the hosts of the cluster
  hosts: kafka_checked
  gather_facts: false
  strategy: linear
  become: false
  any_errors_fatal: true
  tags: [kafka]
  vars:
    __kafka_retired: "{{ lookup('kraftops.kafka.confirmed', 'kafka_uninstall') }}"
    __kafka_erased: "{{ lookup('kraftops.kafka.confirmed', 'kafka_uninstall_data') }}"
  tasks:
    - name: Uninstall | Check the name of the cluster
      ansible.builtin.assert:
        that: __kafka_retired in __kafka_model.clusters
        fail_msg: >-
          kafka_uninstall = {{ __kafka_retired }}: must be one of {{ __kafka_model.clusters.keys() | join(', ') }}. Nothing was changed.
        quiet: true
      run_once: true

    - name: Uninstall | Check the confirmation for the data
      ansible.builtin.assert:
        that: __kafka_erased in ['', __kafka_retired]
        fail_msg: >-
          kafka_uninstall_data = {{ __kafka_erased }}: must be {{ __kafka_retired }} to delete the data. To keep the data, leave it out.
          Nothing was changed.
        quiet: true
      run_once: true

    - name: Uninstall | Check that all of its hosts take part
      kraftops.kafka.refuse:
        msg: >-
          {{ __kafka_missing | join(', ') }}: not in this run, so the cluster would go on without the others. To remove some nodes, use kraftops.kafka.remove.
          Nothing was changed.
        next_steps: "{{ [__kafka_whole] + ([__kafka_part] if ansible_limit is defined and __kafka_present else []) }}"
      vars:
        __kafka_members: "{{ __kafka_model.clusters[kafka_uninstall].nodes }}"
        __kafka_workers: "{{ __kafka_model.workers.values() | selectattr('cluster', 'eq', kafka_uninstall) | map(attribute='name') | list }}"
        __kafka_missing: "{{ __kafka_members | reject('in', ansible_play_hosts_all) | list }}"
        __kafka_present: "{{ __kafka_members | select('in', ansible_play_hosts_all) | list }}"
        __kafka_whole:
          text: >-
            Only to uninstall the whole cluster{{ ' and delete its data' if __kafka_erased else '' }}, when all its hosts answer, and those that
            are gone are deleted from the inventory
          playbook: again
          limit: "{{ (__kafka_members + __kafka_workers) | join(',') if ansible_limit is defined else '' }}"
        __kafka_part:
          text: To remove only the nodes of this run, after their replicas have moved
          playbook: remove
          variables: {kafka_remove: "{{ __kafka_present | join(',') }}"}
      run_once: true
      when: __kafka_missing | length > 0

    # Brokers hand over their partitions when they stop, for which they need a controller.
    - name: Uninstall | Group the brokers
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_retired_first]
      loop: "{{ __kafka_model.clusters[kafka_uninstall].brokers }}"
      changed_when: false
      run_once: true

    - name: Uninstall | Group the other nodes
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: [kafka_retired_last]
      loop: "{{ __kafka_model.clusters[kafka_uninstall].nodes | difference(__kafka_model.clusters[kafka_uninstall].brokers) }}"
      changed_when: false
      run_once: true

# Before the brokers stop, so that the tasks can store their offsets.
- name: Remove the Connect workers
  hosts: "{{ groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [connect]
  vars:
    __kafka_retired: "{{ lookup('kraftops.kafka.confirmed', 'kafka_uninstall') }}"
    __kafka_served: "{{ ansible_play_hosts_all | map('extract', __kafka_model.workers, 'cluster') | unique | list }}"
  tasks:
    - name: Uninstall | Check the request for only the workers
      ansible.builtin.assert:
        that: __kafka_retired in __kafka_served and not lookup('kraftops.kafka.confirmed', 'kafka_uninstall_data')
        fail_msg: >-
          To remove only Connect workers, set kafka_uninstall to their cluster ({{ __kafka_served | join(', ') }}), and leave out
          kafka_uninstall_data. Nothing was changed.
        quiet: true
      run_once: true
      when: groups['kafka_retired_first'] is not defined

    - name: Uninstall
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_uninstall
        tasks_from: worker.yml
      when: __kafka_model.workers[inventory_hostname].cluster == __kafka_retired

- name: Remove the canary
  hosts: "{{ (groups['kafka_retired_first'] | default([]))[:1] }}"
  become: true
  gather_facts: false
  strategy: linear
  tags: [kafka]
  tasks:
    - name: Remove
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_canary
        tasks_from: remove.yml
      when: __kafka_model.clusters[__kafka_model.nodes[inventory_hostname].cluster].canary

- name: Stop the brokers
  hosts: "{{ groups['kafka_retired_first'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Stop
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_uninstall
        tasks_from: stop.yml

- name: Stop the controllers
  hosts: "{{ groups['kafka_retired_last'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Stop
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_uninstall
        tasks_from: stop.yml

- name: Remove what was installed
  hosts: "{{ groups['kafka_retired_first'] | default([]) + groups['kafka_retired_last'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Uninstall | Close the ports
      kraftops.kafka.component:
        role: kafka_firewall
      vars:
        __kafka_firewall_leaving: "{{ ansible_play_hosts_all }}"
        __kafka_firewall_opens: false

    - name: Uninstall
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_uninstall
      vars:
        __kafka_with_storage: false # the manifest and the data stay
        # A host that is also a monitoring host or a worker keeps the components that both kinds of host have.
        __kafka_kept: >-
          {{ 'monitoring' | kraftops.kafka.tagged_components(['all']) if inventory_hostname in groups['monitoring'] | default([])
             else ['monitoring', 'node_exporter'] if __kafka_keeps_worker | bool else [] }}
        __kafka_installed: >-
          {{ lookup('kraftops.kafka.component_steps', *('kafka' | kraftops.kafka.tagged_components(['all'])))
             | kraftops.kafka.installed_items(__kafka_kept) }}

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml
