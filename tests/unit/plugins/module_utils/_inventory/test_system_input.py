"""What the inventory adds to the table of systems."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import preflight_questions


def test_it_reaches_the_preflight_of_that_host_only(inventory: Any) -> None:
    inventory.set("monitor-1", host_system_like="rhel 9", host_package_names={"curl": "curl", "zlib1g": []})
    inventory.set("broker-1", host_program_paths={"sudo_tools": ""})
    assert (inventory.problems(), inventory.warnings()) == ([], [])
    expected = {"like": "rhel 9", "packages": {"curl": ["curl"], "zlib1g": []}}
    assert preflight_questions(inventory.model(), "monitor-1", "monitoring")["system"] == expected
    assert preflight_questions(inventory.model(), "broker-2")["system"] == {}


REFUSED = [
    ("host_system_like", "rhel", "not a supported system. Use one of debian 12, "),
    ("host_system_like", "rhel 8", "not a supported system"),
    ("host_package_names", {"mtail": "--nogpgcheck", "java": None, "a": ["b c"]}, "mtail, java, a: not a package"),
    ("host_package_names", "mtail", "a string, not a mapping"),
    ("host_program_paths", {"mtial": "/a"}, "unknown: mtial. Valid keys are mtail, "),
    (
        "host_program_paths",
        {"mtail": "/a b", "stunnel": "", "rsyslogd": "/../a"},
        "mtail, stunnel, rsyslogd: not an abs",
    ),
    ("host_program_paths", {"sudo_tools": "/usr/local/bin"}, "the tools are in /usr/local/bin already"),
]


@pytest.mark.parametrize(("variable", "value", "words"), REFUSED)
def test_refused(inventory: Any, variable: str, value: Any, words: str) -> None:
    inventory.hostvars["monitor-1"][variable] = value
    [problem] = inventory.problems()
    assert problem.startswith(f"monitor-1: {variable} = ")
    assert words in problem
