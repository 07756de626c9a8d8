---
- name: Start the hosts with dnf and firewalls, and a stranger's
  ansible.builtin.import_playbook: ../shared/create.yml
  vars:
    containers_name: systems
    containers_inventory: ../molecule/systems/inventory
    containers_debian: "13"
    containers_options:
      - --inventory=molecule/systems/more
      - --image-for=node-1=dnf
      - --image-for=monitor-1=dnf
      - --image-for=node-2=firewalls
      - --image-for=node-3=firewalls
      - --image-for=node-4=firewalls
