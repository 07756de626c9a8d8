---
- name: Show each container 8 GiB of memory, in the way that LXC does, and 16 cores
  hosts: kafka
  become: true
  gather_facts: false
  tasks:
    - name: Converge | Replace meminfo # noqa: command-instead-of-module (a file of the kernel can only be covered)
      ansible.builtin.shell:
        cmd: "sed 's/^MemTotal:.*/MemTotal: 8100000 kB/' /proc/meminfo >/run/meminfo && mount --bind /run/meminfo /proc/meminfo"
        creates: /run/meminfo

    - name: Converge | Let Python count 16 cores, whatever this machine has
      ansible.builtin.copy:
        content: "import os; os.sched_getaffinity = lambda pid: set(range(16))\n"
        dest: /usr/lib/python3/dist-packages/cores.pth
        mode: "0644"

- name: Set up the cluster
  ansible.builtin.import_playbook: ../../site.yml
