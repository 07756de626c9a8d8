# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stop and resume a mirror's connectors. Marks in their configs record how far a switch-over has come."""

from __future__ import annotations

import time

from .._base.waiting import Wait
from .._connect import layout
from .._connect.rest import STOPPED, Rest, RestError, locate_connector

COPYING, HALTED, DONE = "copying", "halted", "done"
SYNCS = "sync.group.offsets.enabled"
# A connector whose source is dead first waits out its own requests.
STOP_SECONDS = 240


class MirrorConnectors:
    """The two connectors of a mirror. Methods raise RestError, and can be repeated after any interruption."""

    def __init__(self, rest: Rest, mirror: str) -> None:
        """Read the configs."""
        self._rest, self._paths = rest, [locate_connector(name) for name in layout.name_mirror_connectors(mirror)]
        self.configs: list[dict[str, str]] = [rest.call("GET", f"{path}/config") for path in self._paths]

    @property
    def phase(self) -> str:
        """How far the switch-over had come when the configs were last read or written."""
        if layout.COMMITTED in self.configs[0]:
            return DONE
        return HALTED if any(layout.SWITCHED_OVER in config for config in self.configs) else COPYING

    @property
    def stopped_at(self) -> str:
        """When the switch-over stopped them."""
        return self.configs[0][layout.SWITCHED_OVER]

    def has_failed(self) -> bool:
        """Return whether a task that copies messages has failed."""
        live = self._rest.read_connectors().get(self.configs[0]["name"])
        return bool(live and live.has_failed)

    def stop(self) -> None:
        """Stop and mark both, in this order because a new config would restart running tasks."""
        for path in self._paths:
            self._rest.call("PUT", f"{path}/stop")
        for index in (0, 1):
            self._mark(index, layout.SWITCHED_OVER)
        if not Wait(STOP_SECONDS).poll(self._have_stopped):
            raise RestError(f"the connectors have not stopped within {STOP_SECONDS} s")

    def finish(self) -> None:
        """Record that no run may move the offsets again. Nor may MirrorMaker, if somebody resumes it by hand."""
        self._rest.call("PUT", f"{self._paths[1]}/config", {**self.configs[1], SYNCS: "false"})
        self._mark(0, layout.COMMITTED)

    def resume(self) -> None:
        """Undo `stop`."""
        for path, config in zip(self._paths, self.configs):
            self._rest.call("PUT", f"{path}/resume")
            if config.pop(layout.SWITCHED_OVER, None):
                self._rest.call("PUT", f"{path}/config", {**config, SYNCS: "true"})

    def _mark(self, index: int, key: str) -> None:
        if key not in self.configs[index]:
            self.configs[index][key] = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime())
            self._rest.call("PUT", f"{self._paths[index]}/config", self.configs[index])

    def _have_stopped(self) -> bool:
        live = self._rest.read_connectors()
        found = [live.get(config["name"]) for config in self.configs]
        return all(connector and connector.status.state == STOPPED and not connector.tasks for connector in found)
