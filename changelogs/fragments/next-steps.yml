---
minor_changes:
  - A run that is refused, or that leaves something undone, ends with its next steps. Where a step is a playbook, it prints the whole command.
  - In the middle of an upgrade, ``replace`` prints the ``upgrade`` command with the same ``kafka_replace``.
  - The confirmations ``kafka_confirm_security`` and ``kafka_confirm_old_clients`` take several clusters, separated by commas.
bugfixes:
  - A run whose ``--limit`` singles out a node that is in maintenance, masked or removed fails, instead of succeeding without doing anything.
  - After an interrupted restart or reboot, a run with ``--limit <host>`` did nothing if that host had had its turn. It now restarts the host.
  - The playbook ``uninstall`` fails if all nodes of the cluster are in maintenance or masked.
  - A run fails if its ``--limit`` leaves out the cluster that it is to uninstall, finalize or balance, and so do ``users``, ``topics`` and ``balance``
    with a limit that has no broker.
  - The playbook ``certificates`` fails if a node does not answer, or if ``--limit`` singles out a stopped node.
