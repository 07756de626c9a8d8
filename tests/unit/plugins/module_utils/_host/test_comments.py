"""Comments and blank lines need no restart."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.comments import rewrite_comments

OPTIONS, UNIT = "/etc/kafka/jvm.options", "/etc/systemd/system/kafka.service"


def unit(digest, *lines):
    return "\n".join(["[Service]", f"Environment=KAFKA_UNIT_DIGEST={digest * 64}", *lines, ""])


def test_the_options_get_new_comments():
    assert rewrite_comments(OPTIONS, "# a\n-Xmx1g\n", "# b\n\n-Xmx1g # why\n") == "# b\n\n-Xmx1g # why\n"


def test_the_unit_keeps_the_digest_of_its_process():
    assert rewrite_comments(UNIT, unit("a", "User=kafka"), unit("b", "; why", "", "User=kafka")) == unit(
        "a", "; why", "", "User=kafka"
    )


@pytest.mark.parametrize(
    ("path", "old", "new"),
    [
        (OPTIONS, "-Xmx1g\n", "# -Xmx1g\n"),
        (OPTIONS, '"-Da=#1"\n', '"-Da=#2"\n'),
        (OPTIONS, "-Da=1\n-Da=2\n", "-Da=2\n-Da=1\n"),
        (UNIT, unit("a", "User=kafka"), unit("b", "User=root")),
        (UNIT, unit("a", "ExecStart=a \\", "b"), unit("b", "ExecStart=a \\", "", "b")),
        (UNIT, "[Service]\n", unit("b")),
        ("/etc/kafka/server.properties", "# a\n", "# b\n"),
    ],
)
def test_anything_else_waits_for_the_turn(path, old, new):
    assert rewrite_comments(path, old, new) is None
