---
# The steps that set up the lag exporter. They are not Ansible tasks: see "Steps" in docs/architecture.md.

# Each exporter reports a whole cluster, so only one monitoring host runs it; a second one would double the load and every sum.
- when: inventory_hostname == __kafka_model.monitoring | first
  cache: [__kafka_exporter_clusters]
  vars:
    # The built-in exporter imports modules of the collection, which are installed beside it.
    __kafka_exporter_library: >-
      {{ lookup('kraftops.kafka.host_library', role_path ~ '/files/kafka-lag-exporter', directory='/opt/kafka_lag_exporter/lib')
         if kafka_exporter_implementation == 'builtin' else {'directories': [], 'files': []} }}
  block:
    # Deleting a key would not end its login, and another authority may have signed it.
    - name: Warn about certificates that no exporter uses
      leftovers:
        glob: /etc/kafka_exporter/*.pem
        declared:
          - loop: "{{ __kafka_exporter_clusters }}"
            block: ["/etc/kafka_exporter/{{ item.name }}.pem", "/etc/kafka_exporter/{{ item.name }}-trust.pem"]
        msg: "{{ inventory_hostname }} keeps the lag exporter's login to a cluster that is not in the inventory. Delete <found>."

    - name: Install the lag exporter
      artifact_install: {component: "{{ __kafka_exporter_program.component }}", version: "{{ __kafka_exporter_program.version }}"}

    - name: Install the libraries that klag-exporter needs
      when: __kafka_exporter_program.packages | length > 0
      packages: {name: "{{ __kafka_exporter_program.packages }}"}

    - name: Create the user kafka_exporter
      account: {name: kafka_exporter}

    - name: Write the unit and the configuration for each cluster
      config_files:
        directories:
          - {path: /etc/kafka_exporter}
          - when: kafka_exporter_implementation == 'builtin'
            block: [{path: /opt/kafka_lag_exporter}, {path: /opt/kafka_lag_exporter/bin}, "{{ __kafka_exporter_library.directories }}"]
        files:
          - when: kafka_exporter_implementation == 'builtin'
            block:
              - "{{ __kafka_exporter_library.files }}"
              - path: "{{ __kafka_exporter_program.binary }}"
                content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', 'kafka-lag-exporter', rstrip=False) }}"
                mode: "0755"
          - loop: "{{ __kafka_exporter_clusters }}"
            vars: {__kafka_exporter_cluster: "{{ item }}"}
            block:
              - {path: "/etc/systemd/system/kafka_exporter-{{ item.name }}.service", template: kafka_exporter.service.j2}
              - path: /etc/kafka_exporter/{{ item.name }}-builtin.json
                when: kafka_exporter_implementation == 'builtin'
                template: builtin.json.j2
              - path: /etc/kafka_exporter/{{ item.name }}.toml
                template: klag-exporter.toml.j2
                group: kafka_exporter
                mode: "0640"
                sensitive: "{{ item.user | default('') | length > 0 }}"
          - loop: "{{ __kafka_exporter_logins }}"
            block:
              - {path: "/etc/kafka_exporter/{{ item.name }}.env", template: password.env.j2, mode: "0600", sensitive: true, when: item.user != ''}
              - path: /etc/kafka_exporter/{{ item.name }}-ca.crt
                when: item.ca_file != ''
                content: "{{ lookup('ansible.builtin.file', item.ca_file, rstrip=false) }}"
              - path: /etc/kafka_exporter/{{ item.name }}-client.key
                when: item.certificate_file != ''
                content: "{{ lookup('ansible.builtin.file', item.certificate_file, rstrip=false) }}"
                group: kafka_exporter
                mode: "0640"
                sensitive: true
          - when: kafka_exporter_implementation == 'klag-exporter'
            block:
              - {path: /etc/kafka_exporter/check.sh, template: check.sh.j2}
              - {path: /etc/systemd/system/kafka_exporter_check.service, template: kafka_exporter_check.service.j2}
              - {path: /etc/systemd/system/kafka_exporter_check.timer, template: kafka_exporter_check.timer.j2}
        absent_globs:
          - /etc/kafka_exporter/*.toml
          - /etc/kafka_exporter/check.sh
          - /etc/kafka_exporter/*.env
          - /etc/kafka_exporter/*-ca.crt
          - /etc/kafka_exporter/*-client.key
          - /etc/kafka_exporter/*-builtin.json
          - /opt/kafka_lag_exporter/bin/kafka-lag-exporter
          - /opt/kafka_lag_exporter/lib/ansible_collections/**/*.py

    - name: Issue or renew the certificate for {{ item.name }}
      loop: "{{ __kafka_exporter_clusters }}"
      when: item.secured | default(false)
      kafka_certificates:
        folder: "{{ item.tls_dir }}"
        days: "{{ item.tls_days }}"
        cluster: "{{ item.name }}"
        names: ["{{ __kafka_model.monitoring_nodes[inventory_hostname].address }}"]
        certificates: [{path: "/etc/kafka_exporter/{{ item.name }}.pem", name: kraftops-monitor, group: kafka_exporter}]
        trust: /etc/kafka_exporter/{{ item.name }}-trust.pem
        mode: "{{ item.tls_mode }}"
        owner: kafka_exporter

    - name: Run the lag exporters
      systemd_units:
        units:
          - name: kafka_exporter-{{ item.name }}.service
            loop: "{{ __kafka_exporter_clusters }}"
            files:
              - "{{ __kafka_exporter_program.binary }}"
              - /etc/kafka_exporter/{{ item.name }}.toml
              - when: kafka_exporter_implementation == 'builtin'
                block: ["/etc/kafka_exporter/{{ item.name }}-builtin.json", "{{ __kafka_exporter_library.files | map(attribute='path') | list }}"]
              - when: item.secured | default(false)
                block: ["/etc/kafka_exporter/{{ item.name }}.pem", "/etc/kafka_exporter/{{ item.name }}-trust.pem"]
              - {when: "item.user | default('') != ''", block: ["/etc/kafka_exporter/{{ item.name }}.env"]}
              - {when: "item.ca_file | default('') != ''", block: ["/etc/kafka_exporter/{{ item.name }}-ca.crt"]}
              - {when: "item.certificate_file | default('') != ''", block: ["/etc/kafka_exporter/{{ item.name }}-client.key"]}
            ready_url: >-
              http://{{ __kafka_exporter_address | kraftops.kafka.endpoint(item.kafka_exporter_port, local=true) }}{{
                        __kafka_exporter_program.ready }}
        gone: kafka_exporter-*.service

    - name: Restart klag-exporter when it is stuck
      systemd_units:
        units:
          - {name: kafka_exporter_check.timer, when: kafka_exporter_implementation == 'klag-exporter'}
        gone: kafka_exporter_check.timer

# This host may have been the first one before. The marks protect an exporter that is not the collection's.
- when: inventory_hostname != __kafka_model.monitoring | first
  block:
    - name: Remove the check of the lag exporters
      systemd_units: {units: [], gone: kafka_exporter_check.timer, gone_mark: Description=Restart a lag exporter}

    - name: Remove the lag exporters
      systemd_units: {units: [], gone: kafka_exporter-*.service, gone_mark: Description=Exporter of offsets and consumer lag}

    - name: Warn about their logins
      leftovers:
        glob: /etc/kafka_exporter/*.toml
        msg: >-
          The lag exporters now belong on {{ __kafka_model.monitoring | first }}, but {{ inventory_hostname }} keeps their settings and logins.
          Delete /etc/kafka_exporter on {{ inventory_hostname }} after the run.
