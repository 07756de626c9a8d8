---
# A secured cluster that version 0.2.0 takes over.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/found_0_2/old
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/found_0_2/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/found_0_2/old,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/found_0_2/connection.yml"
