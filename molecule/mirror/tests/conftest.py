"""A mirror from east to west. Each test has its own, with the name of its topics and groups."""

from __future__ import annotations

import json
import uuid

import pytest

from tests.lab.connect import ask_worker, read_passwords
from tests.lab.live import Live
from tests.lab.mirrors import WORKER, connect


@pytest.fixture(scope="module")
def live():
    return Live("west")


@pytest.fixture
def name(live):
    unique = f"m{uuid.uuid4().hex[:6]}"
    yield unique
    for connector in ask_worker(live, WORKER, "/connectors"):
        ask_worker(live, WORKER, f"/connectors/{connector}", "DELETE")
    # The offsets go with the topics. Groups that stayed behind would be stalled consumers in the eyes of the doctor.
    live.everywhere(f"kafka-topics --delete --if-exists --topic '.*{unique}.*'", live.nodes)


@pytest.fixture
def east(live, name):
    live.run("east-1", f"kafka-topics --create --topic {name} --partitions 2 --config cleanup.policy=compact")
    return connect(live, "east", name)


@pytest.fixture
def west(live, name):
    return connect(live, "west", name)


@pytest.fixture
def declare(name, tmp_path):
    def write_variables(source="east", **more):
        mirror = {
            "from": source,
            "password": read_passwords()["connect"],
            "topics": [f"{name}*"],
            "groups": [f"{name}-*"],
        }
        (tmp_path / "mirror.json").write_text(json.dumps({"kafka_mirrors": {name: {**mirror, **more}}}), "utf-8")
        return "-e", f"@{tmp_path}/mirror.json"

    return write_variables
