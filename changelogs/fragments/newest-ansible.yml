---
bugfixes:
  - The output is readable with ansible-core 2.22, which used to replace names, numbers and paths with ``$REDACTED$``.
