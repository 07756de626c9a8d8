---
# The steps that set up the log shipper. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Warn about what stays on the search server
  when: not log_shipper_enabled | bool
  leftovers:
    glob: /etc/systemd/system/log_shipper.service
    msg: >-
      log_shipper_enabled is no longer true. The search server keeps the data streams logs-kafka.*-{{ __log_shipper_namespace }}, the index
      template logs-kafka and the shipper's login. Delete them there once no node needs them.

- when: log_shipper_enabled | bool
  vars:
    # The program imports modules of the collection, which are installed beside it.
    __log_shipper_library: >-
      {{ lookup('kraftops.kafka.host_library', role_path ~ '/files/log-shipper', directory=__log_shipper_home ~ '/lib') }}
  block:
    # If the host has no rsyslog yet, the package must not start one, which would write /var/log/syslog.
    - name: Install rsyslog and its output module for search servers
      packages: {name: [rsyslog, rsyslog-elasticsearch, semanage], mask: {rsyslog: rsyslog.service}}

    - name: Create the user log_shipper
      account: {name: log_shipper}

    - name: Write the shipper's files
      config_files:
        directories:
          - {path: /etc/log_shipper, group: log_shipper, mode: "0750"}
          - {path: "{{ __log_shipper_home }}"}
          - {path: "{{ __log_shipper_home }}/bin"}
          - "{{ __log_shipper_library.directories }}"
        files:
          - {path: /etc/log_shipper/rsyslog.conf, template: rsyslog.conf.j2, group: log_shipper, mode: "0640", sensitive: true}
          - path: /etc/log_shipper/shipper.json
            content: "{{ __log_shipper_settings | to_nice_json(sort_keys=true) }}\n"
            group: log_shipper
            mode: "0640"
            sensitive: true
          - {path: /etc/log_shipper/ca.pem, content: "{{ log_shipper_ca }}\n", when: __log_shipper_ca_file | length > 0}
          - path: "{{ __log_shipper_home }}/bin/log-shipper"
            content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', 'log-shipper', rstrip=False) }}"
            mode: "0755"
          - {path: /etc/systemd/system/log_shipper.service, template: log_shipper.service.j2}
          - "{{ __log_shipper_library.files }}"
        absent_globs: [/etc/log_shipper/*, "{{ __log_shipper_home }}/bin/*", "{{ __log_shipper_home }}/lib/ansible_collections/**/*.py"]

    # rsyslog is confined to its own state and to logs. Kafka and the exporters are not confined, so they can still use these folders.
    # The shipper's checkpoints are directories, which rsyslog may create and rename only among logs.
    - name: Let SELinux allow the shipper its directories
      when: __log_shipper_system.selinux
      file_contexts:
        types: >-
          {{ {__log_shipper_state: 'var_log_t', __log_shipper_node.app_log_dir: 'var_log_t', __log_shipper_textfile_dir: 'var_log_t'} }}
        former_types: "{{ {__log_shipper_state: 'syslogd_var_lib_t'} }}"

    # While no server answers, the shipper is not started: without the template, its first event would create an index, not a data stream.
    - name: Update the index template on the search server
      search_index_template:
        urls: "{{ __log_shipper_urls }}"
        user: "{{ log_shipper_user }}"
        password: "{{ log_shipper_password }}"
        ca_file: "{{ __log_shipper_ca_file }}"
        name: logs-kafka
        template: "{{ __log_shipper_template }}"
        require: "{{ log_shipper_require }}"

    - name: Run the shipper
      systemd_units:
        units:
          - name: log_shipper.service
            files:
              - /etc/log_shipper
              - "{{ __log_shipper_home }}/bin/log-shipper"
              - "{{ __log_shipper_library.files | map(attribute='path') | list }}"

# Only a host with this unit has a shipper to remove (tasks/remove.yml). The unit is removed last, so the next run finishes an interrupted removal.
- name: Remove the shipper's unit
  when: not log_shipper_enabled | bool
  config_files: {absent_globs: [/etc/systemd/system/log_shipper.service]}
