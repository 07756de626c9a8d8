---
# Replace the certificate authority of secured clusters in three steps, without downtime. Each run takes the next one, and then does what site.yml
# does, which brings all hosts up to date.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Read the monitoring hosts
  ansible.builtin.import_playbook: stages/preflight_monitoring.yml

- name: Check the hosts
  ansible.builtin.import_playbook: stages/preflight.yml

- name: Decide about the next step
  hosts: kafka_checked
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  vars:
    __kafka_clusters: "{{ __kafka_preflight.certificates.values() | selectattr('in_run') | list }}"
  tasks:
    - name: Authority | Show the next step
      kraftops.kafka.show_text:
        lines: "{{ __kafka_clusters | map(attribute='text') | list }}"
      run_once: true

    - name: Authority | Stop if one cannot be replaced now
      kraftops.kafka.refuse:
        msg: "{{ 'See above' if __kafka_clusters else 'No cluster of this run has a certificate authority of this collection' }}. Nothing was changed."
        next_steps: "{{ __kafka_clusters | map(attribute='next_steps') | flatten }}"
      run_once: true
      when: __kafka_clusters | length == 0 or __kafka_clusters | selectattr('refused') | length > 0

    # Without run_once, which would end the play at the first unreachable worker.
    - name: Check that the workers of Connect trust the present authorities
      ansible.builtin.include_role:
        name: kraftops.kafka.kafka_connect
        tasks_from: check_trust.yml
      loop: "{{ __kafka_clusters | selectattr('step') | map(attribute='authority') | list }}"
      loop_control: {loop_var: __kafka_authority, label: "{{ __kafka_authority.cluster }}"}
      when: __kafka_model.workers | length > 0 and inventory_hostname == ansible_play_hosts[0]

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Replace the certificate authority
  hosts: kafka_checked
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tasks:
    - name: Authority | Take the step on the control node
      kraftops.kafka.kafka_authority:
        folder: "{{ item.authority.folder }}"
        cluster: "{{ item.authority.cluster }}"
        days: "{{ item.authority.days }}"
        step: "{{ item.step }}"
      loop: "{{ __kafka_preflight.certificates.values() | selectattr('in_run') | selectattr('step') | list }}"
      loop_control: {label: "{{ item.authority.cluster }}"}
      run_once: true

- name: Bring the hosts up to date
  ansible.builtin.import_playbook: site.yml
  vars:
    __kafka_new_authority: true
