---
# What `molecule test` runs. It also owns the containers of inventories/example, which every other scenario on them shares.
scenario:
  test_sequence:
    - create
    - converge
    - idempotence
    - verify
    - destroy
