---
- name: Check the play
  kraftops.kafka.role_check:
    playbook: site
    unless: __kafka_model

# In this order, so that the canary never counts a failure because its user or its topic does not exist yet.
- name: Set up the canary, or go on without it
  block:
    # Only its files on the monitoring host tell a later run that the cluster still has its topic and its user.
    - name: Canary | Keep it until a broker can remove its topic and user
      kraftops.kafka.refuse:
        msg: >-
          The canary of {{ __kafka_canary_hosts.unreached | join(', ') }} stays, because no broker that could remove its topic and its user
          takes part in this run.
        next_steps: [{text: Include the brokers, playbook: again, limit: all}]
      when:
        - inventory_hostname in __kafka_canary_hosts.monitors
        - __kafka_canary_hosts.unreached | default([]) | length > 0

    - name: Prepare the clusters
      ansible.builtin.import_tasks: prepare.yml

    - name: Canary | Set it up, if its clusters are prepared
      kraftops.kafka.component:
        role: kafka_canary
      when:
        - inventory_hostname in __kafka_canary_hosts.monitors
        - __kafka_canary_hosts.brokers | map('extract', hostvars) | selectattr('__kafka_canary_undone', 'defined') | list | length == 0
  rescue:
    - name: Canary | Record the failure
      ansible.builtin.set_fact:
        __kafka_canary_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
