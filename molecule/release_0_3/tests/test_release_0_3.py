"""Today's site.yml on a secured, monitored cluster of version 0.3.0."""

from __future__ import annotations

from tests.lab.releases import check_upgrade, needs_release
from tools.record.releases import VERSIONS

RELEASE = VERSIONS["0.3.0"]
LIMIT = "systemctl show --value --property=StartLimitIntervalUSec kafka.service"


@needs_release(RELEASE)
def test_the_nodes_get_their_reserve_and_lose_their_start_limit_without_a_restart(live, tmp_path):
    assert set(live.everywhere(LIMIT, live.nodes).values()) == {"10min\n"}

    run, restarted = check_upgrade(live, tmp_path, RELEASE)

    assert restarted == set()
    assert "[not_tuned]" in run.output
    assert set(live.everywhere(LIMIT, live.nodes).values()) == {"0\n"}
    live.everywhere("test -s /var/lib/kafka/data/kraftops-reserve", live.nodes)
