---
# Three combined nodes of its own, and a fourth host that joins them last. No converge step: the first start is the claim,
# interrupted again and again, so the tests run it themselves.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/combined
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/combined/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  env:
    ANSIBLE_INVENTORY: "${MOLECULE_PROJECT_DIRECTORY}/inventories/combined,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/combined/connection.yml"
    KRAFTOPS_CONTAINERS: --inventory=molecule/combined/inventory/node-4.yml
scenario:
  test_sequence: [create, verify, destroy]
verifier:
  name: testinfra
  options:
    hosts: ansible://node-1
