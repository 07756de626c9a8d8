---
minor_changes:
  - Graphs of topics, partitions and groups show at most 20 lines, the largest of the time range and stalled groups. ``Lines per graph`` shows more.
  - The overview and the consumers' dashboard list all stalled groups. ``Lag in time, measured`` replaces ``Lagging partitions, by age of the lag``.
