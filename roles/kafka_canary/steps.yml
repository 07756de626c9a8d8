---
# The steps that set up the canary. They are not Ansible tasks: see "Steps" in docs/architecture.md.

# One monitoring host probes a cluster; a second one would double every count.
- cache: [__kafka_canary_here]
  block:
    - when: __kafka_canary_here | length > 0
      block:
        - name: Install the client library
          artifact_install: {component: kafka_python, version: "{{ __kafka_canary_python }}"}

        - name: Create the user kafka_canary
          account: {name: kafka_canary}

    - vars:
        # The program imports modules of the collection, which are installed beside it.
        __kafka_canary_library: >-
          {{ lookup('kraftops.kafka.host_library', role_path ~ '/files/kafka-canary', directory=__kafka_canary_home ~ '/lib')
             if __kafka_canary_here else {'directories': [], 'files': []} }}
      block:
        - name: Write the program, and the unit and settings for each cluster
          config_files:
            directories:
              - when: __kafka_canary_here | length > 0
                block: [{path: /etc/kafka_canary}, {path: "{{ __kafka_canary_home }}"}, {path: "{{ __kafka_canary_home }}/bin"}]
              - "{{ __kafka_canary_library.directories }}"
            files:
              - "{{ __kafka_canary_library.files }}"
              - when: __kafka_canary_here | length > 0
                path: "{{ __kafka_canary_home }}/bin/kafka-canary"
                content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', 'kafka-canary', rstrip=False) }}"
                mode: "0755"
              - loop: "{{ __kafka_canary_here }}"
                block:
                  - {path: "/etc/kafka_canary/{{ item.cluster }}.json", content: "{{ item | to_nice_json(sort_keys=true) }}\n"}
                  - {path: "/etc/systemd/system/kafka_canary-{{ item.cluster }}.service", template: kafka_canary.service.j2}
            absent_globs:
              - /etc/kafka_canary/*.json
              - "{{ __kafka_canary_home }}/bin/*"
              - "{{ __kafka_canary_home }}/lib/ansible_collections/**/*.py"

        - name: Run the canaries
          systemd_units:
            units:
              - name: kafka_canary-{{ item.cluster }}.service
                loop: "{{ __kafka_canary_here }}"
                files:
                  - "{{ __kafka_canary_home }}/bin/kafka-canary"
                  - "{{ __kafka_canary_library.files | map(attribute='path') | list }}"
                  - /etc/kafka_canary/{{ item.cluster }}.json
                  - /etc/kafka_canary/{{ item.cluster }}.env
                  - "{{ [item.trust, item.certificate] | select | list }}"
            gone: kafka_canary-*.service
