"""A power failure in which the broker with the last in-sync copy loses its disk or its last writes."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import MovesNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, first_current
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import BrokerNode, Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.known import read_known
from tests.lab import unflushed
from tests.lab.change import docker, name_container
from tests.lab.live import wait_for
from tests.lab.wire import library

# The signal comes first, or the broker could begin a controlled shutdown. The stop cancels the restart, for which systemd waits 10 s.
POWER_OFF = "systemctl kill --signal=KILL kafka.service; systemctl stop kafka.service"
POWER_ON = "systemctl reset-failed kafka.service; systemctl start kafka.service"


def cut_unflushed(host, directories, share):
    """Let a broker that was killed lose a share of what it had not flushed; return the bytes."""
    script = Path(unflushed.__file__).read_text(encoding="utf-8")
    return int(docker("exec", name_container(host), "python3", "-c", script, str(share), *directories))


def begin_move(asked, topic, target):
    """Reassign the first partition of a topic. If a new replica is on a stopped broker, the move stays in progress."""
    with MovesNode(asked.endpoint, library()) as node:
        assert node.reassign({(topic, 0): target}) == {}
        assert node.moving()[topic, 0].after == target


def elect_unclean(asked, topic):
    """Let the first running replica lead the first partition of a topic, as kafka-leader-election would."""
    with BrokerNode(asked.endpoint, library()) as node:
        assert node.elect_unclean([Partition(topic, 0, -1, (), ())]) == {}


def read_cluster(brokers):
    """What the guard would know, from the first of these brokers that is current; None if none is."""
    try:
        with first_current(
            lambda endpoint: BrokerNode(endpoint, library()), [node.endpoint for node in brokers]
        ) as node:
            return read_known(node, {})
    except AdminError:
        return None


def read_partition(brokers, topic):
    """The first partition of a topic; None while no broker answers."""
    known = read_cluster(brokers)
    return next((item for item in known.partitions if item.name == f"{topic}-0"), None) if known else None


def wait_for_model(brokers, topic, model):
    """Return once the real partition is as the model of Kafka's elections says, with the same brokers fenced."""

    def agrees():
        known = read_cluster(brokers)
        real = next((item for item in known.partitions if item.name == f"{topic}-0"), None) if known else None
        return model.agrees_with(real) and known.unfenced & set(model.replicas) == model.unfenced

    wait_for(f"{model.describe(topic)}", 90, agrees)
