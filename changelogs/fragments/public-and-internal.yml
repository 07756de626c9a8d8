---
minor_changes:
  - The filters ``quorum`` and ``placement`` also take plain data, so they work in any play (docs/kraft.md).
  - "``ansible-doc -l`` lists internal modules and filters under ``kraftops.kafka.internal``. Their old names keep working."
  - Messages name a playbook as you type it, such as ``kraftops.kafka.site``.
  - In a clone, ``make docs`` builds the manual as a site with search.
bugfixes:
  - The filter ``adoption_plan`` again accepts the description of an installation without the key ``security``.
