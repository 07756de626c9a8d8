---
bugfixes:
  - The output is readable with ansible-core 2.22, which used to replace names, numbers and paths with ``$REDACTED$``.
  - The playbooks ``logs``, ``log_report``, ``backup`` and ``recover_quorum`` no longer call sudo on the control node if ``ansible_become`` is set.
