---
bus:
  hosts: { bus-1: {}, bus-2: {}, bus-3: {} }
  vars: { old_version: 3.9.2, old_layout: link }
clients:
  hosts: { monitor-1: {} }
  vars: { old_version: 4.3.2 }
