# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about the monitoring. What keeps alerts about a whole cluster from firing is a problem, and the rest is a risk."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping

from .ask_hosts import CONNECT, KAFKA, METRICS
from .case import Case, Host
from .read_scrapes import JMX, LAG, Scrape
from .rule import PLAYBOOK, Finding, Stage, Subject, make_rule
from .rules_network import list_attempts

PROMETHEUS = "prometheus"
# The programs without which alerts are missing, by their weight.
ESSENTIAL = {PROMETHEUS: 3, "alertmanager": 2, LAG: 1}
LONGER = "prometheus_scrape_timeout and prometheus_scrape_interval"
TOO_SLOW = {
    LAG: f"Set kafka_exporter_implementation: builtin, which reads in the background. If it is set already, raise {LONGER}",
    JMX: f"Check whether the node lacks CPU. If it does not, raise {LONGER}",
}
TOO_LARGE = {
    LAG: "Raise prometheus_sample_limit, or leave out groups or topics with kafka_exporter_group_exclude or kafka_exporter_topic_exclude",
    JMX: "Raise prometheus_sample_limit. The alternative, jmx_exporter_profile: large, needs kraftops.kafka.site and a rolling restart",
}


def is_stopped(host: Host, name: str) -> bool:
    """Return whether a unit is known to exist without a process."""
    unit = host.symptoms.get("units", {}).get(name)
    return bool(unit and unit["exists"] and not unit["pid"])


def show_journal(unit: str) -> str:
    """Return the command that shows a unit's last messages."""
    return f"sudo journalctl -u {shlex.quote(unit)} -n 50"


def list_scrapes(case: Case) -> Iterator[Scrape]:
    """Yield the last scrapes, unless other rules report their program as down or their port as blocked."""
    blocked = {attempt.route.target for attempt in list_attempts(case, METRICS) if attempt.reason}
    for monitor in case.hosts.values():
        for target in monitor.scrapes.get("targets") or []:
            scrape = Scrape(**target)
            host = case.others.get(scrape.instance)
            is_node_down = host and host.asked and scrape.job == JMX and not host.answers
            is_blocked = any(f"//{place}/" in scrape.error for place in blocked)
            if not (is_node_down or is_blocked or (host and is_stopped(host, name_unit(scrape)))):
                yield scrape


def name_unit(scrape: Scrape) -> str:
    """Return the unit that serves the metrics."""
    return f"{LAG}-{scrape.cluster}" if scrape.job == LAG else KAFKA


def name_exporter(scrape: Scrape) -> str:
    """Return the exporter as a finding names it."""
    return f"the {'lag' if scrape.job == LAG else 'JMX'} exporter of {scrape.cluster}"


def is_over_limit(scrape: Scrape) -> bool:
    """Return whether Prometheus has given up or rejected a scrape."""
    return "deadline exceeded" in scrape.error or "sample limit" in scrape.error


def describe_limits(case: Case, scrape: Scrape, verb: str) -> Iterator[Finding]:
    """Yield a finding for each limit that a scrape has failed at, or has come near if it has not failed."""
    share = case.limits.scrape_limit_used
    is_slow, is_large = scrape.seconds > share * scrape.timeout, 0 < share * scrape.sample_limit < scrape.samples
    if scrape.error:
        is_large = "sample limit" in scrape.error
        is_slow = not is_large
    for applies, limit, figures, advice in (
        (is_slow, "their time limit", f"took {scrape.seconds:.1f} s, and the limit is {scrape.timeout:g} s", TOO_SLOW),
        (
            is_large,
            "prometheus_sample_limit",
            f"had {scrape.samples} samples, and the limit is {scrape.sample_limit}",
            TOO_LARGE,
        ),
    ):
        if applies:
            yield Finding(
                [scrape.instance],
                f"scrapes of {name_exporter(scrape)} {verb} {limit}",
                [f"the last one {figures}", *filter(None, [scrape.error])],
                advice[scrape.job],
                f"{PLAYBOOK}monitoring",
                is_minor=scrape.job == JMX or not scrape.error,
            )


def describe_gap(case: Case, labels: Mapping[str, str]) -> str:
    """Return how a series shows that offsets are missing."""
    if "alertname" in labels:
        return f"the alert {labels['alertname']} is firing"
    if "id" not in labels:
        return "its last reading has failed"
    nodes = {(host.node.cluster, str(host.node.node_id)): name for name, host in case.others.items() if host.node}
    name = nodes.get((labels["cluster"], labels["id"]), f"broker {labels['id']}")
    return f"{name} did not answer it"


