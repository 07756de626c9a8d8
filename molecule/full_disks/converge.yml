---
- name: Give the nodes small disks
  hosts: kafka
  gather_facts: false
  tasks:
    - name: Disks | Mount a file system in memory
      ansible.builtin.shell: |
        mountpoint -q {{ item }} || { mkdir -p {{ item }} && mount -t tmpfs -o size=500m,mode=755 disk {{ item }}; }
      loop: [/srv/first, /srv/second]
      changed_when: false

- name: Set up the cluster
  ansible.builtin.import_playbook: ../../site.yml
