---
minor_changes:
  - >-
    The manual has one topic on each page. Alerting, certificates, users, the plan, rolling restarts, the doctor and the support bundle now have pages
    of their own, so a bookmark of one of these sections may need updating.
