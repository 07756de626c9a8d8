---
security_fixes:
  - >-
    An error about a secret variable no longer quotes any part of its value. If a password contains braces, the error names the variable and advises
    ``!unsafe``.
  - If Grafana, Prometheus or a search server redirects a request to another server, the login is no longer sent there.
minor_changes:
  - Hints for the variables of other Kafka roles and collections now go by meaning, not by spelling.
  - The inventory check warns if Ansible would drop a part of a secret as a Jinja comment.
  - >-
    Many messages, alert summaries, alert descriptions and panel titles have been reworded. The names and labels of alerts are unchanged; adjust any
    route or template that matches on the text of an annotation.
  - A runbook begins with the doctor if the doctor can find the cause of its alert.
bugfixes:
  - The hints of the balance playbook now name the cluster, as a run with several clusters requires.
  - >-
    The status playbook no longer reports a partition as under min ISR if all its replicas are in sync, or as under-replicated because a replica is
    being added.
