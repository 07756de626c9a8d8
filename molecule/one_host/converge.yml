---
- name: Give Kafka's logs a file system as small as that of a default cloud machine
  hosts: kafka
  become: true
  gather_facts: false
  tasks:
    - name: Converge | Mount 6.8 GiB
      ansible.builtin.shell:
        cmd: install -d /var/log/kafka && mount -t tmpfs -o size=6963m,mode=0755 tmpfs /var/log/kafka
        creates: /var/log/kafka

- name: Let Python import modules as it does on a real host, without tools/hosts/zip_cache.py
  hosts: kafka
  become: true
  gather_facts: false
  tasks:
    - name: Converge | Remove the bytecode cache
      ansible.builtin.file:
        path: /usr/lib/python3/dist-packages/zip_cache.pth
        state: absent

- name: Set up everything
  ansible.builtin.import_playbook: ../../playbooks/site.yml
