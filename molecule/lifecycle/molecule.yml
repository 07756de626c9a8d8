---
# A cluster of its own, which grows, loses disks, and shrinks again.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/lifecycle/cluster
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/lifecycle/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/lifecycle/cluster,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/lifecycle/connection.yml"
    KRAFTOPS_CONTAINERS: --inventory=molecule/lifecycle/more
