"""Comments, blank lines and the restart policy need no restart."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.live_lines import rewrite_live_lines

OPTIONS, UNIT = "/etc/kafka/jvm.options", "/etc/systemd/system/kafka.service"


def unit(digest, *lines):
    return "\n".join(["[Service]", f"Environment=KAFKA_UNIT_DIGEST={digest * 64}", *lines, ""])


def test_the_options_get_new_comments():
    assert rewrite_live_lines(OPTIONS, "# a\n-Xmx1g\n", "# b\n\n-Xmx1g # why\n") == "# b\n\n-Xmx1g # why\n"


def test_the_unit_keeps_the_digest_of_its_process():
    assert rewrite_live_lines(UNIT, unit("a", "User=kafka"), unit("b", "; why", "", "User=kafka")) == unit(
        "a", "; why", "", "User=kafka"
    )


def test_a_running_node_loses_its_start_limit_at_once():
    old = unit("a", "StartLimitIntervalSec=600", "StartLimitBurst=5", "User=kafka", "Restart=on-failure")
    lines = ("StartLimitIntervalSec=0", "User=kafka", "Restart=always", "RestartSec=10")
    written = rewrite_live_lines(UNIT, old, unit("b", *lines))
    assert written == unit("a", *lines)
    assert rewrite_live_lines(UNIT, written, unit("b", *lines)) == written


def test_what_runs_before_a_start_changes_at_once():
    old, new = unit("a", "ExecStartPre=-timeout 5 x"), unit("b", "ExecStartPre=-timeout 60 x")
    assert rewrite_live_lines(UNIT, old, new) == unit("a", "ExecStartPre=-timeout 60 x")


@pytest.mark.parametrize(
    ("path", "old", "new"),
    [
        (OPTIONS, "-Xmx1g\n", "# -Xmx1g\n"),
        (OPTIONS, '"-Da=#1"\n', '"-Da=#2"\n'),
        (OPTIONS, "-Da=1\n-Da=2\n", "-Da=2\n-Da=1\n"),
        (UNIT, unit("a", "User=kafka"), unit("b", "User=root")),
        (UNIT, unit("a", "ExecStart=a \\", "b"), unit("b", "ExecStart=a \\", "", "b")),
        (UNIT, unit("a", "Restart=no", "User=kafka"), unit("b", "Restart=always", "User=root")),
        (UNIT, "[Service]\n", unit("b")),
        ("/etc/kafka/server.properties", "# a\n", "# b\n"),
    ],
)
def test_anything_else_waits_for_the_turn(path, old, new):
    assert rewrite_live_lines(path, old, new) is None
