# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell a slow server from a silent one. Kafka and exporters send nothing until a whole answer is ready, but still answer cheap requests."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread

from .waiting import Wait

# How many pauses between two pings fit into the silence that ends a wait.
PINGS = 8
# For how long a node or an exporter may give no sign of life to those who examine it.
SILENT_SECONDS = 8


@contextmanager
def watch_server(ping: Callable[[], bool], silence: float) -> Iterator[Wait]:
    """Yield a wait that notes progress whenever `ping` succeeds. A block that ends quickly causes no ping."""
    wait, done = Wait(stall=silence, pause=0), Event()

    def repeat() -> None:
        while not done.wait(silence / PINGS):
            if ping():
                wait.note_progress()

    Thread(target=repeat, daemon=True).start()
    try:
        yield wait
    finally:
        done.set()
