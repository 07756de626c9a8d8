---
- name: Install | Install openssl
  kraftops.kafka.system_packages:
    name: openssl
    cache_valid_time: 86400

# Its members may use Kafka's command line tools on this host. The collection adds nobody.
- name: Install | Create the group of administrators
  ansible.builtin.group:
    name: "{{ __kafka_tls_group }}"
    system: true
