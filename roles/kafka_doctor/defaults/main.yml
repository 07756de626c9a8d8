---
# How far back the doctor looks for failures and errors, and how many minutes of logs a bundle has.
kafka_doctor_minutes: 15

# Seconds for which the doctor watches the requests and resources of each node.
kafka_doctor_watch_seconds: 5

# Seconds after which the doctor stops waiting for one answer of a host.
kafka_doctor_timeout: 60

# File on the control node for the findings as JSON; empty for kafka-doctor.json in the current folder.
kafka_doctor_file: ""

# File on the control node for an archive of findings, configuration, logs and metrics, such as bundle.tar.gz; empty for none.
kafka_doctor_bundle: ""

# Maximum bytes of text in a bundle before compression, shared equally by the hosts.
kafka_doctor_bundle_max_bytes: 100000000
