---
# The base of every scenario; see molecule/README.md. tools/prepare writes artifacts.yml, tools/containers connection.yml.
driver:
  name: default
dependency:
  enabled: false
prerun: false
ansible:
  executor:
    backend: ansible-playbook
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_SCENARIO_DIRECTORY}/inventory
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/${MOLECULE_SCENARIO_NAME}/connection.yml
        - --inventory=${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/artifacts.yml
  playbooks:
    create: ../shared/create.yml
    destroy: ../shared/destroy.yml
  env:
    # The collection refuses to create a CA in a CI job, which would lose it. Test clusters may.
    CI: ""
    JENKINS_URL: ""
    TEAMCITY_VERSION: ""
    TF_BUILD: ""
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
    ANSIBLE_STDOUT_CALLBACK: ansible.builtin.default # Molecule reads its recap to check idempotence
    ANSIBLE_INVENTORY: "${MOLECULE_SCENARIO_DIRECTORY}/inventory,\
      ${XDG_CACHE_HOME:-~/.cache}/kraftops.kafka/run/${MOLECULE_SCENARIO_NAME}/connection.yml"
scenario:
  test_sequence: [create, converge, verify, destroy]
verifier:
  name: testinfra
  options:
    ansible-inventory: "" # takes one path only: ANSIBLE_INVENTORY above counts
    hosts: ansible://all
