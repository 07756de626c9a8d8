"""The canary's row of the overview: what a client gets, against the objective."""

from __future__ import annotations

from dataclasses import replace

from tools.dashboards.panels import CLUSTER, RATE, Query, at_width, graph, low, number, timeline


def _record(name: str) -> str:
    return f"kafka:canary:{name}{{{CLUSTER}}}"


FAILED = f"sum(increase({_record('failures:total')}[$__range])) / sum(increase({_record('probes:total')}[$__range]))"
SLOW = f"avg(avg_over_time({_record('slow:ratio')}[$__range]))"
LEFT = low(0, 0.25)

CANARY = (
    *at_width(
        6,
        replace(
            number(
                "Availability",
                "Share of the canary's probes that succeeded in the selected time range. Normal: above the objective, by "
                "default 99.9 %.",
                f"1 - {FAILED}",
                "percentunit",
            ),
            decimals=3,
        ),
        replace(
            number(
                "Error budget left",
                "The unused part of the failures that the objective allows in the selected time range. Normal: above "
                "0. Otherwise, the panel Failed probes shows the brokers and stages.",
                f"1 - {FAILED} / max({_record('failures_allowed:ratio')})",
                "percentunit",
                LEFT,
            ),
            minimum=None,
        ),
        replace(
            number(
                "Within latency objective",
                "Share of the canary's round trips within the objective, by default 500 ms, in the selected time range. "
                "Normal: above 99 %.",
                f"1 - {SLOW}",
                "percentunit",
            ),
            decimals=2,
        ),
        replace(
            number(
                "Latency budget left",
                "The unused part of the slow round trips that the objective allows in the selected time range. Normal: "
                "above 0. Otherwise, the panel Round trip shows the slow broker.",
                f"1 - {SLOW} / max({_record('slow_allowed:ratio')})",
                "percentunit",
                LEFT,
            ),
            minimum=None,
        ),
    ),
    *at_width(
        8,
        timeline(
            "Probes, by broker",
            "Whether the canary could write through a broker and read the message back. Normal: ok. A broker that leads "
            "none of the canary's partitions is not probed, as during its restart.",
            Query(f"max by (instance) ({_record('state')})", "{{instance}}"),
            {"0": ("ok", "green"), "1": ("not probed", "orange"), "2": ("failed", "red")},
        ),
        graph(
            "Failed probes",
            "The canary's failures, by broker and by the stage that failed. Normal: none, or a few when a broker "
            "crashes. The runbook KafkaCanaryFailing explains each stage.",
            Query(
                f"sum by (instance, stage) (rate({_record('failures:total')}[{RATE}])) * 60 > 0",
                "{{instance}} · {{stage}}",
            ),
            unit="cpm",
        ),
        graph(
            "Round trip",
            "Time to write a message with acks=all and to read it back, by leader. Normal: below the objective. One slow "
            "broker also slows the others, which wait for its replicas.",
            Query(f"max by (instance) ({_record('round_trip:seconds')})", "{{instance}}"),
            Query(f"max({_record('latency_objective:seconds')})", "objective"),
            unit="s",
        ),
    ),
)
