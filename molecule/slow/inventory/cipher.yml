---
# The nodes of the tests run without the JVM's second compiler, and therefore without the processor's AES instructions.
# AES-GCM then costs six times as much as ChaCha20, and the tests' traffic alone makes every broker slow on two slow cores.
kafka:
  vars:
    kafka_properties:
      ssl.cipher.suites: [TLS_CHACHA20_POLY1305_SHA256]
