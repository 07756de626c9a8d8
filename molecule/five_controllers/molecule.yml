---
# A cluster of its own: five controllers, of which one may be dead while another restarts.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/five_controllers
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/five_controllers/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/five_controllers,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/five_controllers/connection.yml"
