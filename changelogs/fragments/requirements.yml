---
minor_changes:
  - ansible-builder finds the Python packages that the control node needs in ``requirements.txt``.
