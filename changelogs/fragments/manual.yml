---
minor_changes:
  - Internal roles and plugins that are added after version 0.1.0 are not an interface, and any release may change them. Every name that version
    0.1.0 has offered keeps working (docs/upgrading.md).
  - The manual has new pages on configuring and sizing a cluster (docs/configuration.md) and on contributing (CONTRIBUTING.md). Its pages are
    organized by task, and the README lists all of them.