@make_rule(Stage.MONITORING, "KafkaNodeExporterDown")
def find_service_down(case: Case) -> Iterator[Finding]:
    """Find monitoring programs that do not run."""
    for host in case.hosts.values():
        for name, unit in host.symptoms.get("units", {}).items():
            if name not in (KAFKA, CONNECT) and is_stopped(host, name):
                weight = ESSENTIAL.get(name.partition("-")[0], 0)
                yield Finding(
                    [host.name],
                    f"{name} is not running",
                    [
                        f"{name}.service is {unit['state']}, result {unit['result']}",
                        *(unit["end"]["printed"][-1:] if unit["end"] else []),
                    ],
                    "Start it: without it, alerts, graphs or logs are missing",
                    f"sudo systemctl restart {name}",
                    is_minor=not weight,
                    weight=weight,
                )


@make_rule(Stage.MONITORING, "Watchdog")
def find_prometheus_not_answering(case: Case) -> Iterator[Finding]:
    """Find a Prometheus that has a process, and serves no queries."""
    for host in case.hosts.values():
        error, unit = host.scrapes.get("error"), host.symptoms.get("units", {}).get(PROMETHEUS)
        if error and unit and unit["pid"]:
            advice = "Alerts may be missing. If it has just started, wait until it has loaded its data; otherwise check its memory and disk"
            yield Finding([host.name], "prometheus runs but does not answer", [error], advice, show_journal(PROMETHEUS))


@make_rule(Stage.MONITORING, "KafkaScrapeNearLimit")
def find_scrape_over_limit(case: Case) -> Iterator[Finding]:
    """Find scrapes that fail because they take too long, or have too many samples."""
    for scrape in filter(is_over_limit, list_scrapes(case)):
        yield from describe_limits(case, scrape, "fail at")


@make_rule(Stage.MONITORING, "KafkaExporterDown")
def find_scrape_failing(case: Case) -> Iterator[Finding]:
    """Find scrapes that fail for another reason."""
    for scrape in list_scrapes(case):
        if scrape.error and not is_over_limit(scrape):
            yield Finding(
                [scrape.instance],
                f"scrapes of {name_exporter(scrape)} fail",
                [scrape.error],
                "Look for the cause in its log. Until it is fixed, the alerts that need these metrics cannot fire",
                show_journal(name_unit(scrape)),
                is_minor=scrape.job == JMX,
            )


@make_rule(Stage.MONITORING, "KafkaExporterMissesPartitions")
def find_lag_incomplete(case: Case) -> Iterator[Finding]:
    """Find lag exporters that answer, but without some or all offsets."""
    working = {scrape.cluster: scrape for scrape in list_scrapes(case) if scrape.job == LAG and not scrape.error}
    advice = (
        "Look for the cause in its log. If it times out on a large cluster, set kafka_exporter_implementation: builtin"
    )
    for monitor in case.hosts.values():
        for labels in monitor.scrapes.get("gaps") or []:
            if "cluster" in labels and (scrape := working.get(labels["cluster"])):
                what, hosts = f"{name_exporter(scrape)} is missing offsets", [labels.get("instance", scrape.instance)]
                about = frozenset([Subject("lag exporter", scrape.cluster)])
                yield Finding(hosts, what, [describe_gap(case, labels)], advice, show_journal(name_unit(scrape)), about)


@make_rule(Stage.MONITORING, "KafkaScrapeNearLimit")
def find_scrape_near_limit(case: Case) -> Iterator[Finding]:
    """Find scrapes that will fail if the cluster grows."""
    for scrape in list_scrapes(case):
        if not scrape.error:
            yield from describe_limits(case, scrape, "are close to")
    for monitor in case.hosts.values():
        for labels in monitor.scrapes.get("polls") or []:
            yield Finding(
                [labels.get("instance", monitor.name)],
                f"polls of the lag exporter of {labels.get('cluster')} are close to their time limit, or fail",
                [f"klag-exporter uses more than {case.limits.scrape_limit_used:.0%} of the time for a poll"],
                "Set kafka_exporter_implementation: builtin",
                f"{PLAYBOOK}monitoring",
                is_minor=True,
            )
