---
- name: Give one broker a disk that is small enough to fill
  hosts: broker-2
  gather_facts: false
  tasks:
    - name: Converge | Mount it
      ansible.builtin.shell:
        cmd: findmnt --types tmpfs /var/lib/kafka || mount --types tmpfs --options size=400m,mode=755 disk /var/lib/kafka
      changed_when: true

- name: Set up the cluster
  ansible.builtin.import_playbook: ../../site.yml

- name: Start the traffic of the demo
  ansible.builtin.import_playbook: ../../tools/demo_parts/traffic.yml
