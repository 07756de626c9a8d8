---
- name: Set up the cluster with the last release
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Converge | Run site.yml of the last release, or today's in a clone without it
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tools.releases, site]
        chdir: "{{ playbook_dir }}/../.."
      environment:
        ANSIBLE_INVENTORY: "{{ ansible_inventory_sources | select('exists') | join(',') }}"
      changed_when: true
