---
# Show when the certificates of secured clusters expire, and renew those of running nodes that are due. Restarts nothing; with --check it
# only shows them. See docs/certificates.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Read the monitoring hosts
  ansible.builtin.import_playbook: stages/preflight_monitoring.yml

- name: Read the hosts
  ansible.builtin.import_playbook: stages/read_hosts.yml

- name: Show the certificates
  hosts: kafka
  gather_facts: false
  strategy: linear
  tasks:
    - name: Certificates | Show them
      kraftops.kafka.show_text:
        lines: "{{ __kafka_preflight.certificates.values() | map(attribute='lines') | flatten + ([__kafka_note] if __kafka_workers else []) }}"
      vars:
        __kafka_workers: "{{ __kafka_model.workers | list }}"
        __kafka_note: >-
          {{ __kafka_workers | join(', ') }}: a Connect worker loads its certificate only when it starts, so this playbook does not renew it.
          Run kraftops.kafka.connect, which renews those that are due with a rolling restart of the workers.
      run_once: true

    - name: Certificates | Name the clusters whose certificates the collection does not issue
      kraftops.kafka.show_text:
        lines: >-
          {{ item }}: keeps the certificates that it was found with. To renew one, replace its file in /etc/kafka/found on the host,
          and run kraftops.kafka.site.
      loop: "{{ __kafka_model.clusters.values() | selectattr('security', 'eq', 'found') | map(attribute='name') | list }}"
      run_once: true

- name: Accept the hosts
  ansible.builtin.import_playbook: stages/accept_hosts.yml
  vars:
    __kafka_renews: true

- name: Request certificates
  ansible.builtin.import_playbook: stages/request_certificates.yml

- name: Lock the clusters
  ansible.builtin.import_playbook: stages/lock.yml

- name: Renew the certificates of one node at a time
  hosts: "{{ groups['kafka_checked'] | default([]) }}"
  become: true
  gather_facts: false
  strategy: linear
  serial: 1
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Renew, or show the way out
      block:
        - name: Renew
          ansible.builtin.import_role:
            name: kraftops.kafka.kafka_tls
            tasks_from: renew.yml
          when: __kafka_running and __kafka_cluster.secured
      rescue:
        - name: Certificates | Stop at this node
          kraftops.kafka.refuse:
            msg: "{{ inventory_hostname }} does not serve a renewed certificate (details above). No further node was renewed."
            next_steps:
              - {text: "Renew the certificate with a restart, after the usual health checks", playbook: site, limit: "{{ inventory_hostname }}"}
              - {text: Then renew the certificates of the other nodes, playbook: again}

- name: Release the locks
  ansible.builtin.import_playbook: stages/unlock.yml

- name: Say what was done
  hosts: "{{ groups['kafka_checked'] | default([]) }}"
  gather_facts: false
  strategy: linear
  tags: [kafka]
  vars:
    __kafka_renewed: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__kafka_tls_issued', 'changed')
         | map(attribute='inventory_hostname') | join(', ') }}
  tasks:
    - name: Certificates | Say what was done
      kraftops.kafka.show_text:
        lines: >-
          {{ ('Would renew' if ansible_check_mode else 'Renewed') ~ ' the certificates of ' ~ __kafka_renewed ~ ', without a restart.'
             if __kafka_renewed else 'No certificate of a running node was due for renewal, so none was renewed.' }}
      run_once: true

- name: Name the nodes that are missing
  hosts: kafka
  gather_facts: false
  strategy: linear
  tags: [kafka]
  vars:
    __kafka_missed: "{{ __kafka_model | kraftops.kafka.run_report(hostvars, groups['kafka_checked'] | default([])) }}"
  tasks:
    - name: Certificates | Fail if a node did not answer
      kraftops.kafka.refuse:
        msg: "{{ __kafka_missed.undone | join('. ') }}."
        next_steps: "{{ __kafka_missed.next_steps }}"
      run_once: true
      when: __kafka_missed.undone | length > 0
