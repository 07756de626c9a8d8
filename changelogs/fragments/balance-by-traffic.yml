---
minor_changes:
  - The playbooks ``balance`` and ``remove`` measure for 20 seconds what each partition receives, and relieve a broker whose traffic is more than 15 % above
    its share, by changing leaders before moving data. Set ``kafka_balance_traffic_seconds`` to 0 to plan without the traffic, as before.
    The doctor's finding of an uneven load prints the command.
  - The module ``kafka_partition_balance`` has the options ``traffic_seconds`` and ``rates``, and returns ``rates`` and ``traffic``.
