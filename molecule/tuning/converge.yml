---
- name: Give each container 8 GiB of memory, in the way that LXC shows a container its own
  hosts: kafka
  become: true
  gather_facts: false
  tasks:
    - name: Converge | Replace meminfo
      ansible.builtin.shell:
        cmd: "sed 's/^MemTotal:.*/MemTotal: 8100000 kB/' /proc/meminfo >/run/meminfo && mount --bind /run/meminfo /proc/meminfo"
        creates: /run/meminfo

- name: Set up the cluster
  ansible.builtin.import_playbook: ../../site.yml
