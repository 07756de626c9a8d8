---
# The steps that set up TLS between the monitoring programs. They are not Ansible tasks: see "Steps" in docs/architecture.md.

- when: __kafka_model.monitoring_tls is not none
  block:
    - name: Install openssl
      packages: {name: [openssl]}

    # The users of the monitoring programs are members of this group, which lets them use the certificate.
    - name: Create the group of the certificate
      group: {name: "{{ __kafka_model.monitoring_tls.group }}"}

    - name: Issue or renew the certificate
      kafka_certificates:
        folder: "{{ __kafka_model.monitoring_tls.folder }}"
        cluster: monitoring
        names: ["{{ __monitoring_hosts[inventory_hostname].address }}"]
        certificates:
          - {path: "{{ __kafka_model.monitoring_tls.certificate }}", name: host, group: "{{ __kafka_model.monitoring_tls.group }}"}
        trust: "{{ __kafka_model.monitoring_tls.trust }}"
        metrics: "{{ __monitoring_metrics }}"

    # Debian's own unit starts nothing without a file in /etc/stunnel.
    - name: Install the proxy of the JMX exporter
      when: __monitoring_has_proxy | bool
      packages: {name: [stunnel4]}

    # Not every stunnel package creates this user.
    - name: Create the user of the proxy
      when: __monitoring_has_proxy | bool
      account: {name: stunnel4}

    - name: Write the configuration for the programs' web servers
      config_files:
        directories: [{path: /etc/monitoring_tls}]
        files:
          - {path: "{{ __kafka_model.monitoring_tls.web }}", template: web.yml.j2}
          - when: __monitoring_has_proxy | bool
            block:
              - {path: "{{ __monitoring_proxy_config }}", template: jmx_proxy.conf.j2}
              - {path: /etc/systemd/system/kafka_jmx_proxy.service, template: kafka_jmx_proxy.service.j2}

# The certificate stays, because programs use it until they have restarted. Its expiry no longer matters.
- name: Remove the metrics of the certificate
  when: __kafka_model.monitoring_tls is none
  config_files: {absent_globs: ["{{ __monitoring_metrics }}"]}

- name: Run or remove the proxy of the JMX exporter
  systemd_units:
    units:
      # No ready_url: before Kafka's first start, nothing is behind the proxy.
      - name: kafka_jmx_proxy.service
        when: __monitoring_has_proxy | bool
        files:
          - "{{ __monitoring_system.programs.stunnel }}"
          - "{{ __monitoring_proxy_config }}"
          - "{{ __kafka_model.monitoring_tls.certificate }}"
          - "{{ __kafka_model.monitoring_tls.trust }}"
    gone: kafka_jmx_proxy.service
