"""Send numbers with kafka-python while a file exists, read them in a consumer group, and print how many. Any error ends it.

Arguments: settings as JSON, topic, file. The group has the name of the topic.
"""

from __future__ import annotations

import json
import sys
import time
from pathlib import Path

from kafka import KafkaConsumer, KafkaProducer

CATCH_UP_SECONDS = 300


def main(settings: str, topic: str, flag: str) -> None:
    """Send and read in turn."""
    connection = json.loads(Path(settings).read_text(encoding="utf-8"))
    producer = KafkaProducer(acks="all", enable_idempotence=True, **connection)
    consumer = KafkaConsumer(topic, group_id=topic, auto_offset_reset="earliest", **connection)
    sent, unread, limit = 0, set[int](), 0.0
    while (sending := Path(flag).exists()) or (unread and time.monotonic() < limit):
        if sending:
            producer.send(topic, str(sent).encode()).get()
            unread.add(sent)
            sent, limit = sent + 1, time.monotonic() + CATCH_UP_SECONDS
        unread -= {int(record.value) for records in consumer.poll(timeout_ms=200).values() for record in records}
        time.sleep(0.2)  # the pace of the traffic
    assert not unread, f"the group has not read {sorted(unread)}"
    consumer.close()
    producer.close()
    print(sent)


if __name__ == "__main__":
    main(*sys.argv[1:])
