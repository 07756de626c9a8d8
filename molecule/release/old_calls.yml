---
# Every deprecated module and entry point, with the arguments and return values of the first release.
- name: Check the inventory
  ansible.builtin.import_playbook: kraftops.kafka.validate

- name: Call the old modules
  hosts: broker-1
  become: true
  gather_facts: false
  vars:
    own: "{{ kafka_model.nodes['broker-1'].broker }}"
    questions: "{{ kafka_model | kraftops.kafka.health_questions('orders', targets=['broker-2']) }}"
  tasks:
    - name: Old | Take the lock  # noqa: fqcn[canonical]
      kraftops.kafka.cluster_lock: {state: held} # noqa: fqcn[canonical]
      register: lock
      failed_when: lock.refused is not none

    - name: Old | Read the node, which is locked  # noqa: fqcn[canonical]
      kraftops.kafka.node_status: {directories: [/var/lib/kafka/data], log_dir: /var/log/kafka} # noqa: fqcn[canonical]
      register: node
      failed_when: node.status.state != 'active running' or node.status.lock is none

    - name: Old | Release the lock  # noqa: fqcn[canonical]
      kraftops.kafka.cluster_lock: {state: released} # noqa: fqcn[canonical]

    - name: Old | Read the host  # noqa: fqcn[canonical]
      kraftops.kafka.node_report: {directories: [/var/lib/kafka/data], ports: [9096]} # noqa: fqcn[canonical]
      register: host
      failed_when: not host.report.kafka_active or 'asked' not in host.report.clock

    - name: Old | Wait for the node  # noqa: fqcn[canonical]
      kraftops.kafka.node_ready: {node_id: 11, broker: "{{ own }}", log: /var/log/kafka/server.log} # noqa: fqcn[canonical]
      register: ready
      failed_when: ready.voters != [11, 12, 13]

    - name: Old | Read what it has loaded
      kraftops.kafka.loaded_state: {folder: /run/kafka/loaded}
      register: loaded
      failed_when: loaded.state.log_config.loggers.root != 'INFO' or loaded.state.properties['node.id'] != '11'

    - name: Old | Create a topic
      kraftops.kafka.kafka_topics:
        bootstrap: ["{{ own }}"]
        topics: [{name: old-calls, partitions: 3}]
        timeout: 120

    - name: Old | Count its replicas  # noqa: fqcn[canonical]
      kraftops.kafka.data_at_risk: {address: "{{ own }}", directories: [/var/lib/kafka/data], removed: [/var/lib/kafka/data]} # noqa: fqcn[canonical]
      register: risk
      failed_when: risk.why != '' or risk.replicas['/var/lib/kafka/data'] < 3

    - name: Old | Only look at the cluster
      kraftops.kafka.cluster_health: {brokers: "{{ questions.brokers }}", disks: true, unavailable: [13], request_timeout: 30}
      register: health
      failed_when: health.summary.brokers | length != 3 or 'metadata.version' not in health.features or health.disks | list != ['11', '12']

    - name: Old | Pass an open gate
      kraftops.kafka.cluster_health:
        gate: before
        brokers: "{{ questions.brokers }}"
        controllers: "{{ questions.controllers }}"
        targets: "{{ questions.targets }}"
        caught_up_ms: 5000
        stall_timeout: 120
      register: health
      failed_when: not health.allowed

    - name: Old | Get the reasons of a closed gate, without failing
      kraftops.kafka.cluster_health: {gate: before, brokers: "{{ questions.brokers }}", targets: "{{ questions.targets }}", unavailable: [13]}
      register: health
      failed_when: health is failed or health.allowed or health.reasons | length == 0

    - name: Old | Declare dynamic values
      kraftops.kafka.kafka_configs:
        bootstrap: ["{{ own }}"]
        cluster: {log.retention.ms: 864000000}
        brokers: {"11": {num.io.threads: 9}}
        timeout: 120
      register: configs
      failed_when: configs is failed or configs.changes | length != 2 or configs.foreign != []

    - name: Old | Read them  # noqa: fqcn[canonical]
      kraftops.kafka.live_configs: {address: "{{ own }}", node_id: 11} # noqa: fqcn[canonical]
      register: live
      failed_when: live.why != '' or live.configs['num.io.threads'].value != '9'

    - name: Old | Try a secret, which the host's journal must not show
      kraftops.kafka.kafka_configs:
        bootstrap: ["{{ own }}"]
        secrets: {"11": {no.such.key: "{{ planted }}"}}
      register: configs
      failed_when: "'no such key' not in configs.msg"

    - name: Old | Remove the dynamic values
      kraftops.kafka.kafka_configs: {bootstrap: ["{{ own }}"], managed: [num.io.threads], foreign_overrides: remove}
      register: configs
      failed_when: configs is failed or configs.changes | map(attribute='to') | list != [none, none]

    - name: Old | Return the leaders  # noqa: fqcn[canonical]
      kraftops.kafka.preferred_leaders: {address: "{{ own }}", node_id: 11} # noqa: fqcn[canonical]
      register: leaders
      failed_when: leaders.failed_partitions != {}

    - name: Old | Fail to drain a broker whose copies have no other place  # noqa: fqcn[canonical]
      kraftops.kafka.partition_balance: {bootstrap: ["{{ own }}"], drain: ["13"], execute: true} # noqa: fqcn[canonical]
      register: balance
      failed_when: balance is not failed or balance is changed or balance.done != []

    - name: Old | Fetch the logs  # noqa: fqcn[canonical]
      kraftops.kafka.log_fetch: {directory: /var/log/kafka, logs: [server.log], since: 0, dest: "{{ folder }}/logs"} # noqa: fqcn[canonical]
      register: fetched

    - name: Old | Merge them  # noqa: fqcn[canonical]
      kraftops.kafka.log_merge: # noqa: fqcn[canonical]
        {folder: "{{ folder }}/logs", dest: "{{ folder }}/merged.log", since: 0, fetched: {broker-1: "{{ fetched }}"}}
      delegate_to: localhost
      become: false
      register: merged
      failed_when: merged.lines | length == 0

    - name: Old | Keep a unit running  # noqa: fqcn[canonical]
      kraftops.kafka.unit: # noqa: fqcn[canonical]
        units: [{name: node_exporter.service}]
      register: unit
      failed_when: unit.actions != []

- name: Call the old module for programs
  hosts: monitor-1
  become: true
  gather_facts: false
  tasks:
    - name: Old | Install a program in another place  # noqa: fqcn[canonical]
      kraftops.kafka.artifact: {component: klag_exporter, version: 0.1.29, source: "{{ kafka_artifacts }}", root: /opt/old-calls} # noqa: fqcn[canonical]
      register: program
      failed_when: "'klag-exporter' not in program.digest or 'libssl3t64' not in program.packages"

- name: Call the old entry points
  hosts: kafka_brokers
  become: true
  gather_facts: false
  vars:
    kafka_topics: [{name: from-the-old-entry-point}]
  tasks:
    - name: Topics
      ansible.builtin.import_role: {name: kraftops.kafka.kafka, tasks_from: topics, defaults_from: topics.yml}

    - name: Balance
      ansible.builtin.import_role: {name: kraftops.kafka.kafka, tasks_from: balance, defaults_from: balance.yml}

    - name: Logs
      ansible.builtin.import_role: {name: kraftops.kafka.kafka, tasks_from: logs, defaults_from: logs.yml}
