---
# The brokers may be outside the limit of the run. Only a few are asked, because each that is down costs a timeout.
- name: Connect | Find a broker that runs
  ansible.builtin.stat:
    path: /run/kafka/loaded
  delegate_to: "{{ item }}"
  loop: "{{ (__kafka_access.brokers | kraftops.kafka.running_first(hostvars))[:3] }}"
  register: __kafka_connect_brokers
  any_errors_fatal: false # otherwise Ansible silently ends the play, although the error is ignored
  ignore_unreachable: true
  failed_when: false

- name: Prepare the cluster through that broker
  when: __kafka_access_running | length > 0
  block:
    - name: Connect | Create the internal topics
      kraftops.kafka.kafka_topics:
        bootstrap: "{{ __kafka_access_cluster.bootstrap }}"
        topics: "{{ __kafka_access.topics }}"
        create_only: true
      delegate_to: "{{ __kafka_access_running | first | default(inventory_hostname) }}"
      register: __kafka_connect_topics
      failed_when: false
      when: __kafka_access.topics | length > 0

    - name: Connect | Compare the passwords, if a worker is missing
      kraftops.kafka.kafka_users: &users
        bootstrap: "{{ __kafka_access_cluster.bootstrap }}"
        clients: "{{ __kafka_access_cluster.login_servers }}"
        logins: "{{ __kafka_model.nodes[__kafka_access_running | first].logins }}"
        users: >-
          {{ (__kafka_model | kraftops.kafka.connect_access(__kafka_worker.cluster, __kafka_connect_declared.passwords)
             ).needed[__kafka_access_name].users }}
        acls: "{{ __kafka_access.acls }}"
        report_undeclared: false
      delegate_to: "{{ __kafka_access_running | first | default(inventory_hostname) }}"
      check_mode: true
      register: __kafka_connect_tried
      changed_when: false
      failed_when: false
      when: __kafka_access.users | length > 0 and __kafka_access_missing | length > 0

    - name: Connect | Refuse a password that would lock a worker out
      kraftops.kafka.refuse:
        msg: >-
          The password of {{ __kafka_connect_tried.new_passwords | join(', ') }} was not changed, because {{ __kafka_access_missing | join(', ') }}
          would not get it in this run, and Kafka accepts only the newest one.
          {{ 'Whether it differs is unknown: ' ~ __kafka_connect_tried.why_untried if __kafka_connect_tried.why_untried else '' }}
        next_steps:
          - {text: "Run with all workers; take a lost one out of the group kafka_connect first", playbook: connect, limit: all}
      when: __kafka_connect_tried.new_passwords | default([]) | length > 0

    - name: Connect | Keep the users and their permissions
      kraftops.kafka.kafka_users: *users
      delegate_to: "{{ __kafka_access_running | first | default(inventory_hostname) }}"
      register: __kafka_connect_users
      failed_when: false
      when:
        - __kafka_access.users | length > 0 or __kafka_access.acls | length > 0
        - __kafka_connect_topics.msg is not defined
        - __kafka_connect_tried.msg is not defined

- name: Report on the cluster
  vars:
    __kafka_access_error: >-
      {{ __kafka_connect_topics.msg | default(__kafka_connect_tried.msg | default(__kafka_connect_users.msg | default('')))
         if __kafka_access_running else 'no running broker answered' }}
    __kafka_access_lines: >-
      {{ __kafka_connect_topics.created | default([]) | map('regex_replace', '^', 'create topic ') | list
         + __kafka_connect_users.summary | default([]) + (['not checked: ' ~ __kafka_access_error] if __kafka_access_error else []) }}
  block:
    # A source that is down must not hold up its target, and a plan may come before the cluster's first start.
    - name: Connect | Fail if the workers' cluster is not prepared
      kraftops.kafka.refuse:
        msg: "{{ __kafka_access_name }}: the topics and users of Connect could not be set up: {{ __kafka_access_error }}"
        next_steps:
          - {text: Set up and start the brokers together with the workers, playbook: site, limit: all}
          - {text: To find out what is wrong with the cluster, playbook: doctor}
      when: __kafka_access_error | length > 0 and __kafka_access_name == __kafka_worker.cluster and not __kafka_connect_checks | bool

    - name: Connect | Show the changes of topics and users
      kraftops.kafka.show_text:
        title: "Topics and users of Connect in cluster {{ __kafka_access_name }}:"
        lines: "{{ __kafka_access_lines }}"
      when: __kafka_access_lines | length > 0
