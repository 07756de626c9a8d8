---
- name: Install | Install openssl
  ansible.builtin.apt:
    name: openssl
    update_cache: true
    cache_valid_time: 86400
    install_recommends: false

# Its members may use the certificate: the users of the monitoring programs.
- name: Install | Create the group of the certificate
  ansible.builtin.group:
    name: "{{ __kafka_model.monitoring_tls.group }}"
    system: true

# Debian's own unit starts nothing without a file in /etc/stunnel. In check mode, apt may not know the package yet.
- name: Install | Install the proxy of the JMX exporter
  ansible.builtin.apt:
    name: stunnel4
    install_recommends: false
    update_cache: true
  register: __monitoring_installation
  changed_when: ansible_check_mode or __monitoring_installation is changed
  failed_when: not ansible_check_mode and __monitoring_installation is failed
  when:
    - __monitoring_has_proxy
    - "'apt' in __kafka_compared.components.monitoring.steps"
