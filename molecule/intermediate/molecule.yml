---
# Three combined nodes under a company's root CA. The test creates the CAs, so it also sets up the cluster.
scenario:
  test_sequence: [create, verify, destroy]
