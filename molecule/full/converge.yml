---
# site.yml runs as a command, because Molecule needs Ansible's default output, and a test counts the lines of the short one.
- name: Set up the cluster with its topics and users
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Converge | Run site.yml as a user does
      ansible.builtin.shell:
        cmd: ansible-playbook -i {{ ansible_inventory_sources | map('quote') | join(' -i ') }} site.yml 2>&1
        chdir: "{{ playbook_dir }}/../.."
      environment:
        ANSIBLE_STDOUT_CALLBACK: kraftops.kafka.short
        ANSIBLE_FORCE_COLOR: "0"
      register: full_site
      changed_when: true

- name: Keep the output for as long as the cluster exists
  hosts: monitoring
  become: true
  gather_facts: false
  tasks:
    - name: Converge | Store the output of the first run
      ansible.builtin.copy:
        content: "{{ hostvars['localhost'].full_site.stdout }}"
        dest: /root/first-site.log
        mode: "0600"
        force: false
