---
minor_changes:
  - The playbook ``doctor`` finds what is wrong with a cluster, causes before their effects. On request, it packs a bundle without secrets.
  - The playbook ``what_if`` shows what the loss of a rack or of some hosts would do to the live cluster.
bugfixes:
  - The lag exporter may read the configuration of topics. klag-exporter asks for it, and the brokers logged a denial for each topic.
