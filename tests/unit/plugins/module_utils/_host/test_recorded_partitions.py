"""The partitions as a copy of the metadata log has them.

The segment is that of a controller of the scenario `disks`, without the batches that are about no partition. Its brokers had died one
after the other, 13 last. The expected values are those that kafka-topics printed then.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies
from ansible_collections.kraftops.kafka.plugins.module_utils._host import recorded_partitions
from ansible_collections.kraftops.kafka.plugins.module_utils._host.metadata_log import FOLDER, Reader

SEGMENT = (Path(__file__).parents[4] / "fixtures/metadata_log/kafka-4.3.2.log.bin").read_bytes()
LEDGER = [(11, 12, 13), (12, 13, 11), (13, 11, 12), (13, 12, 11), (12, 11, 13), (11, 13, 12)]
REPLICAS = {
    **{f"ledger-{number}": replicas for number, replicas in enumerate(LEDGER)},
    **dict.fromkeys(("folder-0", "segments-0", "tail-0"), (11, 12, 13)),
}
# Written by MetadataRecordSerde of Kafka 4.3.2. Only a snapshot has a whole partition with eligible leader replicas.
TOPIC = "01020002740000000000000001000000000000000200"
PARTITION = (
    "01030200000004000000000000000100000000000000020400000001000000020000000301010200000003ffffffff000000"
    "0700000009040000000000000001000000000000000200000000000000010000000000000002000000000000000100000000"
    "0000000203000101010903000000010000000202050200000002"
)
CLEAR_ELR, REMOVE_TOPIC = "011c00027400", "0109000000000000000001000000000000000200"
WAITING = Copies("t", 4, -1, (1, 2, 3), (), adding=(3,), elr=(1, 2), last_known=(2,))


@pytest.mark.parametrize("snapshot", ["", f"{9000:020}-{16:010}.checkpoint"])
def test_all_partitions_wait_for_the_last_broker(tmp_path, snapshot):
    """The deleted topic is gone. What a snapshot has is not applied again from the segment."""
    folder = tmp_path / FOLDER
    folder.mkdir()
    (folder / f"{0:020}.log").write_bytes(SEGMENT[: len(SEGMENT) // 2] if snapshot else SEGMENT)
    if snapshot:
        (folder / snapshot).write_bytes(SEGMENT)
    _end, partitions = recorded_partitions.read_recorded(str(tmp_path))
    assert {item.name: item.replicas for item in partitions} == REPLICAS
    assert {(item.leader, item.isr, item.elr, item.last_known) for item in partitions} == {(-1, (), (13,), (13,))}


@pytest.mark.parametrize(
    ("later", "expected"),
    [((), [WAITING]), ((CLEAR_ELR,), [WAITING._replace(elr=(), last_known=())]), ((REMOVE_TOPIC,), [])],
)
def test_single_records(later, expected):
    topics = {}
    for record in (TOPIC, PARTITION, *later):
        recorded_partitions._apply_record(topics, Reader(bytes.fromhex(record)))
    assert [item for _name, partitions in topics.values() for item in partitions.values()] == expected
