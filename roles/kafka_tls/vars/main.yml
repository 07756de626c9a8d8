---
__kafka_tls_group: kafka-admins
