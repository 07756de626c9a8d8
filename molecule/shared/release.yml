---
# For a scenario's converge.yml, with the var release_commit.
- name: Set up the cluster with an earlier release
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Converge | Run site.yml of the release, or today's in a clone without it
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, tools.record.releases, "{{ release_commit }}", site]
        chdir: "{{ playbook_dir }}/../.."
      environment:
        ANSIBLE_INVENTORY: "{{ ansible_inventory_sources | select('exists') | join(',') }}"
      changed_when: true
