"""Which mount holds which directory, in the words of node_exporter."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.mounts import parse_mounts
from ansible_collections.kraftops.kafka.plugins.module_utils._steps import host_metrics as _steps
from ansible_collections.kraftops.kafka.plugins.modules.internal import host_metrics

TABLE = """\
overlay / overlay rw 0 0
proc /proc proc rw 0 0
/dev/sda1 /srv ext4 rw 0 0
/dev/sdb1 /srv/kafka/a xfs rw 0 0
/dev/sdc1 /srv/kafka/b\\040\\134c xfs rw 0 0
/dev/sdd1 /srv/kafka/a xfs rw 0 0
"""


@pytest.mark.parametrize(
    ("directory", "device", "point"),
    [
        ("/srv/kafka/a/data", "/dev/sdd1", "/srv/kafka/a"),
        ("/srv/kafka/a", "/dev/sdd1", "/srv/kafka/a"),
        ("/srv/kafka/ab", "/dev/sda1", "/srv"),
        ("/srv/kafka/b \\c/data", "/dev/sdc1", "/srv/kafka/b \\c"),
        ("/nowhere/yet", "overlay", "/"),
    ],
)
def test_mount_of(directory: str, device: str, point: str) -> None:
    assert _steps.mount_of(directory, parse_mounts(TABLE)) == _steps.Mount(device, point)


def test_file(run_module: Any, monkeypatch: Any, tmp_path: Path) -> None:
    path = tmp_path / "kafka.prom"
    monkeypatch.setattr(_steps, "read_mounts", lambda: parse_mounts(TABLE))
    arguments = {"path": str(path), "log_dirs": ["/srv/x", "/nowhere"], "network_speed": {"eth0": 10000, "eth1": 0.5}}
    assert run_module(host_metrics.main, arguments, check=True)["changed"]
    assert not path.exists()
    result = run_module(host_metrics.main, arguments)
    assert (result["changed"], result["mounts"]) == (True, {"/srv/x": "/srv", "/nowhere": "/"})
    assert path.read_text(encoding="utf-8").splitlines() == [
        "# HELP kafka_log_dir_info The mount of a Kafka directory.",
        "# TYPE kafka_log_dir_info gauge",
        'kafka_log_dir_info{log_dir="/nowhere",mountpoint="/",device="overlay"} 1',
        'kafka_log_dir_info{log_dir="/srv/x",mountpoint="/srv",device="/dev/sda1"} 1',
        "# HELP kafka_host_network_speed_bytes Speed of a network device in bytes per second, from the inventory.",
        "# TYPE kafka_host_network_speed_bytes gauge",
        'kafka_host_network_speed_bytes{device="eth0"} 1250000000',
        'kafka_host_network_speed_bytes{device="eth1"} 62500',
    ]
    assert path.stat().st_mode & 0o777 == 0o644
    assert not run_module(host_metrics.main, arguments)["changed"]


def test_a_speed_is_a_number(run_module: Any, tmp_path: Path) -> None:
    result = run_module(host_metrics.main, {"path": str(tmp_path / "x"), "network_speed": {"eth0": "fast"}})
    assert result["msg"] == "network_speed: {'eth0': 'fast'}: speeds must be numbers in Mbit/s."
