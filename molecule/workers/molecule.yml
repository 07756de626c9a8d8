---
# Two clusters of one node each, two workers and a monitoring host, with TLS, logins and ACLs.
ansible:
  env:
    KRAFTOPS_CONTAINERS: --image-for=east-1=firewalls --image-for=worker-1=firewalls
