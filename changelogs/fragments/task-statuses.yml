---
bugfixes:
  - >-
    A rolling restart of Connect's workers no longer fails because a connector was once deleted and then created again under the same name.
    A restarted worker can forget the statuses of such a connector's tasks, so runs, the probe and the doctor ask the other workers for them.
