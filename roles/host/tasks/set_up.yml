---
- name: Set up the host
  kraftops.kafka.component:
    role: host
  register: __host_done

- name: Report kernel settings that must be set on the container's host
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} is a container, so the kernel settings in {{ __host_sysctl_file }} are not loaded. Set the same values on
      the container's host.
  when:
    - not __host_owns_kernel
    - __host_sysctl_file in __host_done.written | map(attribute='path')
