"""The tests read some files while another process adds to them. A reader can then see any first part of the last line."""

from __future__ import annotations

import json
from unittest.mock import MagicMock

from tests.lab.answers import read_lines, write_line
from tests.lab.receiver import Receiver


def test_a_line_of_the_journal_counts_once_it_is_whole(tmp_path):
    journal, first, second = tmp_path / "journal", {"problem": "first"}, {"problem": "zweite Störung"}
    write_line(journal, first)
    begin = journal.stat().st_size
    write_line(journal, second)
    whole = journal.read_bytes()
    assert read_lines(journal) == [first, second]
    for end in range(begin, len(whole)):
        journal.write_bytes(whole[:end])
        assert read_lines(journal) == [first]


def test_a_message_of_alertmanager_counts_once_it_is_whole():
    first, second = (
        f"/pager {json.dumps({'alerts': [{'status': 'firing', 'labels': {'alertname': name}, 'annotations': {}}]})}\n"
        for name in ("First", "Second")
    )
    live = MagicMock()  # no real host can be stopped in the middle of a write
    receiver = Receiver(live, "monitor-1")
    for end in range(len(second)):
        live.run.return_value = first + second[:end]
        assert [alert.name for alert in receiver.alerts()] == ["First"]
    live.run.return_value = first + second
    assert [alert.name for alert in receiver.alerts()] == ["First", "Second"]
