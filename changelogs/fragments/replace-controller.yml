---
bugfixes:
  - replace.yml never finished for a controller whose disk had been lost for more than a few minutes, or since before the last election.
