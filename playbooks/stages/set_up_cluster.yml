---
# Bring the nodes to their desired state, stage by stage: on a first start, no node begins a stage before every node has finished the
# previous one (first record the identity everywhere, then format everywhere, then start).
# Errors are fatal for all hosts: a node that drops out here would be missing when identities are recorded, and on a first start be
# treated as lost permanently.
- name: Prepare the hosts
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'host') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [host]
  tasks:
    - name: Host
      ansible.builtin.import_role:
        name: kraftops.kafka.host
        tasks_from: set_up.yml

- name: Open ports
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.firewall_hosts(hostvars | default({}), 'changed') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [firewall]
  tasks:
    - name: Firewall
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_firewall

# The agent is part of Kafka's process, which does not start without it. If a running agent rejects new rules, the role has restored the
# previous ones, and Kafka continues with them.
- name: Install the JMX exporter
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'jmx_exporter') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [exporters, kafka]
  tasks:
    # Otherwise a failure on one host would run the rescue tasks on all hosts.
    - name: Install the JMX exporter of this host
      any_errors_fatal: false
      block:
        - name: JMX exporter | Set it up
          kraftops.kafka.component:
            role: jmx_exporter
      rescue:
        - name: JMX exporter | Record the failure, and whether the rules were restored
          ansible.builtin.set_fact:
            __kafka_jmx_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
            __kafka_jmx_stops: "{{ ansible_failed_result.proof is not defined }}"

    - name: JMX exporter | Fail if Kafka could not start with it
      ansible.builtin.fail:
        msg: "{{ __kafka_jmx_undone }}"
      when: __kafka_jmx_stops | default(false)

# Kafka does not depend on these: a failure is recorded, the node stays in the run, and the report at the end fails.
- name: Install the other exporters
  hosts: >-
    {{ groups['kafka_checked'] | default([])
       | kraftops.kafka.differing_hosts(hostvars | default({}), *__kafka_exporters) }}
  become: true
  gather_facts: false
  strategy: linear
  tags: [exporters]
  vars:
    __kafka_exporters: "{{ 'kafka' | kraftops.kafka.tagged_components(['exporters'], ['kafka']) }}"
    # Until switch_exporters.yml restarts it, if this run has that stage.
    __node_exporter_waits: "{{ __kafka_exporters_wait | default(false) and __kafka_compared.components.monitoring.changed }}"
  tasks:
    - name: Install the exporters of this host
      block:
        - name: Exporters | Set them up
          kraftops.kafka.component:
            role: "{{ __kafka_exporters | kraftops.kafka.differing_components(__kafka_compared) }}"
      rescue:
        - name: Exporters | Record the failure
          ansible.builtin.set_fact:
            __kafka_exporters_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"

- name: Issue the certificates
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'kafka_tls') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Certificates | Set them up
      kraftops.kafka.component:
        role: kafka_tls

- name: Install and configure Kafka, and record its identity
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'kafka') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Install
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: install.yml

    - name: Configure
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: configure.yml

- name: Prove the rights of the nodes that are taken over as they were found
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'kafka') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Rights
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka
        tasks_from: prove_rights.yml
        apply: {tags: [kafka]}
      when: __kafka_preflight.predecessors | length > 0 and not ansible_check_mode

- name: Format new directories
  hosts: "{{ groups['kafka_checked'] | default([]) | kraftops.kafka.differing_hosts(hostvars | default({}), 'kafka') }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Storage
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: storage.yml

# All controllers start together, because one alone has no quorum. Brokers start when there is a quorum to register with: a broker that
# starts during an election may keep using a controller that is no longer the leader.
- name: Start the controllers
  hosts: >-
    {{ groups['kafka_checked'] | default([]) | select('in', groups['kafka_controllers'] | default([])) | list
       | kraftops.kafka.differing_hosts(hostvars | default({}), 'kafka') }}
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Service
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: service.yml

- name: Start the brokers
  hosts: >-
    {{ groups['kafka_checked'] | default([]) | reject('in', groups['kafka_controllers'] | default([])) | list
       | kraftops.kafka.differing_hosts(hostvars | default({}), 'kafka') }}
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Service
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka
        tasks_from: service.yml

- name: Start the brokers that had to wait
  hosts: "{{ groups['kafka_checked'] | default([]) | select('in', groups['kafka_held'] | default([])) | list }}"
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Start
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_start
