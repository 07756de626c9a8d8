"""The table of properties against the jars of Kafka that are staged, and our judgement of values against Kafka's own."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings
from ansible_collections.kraftops.kafka.plugins.module_utils._base.values import BadValueError
from ansible_collections.kraftops.kafka.plugins.module_utils._config import property_table as table
from ansible_collections.kraftops.kafka.plugins.module_utils._config import property_types as types
from ansible_collections.kraftops.kafka.plugins.module_utils._config import synonyms as effective
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._config.property_check import check_value
from ansible_collections.kraftops.kafka.plugins.module_utils._files.java_properties import write_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory import property_relations
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.property_rules import (
    accept_property,
    allowed_beyond,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from tests.unit.plugins.inventories import Inventory
from tests.unit.plugins.java import java_command, unpack_jars
from tests.unit.plugins.staged import CACHE
from tools.generate import property_table

ARCHIVES = {
    path.name[len("kafka_2.13-") : -len(".tgz")]: path for path in CACHE.glob("artifacts/*/kafka-*/kafka_2.13-*.tgz")
}
STAGED = sorted(set(ARCHIVES) & set(table.VERSIONS))


@pytest.fixture(scope="module", params=STAGED)
def libs(request: pytest.FixtureRequest) -> Path:
    return unpack_jars(ARCHIVES[request.param])


def version_of(libs: Path) -> str:
    return (libs / "version").read_text()


def test_a_version_of_the_table_is_staged() -> None:
    assert STAGED, f"make artifacts has staged {sorted(ARCHIVES)}, and the table is of {table.VERSIONS}"


def test_the_table_says_what_the_jars_say(libs: Path) -> None:
    version = version_of(libs)
    from_jars = property_table.definitions(property_table.printed(libs))
    from_table = {
        (whose, name): one
        for whose in (types.NODE, types.TOPIC, types.DYNAMIC_ONLY)
        for name in types.definitions_of(whose)
        if (one := types.find_definition(name, version, whose)) is not None
    }
    assert set(from_table) == set(from_jars)
    for key, (kind, change, valid, default) in from_jars.items():
        one = from_table[key]
        allowed = () if valid == "-" else tuple(valid.split(";"))
        internal = ",internal" if one.internal else ""
        assert (one.kind, one.change + internal, one.valid, one.default) == (kind, change, allowed, default), key


# Digits, blanks, signs, words and lists: what people write, and what lies at the edge of a type.
SAMPLES = """0|1|-1|-2|9|+9|09|-09|010|168.0|1e8|7d|1 000|1_000|0x10|true|True|TRUE|yes|off|nope|none|null|NaN|0.5|.5|5.|1e-1|1.5
2147483647|2147483648|-2147483649|9223372036854775807|9223372036854775808|32768|gzip|GZIP|delete|compact|delete,compact
delete , compact|delete,delete|delete,|,|compress|a,b|a.B|classic,consumer|PLAINTEXT|requested|Upgrade|upgrade| 9 | true """


def samples() -> list[str]:
    return ["", *(one for line in SAMPLES.splitlines() for one in line.split("|"))]


def judged(libs: Path, rows: list[tuple[types.Definition, str, str]]) -> Iterator[tuple[str, str]]:
    """Return Kafka's word for each value, and the value as it reads it."""
    command = [*java_command(property_table.SOURCE, libs.glob("*.jar")), "judge"]
    lines = "".join(f"{whose}\t{one.name}\t{text}\n" for one, whose, text in rows)
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
    output = subprocess.run(command, input=lines, check=True, text=True, **pipes).stdout  # type: ignore[call-overload]
    for line in output.splitlines():
        word, _tab, rest = line.partition("\t")
        yield word, rest


# Java also reads as numbers: digits of other scripts, `7d`, hexadecimal fractions, NaN. Whoever writes those is asked to write digits.
STRICTER = {"double": ("NaN", "7d")}


def test_values_are_judged_as_kafka_does(libs: Path) -> None:
    version = version_of(libs)
    rows = [
        (one, whose, text)
        for whose in (types.NODE, types.TOPIC)
        for name in types.definitions_of(whose)
        if (one := types.find_definition(name, version, whose)) is not None
        and "kafka" not in one.valid
        and one.kind != "class"
        for text in samples()
    ]
    for (one, whose, text), (word, read) in zip(rows, judged(libs, rows)):
        if text.strip() in STRICTER.get(one.kind, ()):
            continue
        try:
            written = check_value(one, text, text)
        except BadValueError as bad:
            assert word == "no", (one.name, text, bad.why)
            continue
        assert word == "yes", (one.name, text, read)
        if one.kind != types.PASSWORD:
            said = types.normalize_value(one.name, read, whose)
            assert types.normalize_value(one.name, written, whose) == said, (one.name, text, written, read)


