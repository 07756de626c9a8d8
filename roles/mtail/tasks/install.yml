---
# Debian's own unit is left unchanged; it starts nothing unless logs are listed in /etc/default/mtail. In check mode, apt does not update
# its package lists, and may not know the package yet. The comparison has found the package missing, because apt's package lists may be
# recent but empty, so that cache_valid_time would not help.
- name: Install | Install mtail
  kraftops.kafka.system_packages:
    name: mtail
  register: __mtail_installation
  changed_when: ansible_check_mode or __mtail_installation is changed
  failed_when: not ansible_check_mode and __mtail_installation is failed
  when: "'apt' in __kafka_compared.components.mtail.steps"
