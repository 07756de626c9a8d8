---
- name: Configure | Issue or renew the certificate
  kraftops.kafka.kafka_certificates:
    folder: "{{ __monitoring_certificates.folder }}"
    cluster: "{{ __monitoring_certificates.cluster }}"
    names: "{{ __monitoring_certificates.names }}"
    certificates: "{{ __monitoring_certificates.certificates }}"
    trust: "{{ __monitoring_certificates.trust }}"
    metrics: "{{ __monitoring_certificates.metrics }}"
  when: __kafka_model.monitoring_tls is not none

- name: Configure | Write the configuration for the programs' web servers
  kraftops.kafka.config_files:
    directories: "{{ __monitoring_directories }}"
    files: "{{ __monitoring_files + (__monitoring_proxy_files if __monitoring_has_proxy else []) }}"
  when: __kafka_model.monitoring_tls is not none

# The certificate stays, because programs use it until they have restarted. Its expiry no longer matters.
- name: Configure | Remove the metrics of the certificate
  kraftops.kafka.config_files:
    absent_globs: ["{{ __monitoring_metrics }}"]
  when: __kafka_model.monitoring_tls is none
