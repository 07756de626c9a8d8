---
# Find what is wrong: causes before their effects, then risks, then what could not be checked. Fails if there is a problem.
# Changes nothing and takes no lock. -e kafka_doctor_bundle=bundle.tar.gz also packs logs and configuration. See docs/doctor.md.
- name: Check the inventory
  ansible.builtin.import_playbook: stages/check_inventory.yml

- name: Examine the hosts and the clusters
  hosts: "{{ ['kafka', 'monitoring'] + groups | kraftops.kafka.connect_workers(hostvars | default({})) }}"
  become: true
  gather_facts: false
  strategy: linear
  tasks:
    - name: Doctor
      ansible.builtin.import_role:
        name: kraftops.kafka.kafka_doctor
