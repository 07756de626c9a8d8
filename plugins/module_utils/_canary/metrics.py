# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The canary's metrics. node_exporter's target has labels of its own host, so these name the cluster and the broker differently."""

from __future__ import annotations

from collections import Counter

from .._files.textfile import Gauge
from .result import COMMIT, COORDINATOR_NAME, FAILED, NO_COORDINATOR, NOT_PROBED, OK, STAGES, Round


class Tally:
    """Counts the probes of all rounds since the start."""

    def __init__(self) -> None:
        """Start at zero."""
        self._counts: Counter[tuple[str, str]] = Counter()

    def add_round(self, found: Round) -> list[Gauge]:
        """Count a round, and return all metrics."""
        self._counts.update((probe.broker, probe.stage) for probe in found.probes if probe.state != NOT_PROBED)
        probes = Gauge("kafka_canary_probes_total", "Probes through a broker.", kind="counter")
        failures = Gauge("kafka_canary_failures_total", "Probes that failed, by stage.", kind="counter")
        probed = Gauge("kafka_canary_probed", "Whether the latest round probed the broker.")
        failed = Gauge("kafka_canary_failed", "The stage at which the latest probe failed; absent otherwise.")
        seconds = Gauge("kafka_canary_round_trip_seconds", "Time to write the latest message and to read it back.")
        ended = Gauge("kafka_canary_last_round_timestamp_seconds", "When the latest round ended.")
        cluster = {"kafka_cluster": found.cluster}
        ended.add(int(found.time), **cluster)
        # Counters exist from the start, at zero, because Prometheus does not count the first value of a series as an increase.
        for broker in sorted(
            {COORDINATOR_NAME, *(probe.broker for probe in found.probes), *(key[0] for key in self._counts)}
        ):
            probes.add(sum(self._counts[broker, stage] for stage in ("", *STAGES)), **cluster, broker=broker)
            for stage in (COMMIT,) if broker == COORDINATOR_NAME else STAGES:
                failures.add(self._counts[broker, stage], **cluster, broker=broker, stage=stage)
        for probe in found.probes:
            if probe.node_id != NO_COORDINATOR:
                probed.add(int(probe.state != NOT_PROBED), **cluster, broker=probe.broker)
            if probe.state == FAILED:
                failed.add(1, **cluster, broker=probe.broker, stage=probe.stage)
            if probe.state == OK:
                seconds.add(round(probe.seconds, 6), **cluster, broker=probe.broker)
        return [probes, failures, probed, failed, seconds, ended]
