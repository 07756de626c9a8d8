"""Today's site.yml on a cluster that the second release has set up, with its certificates and its authority."""

from __future__ import annotations

from tests.lab.releases import check_upgrade, needs_release

RELEASE = "99717142"


@needs_release(RELEASE)
def test_nothing_is_lost_and_only_what_the_plan_names_restarts(live, tmp_path):
    check_upgrade(live, tmp_path, RELEASE)
