---
- name: Fetch a connector
  hosts: worker-1
  gather_facts: false
  tasks:
    - name: Converge | Fetch the file connectors with Maven
      ansible.builtin.command:
        argv: [mvn, -q, -B, "dependency:copy", "-Dartifact=org.apache.kafka:connect-file:3.9.2", "-DoutputDirectory={{ plugin_folder }}"]
        creates: "{{ plugin_folder }}/connect-file-3.9.2.jar"
      delegate_to: localhost
      vars: { ansible_become: false }

- name: Start the firewalls
  hosts: east-1:worker-1
  gather_facts: false
  tasks:
    - name: Converge | Allow only ssh
      ansible.builtin.command: "{{ item }}"
      loop: [ufw allow 22/tcp, ufw --force enable]
      changed_when: true

- name: Set up Kafka, Connect and the monitoring
  ansible.builtin.import_playbook: ../../site.yml