def test_defaults_that_decide_about_data_are_those_of_the_table() -> None:
    family = {"log.retention.ms": "168", "log.roll.ms": "168", "log.roll.jitter.ms": "0"}
    for version in table.VERSIONS:
        for key, value in effective.OTHER_DEFAULTS.items():
            one = types.find_definition(key, version)
            assert one is not None
            assert one.default == value, key
        for key, hours in family.items():
            one = types.find_definition(key.replace(".ms", ".hours"), version)
            assert one is not None
            assert one.default == hours
            assert effective.FAMILY_DEFAULTS[key] == str(int(hours) * effective.HOUR)


# Small, large and endless, a word, a list, nothing.
ALONE = ("", "0", "-1", "10", "2147483647", "a,b")
# What else a node is told; each line has names and values.
TOGETHER = """log.cleaner.threads 2 log.cleaner.dedupe.buffer.size 2097152
log.cleaner.threads 2 log.cleaner.dedupe.buffer.size 2097154
max.connections.per.ip 0 max.connections.per.ip.overrides 10.0.0.1:5
connections.max.idle.ms 100
connections.max.idle.ms 101
group.consumer.assignors uniform
group.consumer.assignors org.apache.kafka.coordinator.group.assignor.RangeAssignor
cordoned.log.dirs /var/lib/kafka/data
cordoned.log.dirs *
remote.log.storage.system.enable true log.retention.ms 1000 log.local.retention.ms 2000
remote.log.storage.system.enable true log.retention.hours 1 log.local.retention.ms 2000
remote.log.storage.system.enable true log.local.retention.ms -1
remote.log.storage.system.enable true log.retention.bytes 1000 log.local.retention.bytes 2000
remote.log.storage.system.enable true log.retention.bytes -1 log.local.retention.bytes 2000
log.cleaner.min.compaction.lag.ms 10 log.cleaner.max.compaction.lag.ms 5
inter.broker.protocol.version 3.9-IV0
inter.broker.protocol.version 2.8
log.message.format.version 0.10.2"""
# A class that is not there shows on the node only, and so does this one's relation to a factor that the collection sets.
ELSEWHERE = ("offsets.commit.required.acks", "group.streams.assignors")


def starts(libs: Path, host: str, given: dict[str, str], changes: list[dict[str, str]]) -> list[str]:
    """Return Kafka's word for a node's properties with each of the changes, empty where it would start."""
    file = libs / f"{host}.{os.getpid()}.properties"
    file.write_text(write_properties(given))
    command = [*java_command(property_table.SOURCE, libs.glob("*.jar")), "start", str(file)]
    lines = "".join("\t".join(word for pair in one.items() for word in pair) + "\n" for one in changes)
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL}
    output = subprocess.run(command, input=lines, check=True, text=True, **pipes).stdout  # type: ignore[call-overload]
    file.unlink()
    # Kafka itself prints a few lines too.
    answers = [line.partition("\t") for line in output.splitlines() if line.startswith(("yes\t", "no\t"))]
    return ["" if word == "yes" else why or word for word, _tab, why in answers]


def refusal(version: str, change: dict[str, str]) -> str:
    """Return why the inventory's check refuses properties, empty where it takes them."""
    findings, written = Findings(), dict[str, str]()
    try:
        for key, value in change.items():
            written[key] = accept_property(key, value, version, allowed_beyond((), change))
    except BadValueError as bad:
        return bad.why
    property_relations.check_relations("broker-1", written, version, findings, ["/var/lib/kafka/data"])
    return findings.problems[0].why if findings.problems else ""


def test_kafka_starts_with_what_the_inventory_may_say(libs: Path) -> None:
    """Each property alone with values at the edge of what it takes, and those that depend on one another."""
    version = version_of(libs)
    inventory = Inventory().set("all", kafka_version=version)
    given = complete_properties(from_plain(inventory.model()), "broker-1")[0]
    known = [
        one for one in types.definitions_of(types.NODE) if types.find_definition(one, version) and one not in ELSEWHERE
    ]
    changes = [{name: value} for name in known for value in ALONE]
    pairs = [line.split(" ") for line in TOGETHER.splitlines()]
    changes += [dict(zip(words[::2], words[1::2])) for words in pairs if words[0] in known]
    ours, theirs = [refusal(version, one) for one in changes], starts(libs, "broker-1", given, changes)
    assert len(theirs) == len(changes) > 1000
    both = list(zip(changes, ours, theirs))
    assert [(change, why) for change, own, why in both if why and not own] == []
    refused_in_vain = {name for change, own, why in both if "would not start" in own and not why for name in change}
    # It is read where tiered storage is on.
    assert refused_in_vain <= {"remote.log.metadata.manager.listener.name"}
