---
- name: Install | Install openssl
  kraftops.kafka.system_packages:
    name: openssl
    cache_valid_time: 86400

# Its members may use the certificate: the users of the monitoring programs.
- name: Install | Create the group of the certificate
  ansible.builtin.group:
    name: "{{ __kafka_model.monitoring_tls.group }}"
    system: true

# Debian's own unit starts nothing without a file in /etc/stunnel. In check mode, apt may not know the package yet.
- name: Install | Install the proxy of the JMX exporter
  kraftops.kafka.system_packages:
    name: stunnel4
  register: __monitoring_installation
  changed_when: ansible_check_mode or __monitoring_installation is changed
  failed_when: not ansible_check_mode and __monitoring_installation is failed
  when:
    - __monitoring_has_proxy
    - "'apt' in __kafka_compared.components.monitoring.steps"
