---
# Traffic for the demo's graphs: a steady producer, a consumer group that keeps up and one that lags.
- name: Create the topics
  hosts: kafka_brokers[0]
  gather_facts: false
  tasks:
    - name: Traffic | Create a topic
      ansible.builtin.command:
        argv:
          - /usr/local/bin/kafka-topics
          - --create
          - --if-not-exists
          - --topic={{ item.name }}
          - --partitions={{ item.partitions }}
          - --config=retention.ms=3600000 # an hour: the demo must not fill a laptop's disk
          - --config=segment.ms=600000
      loop:
        - { name: orders, partitions: 6 }
        - { name: payments, partitions: 3 }
      loop_control:
        label: "{{ item.name }}"
      register: __traffic_topic
      changed_when: "'Created topic' in __traffic_topic.stdout"

- name: Make the demo's user the one of kcat
  hosts: kafka:monitoring
  gather_facts: false
  vars:
    __traffic_broker: "{{ hostvars[groups['kafka_brokers'][0]] }}"
    servers: "{{ groups['kafka_brokers'] | map('regex_replace', '$', ':9094') | join(',') }}"
    user: demo
    password: "{{ __traffic_broker.kafka_users.demo.password }}"
  tasks:
    - name: Traffic | Create the folders
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        mode: "0755"
      loop: [/etc/kcat, /root/.config]

    - name: Traffic | Copy the certificate of the authority
      ansible.builtin.copy:
        src: "{{ __traffic_broker.inventory_dir }}/.kafka_tls/{{ __traffic_broker.kafka_cluster_name }}/ca.crt"
        dest: /etc/kcat/ca.crt
        mode: "0644"

    - name: Traffic | Write the configuration
      ansible.builtin.template:
        src: kcat.conf.j2
        dest: /root/.config/kcat.conf
        mode: "0600"
      diff: false

- name: Run producer and consumers
  hosts: monitoring[0]
  gather_facts: false
  vars:
    # Lines from a program, so many a second; then a slow reader that makes the consumer wait (long lines fill the pipe soon).
    __traffic_talk: >-
      import itertools, time; [(print(str(n).ljust(200, "."), flush=True), time.sleep(1 / RATE)) for n in itertools.count()]
    __traffic_slow: "import sys, time; [time.sleep(0.04) for line in sys.stdin]"
    __traffic_group: -X auto.offset.reset=earliest -X queued.min.messages=100 -G
    __traffic_units:
      producer-orders: /usr/bin/python3 -c '{{ __traffic_talk | replace('RATE', '50') }}' | kcat -P -t orders
      producer-payments: /usr/bin/python3 -c '{{ __traffic_talk | replace('RATE', '10') }}' | kcat -P -t payments
      group-billing: kcat {{ __traffic_group }} billing orders payments
      group-reporting: kcat -u {{ __traffic_group }} reporting orders | /usr/bin/python3 -c '{{ __traffic_slow }}'
  tasks:
    - name: Traffic | Write the script of a unit
      ansible.builtin.copy:
        dest: /usr/local/bin/demo-{{ item.key }}
        content: "#!/bin/bash\nset -o pipefail\n{{ item.value }}\n"
        mode: "0755"
      loop: "{{ __traffic_units | dict2items }}"
      loop_control:
        label: "{{ item.key }}"

    - name: Traffic | Write the unit
      ansible.builtin.copy:
        dest: /etc/systemd/system/demo-traffic@.service
        content: |
          [Unit]
          Description=Demo traffic: %i
          [Service]
          ExecStart=/usr/local/bin/demo-%i
          Environment=KCAT_CONFIG=/root/.config/kcat.conf
          StandardOutput=null
          Restart=always
          RestartSec=5
          [Install]
          WantedBy=multi-user.target
        mode: "0644"

    - name: Traffic | Start the units anew, so that a changed script counts
      ansible.builtin.systemd_service:
        name: demo-traffic@{{ item }}
        state: restarted
        enabled: true
        daemon_reload: true
      loop: "{{ __traffic_units | list }}"
