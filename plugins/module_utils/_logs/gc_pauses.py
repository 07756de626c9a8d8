# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Add up the recent pauses in the JVM's gc.log. Runs on hosts.

Unlike the JVM's counters, the log tells about the last minute without a wait, and also while the JVM is too busy to answer.
"""

from __future__ import annotations

import os
import re

from .._results.logs import GcPauses
from .events import parse_time

SECONDS, MOST_BYTES = 60, 8 << 20
FILE = re.compile(r"gc\.log(\.\d+)?")
# The line that ends a pause, as G1, Parallel, Serial, Shenandoah and ZGC write it. Some locales have a decimal comma.
PAUSE = re.compile(
    r"^\[([^\]\n]+)\]\[[\d.,]+s\]\[info *\]\[gc(?:,phases)? *\] GC\(\d+\) (?:[yYO]: )?Pause (.*) (\d+[.,]\d+)ms$",
    re.MULTILINE,
)
HEAP = re.compile(r"->(\d+)M")


def read_pauses(directory: str, now: float, uptime: float) -> GcPauses:
    """Return the pauses of the last minute of a process that has run for `uptime` seconds; raise OSError without a log."""
    since = now - min(SECONDS, uptime)
    rolled = [os.path.join(directory, name) for name in os.listdir(directory) if FILE.fullmatch(name)]
    paths = {os.path.join(directory, "gc.log"), *(path for path in rolled if os.lstat(path).st_mtime >= since)}
    pauses = []
    for path in paths:
        for stamp, description, milliseconds in PAUSE.findall(_read_end(path)):
            end = parse_time(stamp) or 0
            if end > since:
                seconds = float(milliseconds.replace(",", ".")) / 1000
                # A pause that began earlier counts with its part in this minute.
                pauses.append((end, min(seconds, end - since), description))
    pauses.sort()
    heap = HEAP.search(pauses[-1][2]) if pauses else None
    return {
        "seconds": SECONDS,
        "paused": round(sum(length for _end, length, _text in pauses), 3),
        "longest": round(max((length for _end, length, _text in pauses), default=0), 3),
        "count": len(pauses),
        "live_bytes": int(heap.group(1)) << 20 if heap else 0,
    }


def _read_end(path: str) -> str:
    # The directory belongs to Kafka's user, so a link there could lead to any file.
    with open(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOFOLLOW), "rb") as stream:
        stream.seek(max(stream.seek(0, os.SEEK_END) - MOST_BYTES, 0))
        return stream.read(MOST_BYTES).decode("utf-8", "replace")
