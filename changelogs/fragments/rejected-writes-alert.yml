---
minor_changes:
  - The new default alert ``KafkaTopicWritesRejected`` fires when brokers keep rejecting an application's writes. It hides
    ``KafkaFailedProduceRequests``, which now waits 20 minutes. ``KafkaAuthenticationFailures`` is now in the default profile.
  - A new row of the dashboard Kafka brokers shows which broker is slow, in which phase, and which resource it lacks. It replaces the three panels
    "where the time goes".
