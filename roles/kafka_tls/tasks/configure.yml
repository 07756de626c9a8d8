---
- name: Configure | Issue or renew the certificates
  kraftops.kafka.kafka_certificates:
    folder: "{{ __kafka_tls_certificates.folder }}"
    days: "{{ __kafka_tls_certificates.days }}"
    cluster: "{{ __kafka_tls_certificates.cluster }}"
    names: "{{ __kafka_tls_certificates.names }}"
    certificates: "{{ __kafka_tls_certificates.certificates }}"
    trust: "{{ __kafka_tls_certificates.trust }}"
    mode: "{{ __kafka_tls_certificates.mode }}"
    owner: "{{ __kafka_tls_certificates.owner }}"
  register: __kafka_tls_issued

- name: Configure | Configure the command line tools
  kraftops.kafka.config_files:
    directories: "{{ __kafka_tls_directories }}"
    files: "{{ __kafka_tls_files }}"
