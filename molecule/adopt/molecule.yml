---
# A cluster that this collection has not set up.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/molecule/adopt/old
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/adopt/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/molecule/adopt/old,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/adopt/connection.yml"
