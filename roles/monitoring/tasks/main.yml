---
- name: Install what certificates need
  ansible.builtin.import_tasks: install.yml
  when: __kafka_model.monitoring_tls is not none

- name: Issue the certificate
  ansible.builtin.import_tasks: configure.yml

- name: Serve Kafka's metrics with TLS
  ansible.builtin.import_tasks: service.yml
