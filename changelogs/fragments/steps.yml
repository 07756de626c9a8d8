---
minor_changes:
  - The plan shows changes of Grafana, such as a dashboard, and a run without changes no longer sets Grafana up again.
  - Packages are installed only where they are missing. The package lists are updated again if the installation fails with recent ones.
