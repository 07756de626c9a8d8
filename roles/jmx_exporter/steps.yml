---
# The steps that set up the JMX exporter. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- name: Install the Java agent
  artifact_install: {component: jmx_exporter, version: "{{ jmx_exporter_version }}"}

# An invalid file would stop the JVM at its next start, so the module checks it and verifies it on the running agent.
- name: Write the JMX rules
  jmx_rules:
    path: "{{ __jmx_exporter_file }}"
    template: "{{ jmx_exporter_content_dir or (role_path | dirname | dirname ~ '/templates/jmx') }}/kafka.yml.j2"
    agent_url: "http://{{ jmx_exporter_bind_address | kraftops.kafka.endpoint(jmx_exporter_port, local=true) }}/metrics"
