---
# For a scenario whose workers have the variable plugin_folder.
- name: Fetch Kafka's file connectors
  hosts: worker-1
  gather_facts: false
  tasks:
    - name: Converge | Fetch the file connectors with Maven
      ansible.builtin.command:
        argv: [mvn, -q, -B, "dependency:copy", "-Dartifact=org.apache.kafka:connect-file:3.9.2", "-DoutputDirectory={{ plugin_folder }}"]
        creates: "{{ plugin_folder }}/connect-file-3.9.2.jar"
      delegate_to: localhost
      vars: { ansible_become: false }
