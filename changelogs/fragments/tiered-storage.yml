---
bugfixes:
  - Removing tiered storage from the inventory no longer loses the remote messages. The run refuses while a topic is tiered, and prints the way out.
