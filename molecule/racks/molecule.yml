---
# Nine small brokers in three racks with one controller, and a monitoring host with the canary.
