---
minor_changes:
  - The doctor names the reason, the topic or address, and the setting when a broker rejects writes or connections. Denied writes and failed
    logins that continue while it watches now count as problems.
