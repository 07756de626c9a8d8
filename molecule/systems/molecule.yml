---
# Bare hosts with dnf and with firewalls; the tests set them up.
ansible:
  env:
    KRAFTOPS_CONTAINERS: >-
      --inventory=molecule/systems/more
      --image-for=node-1=dnf --image-for=monitor-1=dnf --image-for=node-2=firewalls --image-for=node-3=firewalls --image-for=node-4=firewalls
scenario:
  test_sequence: [create, verify, destroy]
