---
minor_changes:
  - With ``kafka_canary_enabled``, a client on the first monitoring host writes through every broker, reads back and commits. The overview
    dashboard and six alerts show availability and latency against an objective, and name the broker and the stage that fails. A rolling
    restart stops at a broker that clients cannot use (docs/canary.md).
