---
# In clusters whose certificates another authority signs (kafka_tls_mode: csr). A person signs the requests, so all hosts make theirs
# before anything else changes.
- name: Request certificates
  hosts: >-
    {{ (groups['kafka_checked'] | default([]) + groups['monitoring'] | default([])) | unique
       | kraftops.kafka.requesting_hosts(hostvars | default({})) }}
  become: true
  gather_facts: false
  strategy: linear
  any_errors_fatal: true
  tags: [kafka]
  tasks:
    - name: Certificates | Install openssl
      kraftops.kafka.system_packages:
        name: "{{ __kafka_system.openssl_packages }}"
        manager: "{{ __kafka_system.manager }}"
        cache_valid_time: 86400
      vars:
        __kafka_system: "{{ (__kafka_report.report | default(__kafka_monitoring_report.report)) | kraftops.kafka.host_system }}"

    - name: Certificates | Request those that are missing or expire soon
      kraftops.kafka.kafka_certificate_request:
        owner: "{{ item }}"
      loop: >-
        {{ (__kafka_report.report.certificates | default([]) + __kafka_monitoring_report.report.certificates | default([]))
           | selectattr('mode', 'eq', 'csr') | list }}
      loop_control: {label: "{{ item.file }}"}
      register: __kafka_requested

    - name: Certificates | Show the requests that wait for a signature
      kraftops.kafka.show_text:
        lines: "{{ (ansible_play_hosts | kraftops.kafka.unsigned_requests(hostvars)).lines }}"
      run_once: true

    - name: Certificates | Stop until they are signed
      kraftops.kafka.refuse:
        msg: Certificates are missing (listed above). Nothing was restarted.
        next_steps:
          - {text: "Have the requests signed, put each certificate beside its request, then run again", playbook: again}
      run_once: true
      when: (ansible_play_hosts | kraftops.kafka.unsigned_requests(hostvars)).needed and not ansible_check_mode
