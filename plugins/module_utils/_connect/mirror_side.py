# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read many partitions of one side of a mirror with few requests."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from .._admin.groups import EARLIEST
from .._admin.mirror_node import Setting
from .._admin.moves import Name
from .._admin.node import AdminError
from .._admin.topics import LATEST
from .mirror_client import ClusterClient
from .partition_log import KEYS, Bounds, Log


class Side:
    """The source or the target, with the bounds of some of its partitions, and the `errors` of the others."""

    def __init__(self, client: ClusterClient, partitions: Collection[Name]) -> None:
        """Read the bounds."""
        self.client, self.errors, self._configs = client, dict[Name, str](), dict[str, dict[str, Setting]]()
        ends, latest, starts = (
            client.find_by_time(dict.fromkeys(partitions, moment), committed, self.errors)
            for moment, committed in ((LATEST, True), (LATEST, False), (EARLIEST, False))
        )
        # A transaction that ends between two requests is not open.
        if late := [name for name in partitions if ends.get(name) != latest.get(name)]:
            ends |= client.find_by_time(dict.fromkeys(late, LATEST), True, self.errors)
        self.bounds = {
            name: Bounds(starts[name], ends[name], max(ends[name], latest[name]))
            for name in partitions
            if name not in self.errors
        }

    def open_logs(self, offsets: Mapping[Name, int]) -> dict[Name, Log]:
        """Return logs that have their batches at some offsets already. The clusters may be far apart, so round trips count."""
        for topic, configs in self._read_configs({topic for topic, _number in offsets} - self._configs.keys()):
            self._configs[topic] = configs
        logs = {
            name: Log(self.client, name, self.bounds[name], self._configs[name[0]])
            for name in offsets
            if name[0] in self._configs
        }
        wanted = {name: max(offsets[name], log.start) for name, log in logs.items()}
        wanted = {name: offset for name, offset in wanted.items() if offset < logs[name].end}
        for name, batches in self.client.peek(wanted).items():
            logs[name].keep(wanted[name], batches)
        return logs

    def _read_configs(self, topics: set[str]) -> Iterator[tuple[str, dict[str, Setting]]]:
        try:
            yield from self.client.read_configs(topics, KEYS).items()
        except AdminError as error:
            if len(topics) == 1:
                self.errors |= dict.fromkeys(self.client.list_partitions(topics), str(error))
                return
            for topic in topics:
                yield from self._read_configs({topic})
