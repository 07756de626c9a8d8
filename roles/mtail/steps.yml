---
# The steps that set up mtail. They are not Ansible tasks: see "Steps" in docs/architecture.md.

# Debian's own unit is left unchanged; it starts nothing unless logs are listed in /etc/default/mtail.
- name: Install mtail
  when: __mtail_runs | bool
  packages: {name: [mtail]}

# Not every mtail package creates this user.
- name: Create the user mtail
  when: __mtail_runs | bool
  account: {name: mtail}

# The role host creates this user too, but a custom play may not have run that role.
- name: Create the user kafka
  when: __mtail_runs | bool and not __mtail_external
  account: {name: kafka, uid: "{{ __mtail_node.kafka_uid }}", gid: "{{ __mtail_node.kafka_gid }}"}

- name: Write mtail's program and unit
  cache: [__mtail_external, __mtail_runs]
  config_files:
    directories:
      - {path: "{{ __mtail_programs }}", when: __mtail_runs | bool}
    files:
      - when: __mtail_runs | bool
        block:
          - {path: "{{ __mtail_program }}", template: kafka_log.mtail.j2, validate: "{{ __mtail_check }}"}
          - {path: /etc/systemd/system/kafka_mtail.service, template: kafka_mtail.service.j2}
    absent_globs: ["{{ __mtail_programs }}/*.mtail"]

- name: Run mtail
  systemd_units:
    units:
      - name: kafka_mtail.service
        when: __mtail_runs | bool
        files: ["{{ __mtail_program }}", "{{ __mtail_system.programs.mtail }}"]
        ready_url: "http://{{ mtail_bind_address | kraftops.kafka.endpoint(mtail_port, local=true) }}/metrics"
    gone: kafka_mtail.service
