---
# One node on a virtual machine under qemu, and a monitoring host whose clock is right.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --image-for=node-1=machine
    # A test reads the warnings of the first run here. Until `create` has made the folder, Ansible warns that it cannot write the log.
    ANSIBLE_LOG_PATH: ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/machine/ansible.log
