"""Which backups are kept, and what they are called."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.backups import find_expired, name_backup

OLD, NEW = "20261223T000000Z-manual", "20261224T103000Z-upgrade"


@pytest.mark.parametrize(
    ("reason", "name"), [("upgrade", "upgrade"), ("To 4.4 / again", "to-4-4-again"), ("", "manual"), ("../x", "x")]
)
def test_the_name_has_the_time_and_the_reason(reason: str, name: str) -> None:
    assert name_backup("20261224T103000Z", reason) == f"20261224T103000Z-{name}"


def test_only_the_oldest_backups_expire() -> None:
    older = "20200101T000000Z-before-the-move"
    assert find_expired([NEW, "notes", "20200101", "20261201T000000Z-manual", older], 1)[0] == older
    assert find_expired([NEW, OLD], 2) == []
    assert find_expired([], 0) == []


def test_automatic_backups_push_out_neither_others_nor_their_first():
    upgrades = [f"20261224T1{hour}0000Z-upgrade" for hour in range(8)]
    last_year = "20251224T100000Z-upgrade"
    names = ["20261223T100000Z-before-4-4", "20261222T100000Z-remove", last_year, *upgrades]
    assert find_expired(names, 5) == [last_year, *upgrades[1:3]]
