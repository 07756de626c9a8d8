# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What one round of the canary found, and the file with the latest one."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Optional

from .._base.canary import RUN_FOLDER
from .._files.atomic import replace_file
from .._files.compare import read_text

# In the order in which a client goes through them.
CONNECT, TLS, LOGIN, METADATA, PRODUCE, FETCH, COMMIT = STAGES = (
    "connect",
    "tls",
    "login",
    "metadata",
    "produce",
    "fetch",
    "commit",
)
OK, FAILED, NOT_PROBED = "ok", "failed", "not probed"
# Stands in for a broker if none keeps the offsets of the canary's group.
NO_COORDINATOR, COORDINATOR_NAME = -1, "group coordinator"
RESULT_FILE = f"{RUN_FOLDER}/result.json"


@dataclass(frozen=True)
class Probe:
    """The outcome for one broker. Only a failed one has a `stage` and an `error`; `seconds` are for writing and reading back."""

    node_id: int
    broker: str
    state: str
    address: str = ""
    stage: str = ""
    error: str = ""
    seconds: float = 0.0

    def __str__(self) -> str:
        """Describe it, for example `broker-2: failed at connect (broker-2:9094): timed out`."""
        if self.state == FAILED:
            where = f" ({self.address})" if self.address else ""
            return f"{self.broker}: failed at {self.stage}{where}: {self.error}"
        if self.state == NOT_PROBED:
            return f"{self.broker}: not probed, because it leads no partition of the canary's topic"
        return f"{self.broker}: ok"


@dataclass(frozen=True)
class Round:
    """A probe of each broker, by id; `time` is when it ended, in seconds since 1970."""

    cluster: str
    time: float
    probes: list[Probe]

    @property
    def failures(self) -> list[Probe]:
        """The probes that failed."""
        return [probe for probe in self.probes if probe.state == FAILED]


def write_round(found: Round) -> None:
    """Store a round as the latest one of its cluster."""
    replace_file(RESULT_FILE.format(found.cluster), json.dumps(asdict(found), indent=2) + "\n", durable=False)


def read_round(cluster: str) -> Optional[Round]:
    """Return the latest round on this host; None if the canary of the cluster does not run, or is in its first round."""
    text = read_text(RESULT_FILE.format(cluster))
    if text is None:
        return None
    found = json.loads(text)
    return Round(found["cluster"], found["time"], [Probe(**probe) for probe in found["probes"]])
