---
bugfixes:
  - Messages in and messages consumed are no longer up to 10 % off with danielqsj's kafka_exporter. The rates divide by the time between its
    scrapes, and skip scrapes that waited for a silent broker.
