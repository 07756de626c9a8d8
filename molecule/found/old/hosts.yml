---
# The tests set a cluster up on each group by hand, as tests/lab/old_clusters.py describes it.
bus:
  hosts: { bus-1: {}, bus-2: {}, bus-3: {} }
  vars: { old_version: 3.9.2, old_layout: link }
ledger:
  hosts: { ledger-1: {}, ledger-2: {}, ledger-3: {} }
  vars: { old_version: 4.3.2, old_layout: folder }
spare:
  hosts: { ledger-4: {}, ledger-5: {} }
  vars: { old_version: 4.3.2, old_layout: folder }
audit:
  hosts: { audit-1: {} }
  vars: { old_version: 4.3.2 }
clients:
  hosts: { monitor-1: {} }
  vars: { old_version: 4.3.2 }
