# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read from a node's JMX exporter its requests, whom its quotas delay, and the state of its log cleaner. Runs on hosts; changes nothing."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from typing import Optional
from urllib.parse import unquote

from .._admin.access import AccessNode, AclEntry
from .._admin.node import LIBRARY, AdminError
from .._base.endpoint import Endpoint
from .._base.heartbeat import SILENT_SECONDS
from .._results.doctor import (
    DelayedClient,
    NodeMetrics,
    NodeQuestions,
)
from .._usage.requests import describe_requests
from .._usage.series import ScrapePair, find_agent, list_series, scrape_agent, unescape_label
from .._usage.stalls import watch_stalls
from .read_connection import LONGEST_SECONDS

ACL_MS, MOST_CLIENTS = 2000, 50
DELAY, CONNECTIONS = "kafka_server_quota_throttle_time_ms", "kafka_server_quota_throttled_connections"
DEAD, UNCLEANABLE = "kafka_log_logcleaner_deadthreadcount", "kafka_log_logcleanermanager_uncleanable_partitions_count"


def describe_metrics(text: str) -> NodeMetrics:
    """Return the figures in a scrape. `held` is empty and `dead_cleaners` is None if the exporter's rules lack them."""
    delayed: list[DelayedClient] = []
    for labels, value in sorted(list_series(text, DELAY), key=lambda series: -series[1])[:MOST_CLIENTS]:
        user, client = unquote(labels.get("user", "")), labels.get("client_id", "")
        if client.startswith('"'):
            client = unescape_label(client[1:-1])
        delayed.append({"quota": labels.get("quota", ""), "user": user, "client": client, "ms": value, "rights": []})
    return {
        "delayed": delayed,
        "held": {labels.get("quota", ""): int(value) for labels, value in list_series(text, CONNECTIONS)},
        "dead_cleaners": next((int(value) for _labels, value in list_series(text, DEAD)), None),
        "uncleanable": {labels.get("log_dir", ""): int(value) for labels, value in list_series(text, UNCLEANABLE)},
    }


def select_group_rights(acls: Iterable[AclEntry], user: str) -> list[tuple[str, str]]:
    """Return pattern type and name of the groups that a user may join."""
    own = (acl for acl in acls if (acl.principal, acl.resource, acl.permission) == (f"User:{user}", "group", "allow"))
    return sorted({(acl.pattern, acl.name) for acl in own if acl.operation in ("read", "all")})


def _read_acls(broker: str) -> set[AclEntry]:
    try:
        with AccessNode(Endpoint.parse(broker), LIBRARY, ACL_MS) as wire:
            return wire.acls()
    except AdminError:
        # Without an authorizer, there are no ACLs. The delay is reported all the same.
        return set()


def read_metrics(
    node: NodeQuestions,
    longest: int = LONGEST_SECONDS,
    watch: float = 0,
    keep_pair: Optional[Callable[[ScrapePair], None]] = None,
) -> NodeMetrics:
    """Return the figures of this host's node. Each delayed client has the `rights` of its user, which lead to its groups."""
    addresses = dict.fromkeys(("127.0.0.1", "::1", node["address"]))
    agent_url = find_agent(node["jmx_port"], addresses)
    started = time.monotonic()
    before = scrape_agent(node["jmx_port"], addresses, longest)
    took = time.monotonic() - started
    metrics = describe_metrics(before)
    # A later reading that runs out of time would take the figures of the first scrape with it.
    spare = longest - watch - took
    can_scrape_again = spare > 2 * took
    if watch and (can_scrape_again or spare > SILENT_SECONDS):
        metrics["stalled"] = watch_stalls(agent_url, watch)
    if watch and not can_scrape_again:
        metrics["unwatched"] = "there was no time for a second scrape; raise kafka_doctor_timeout"
    elif watch:
        seconds = time.monotonic() - started
        try:
            pair = ScrapePair(before, scrape_agent(node["jmx_port"], addresses, longest), seconds)
        except OSError as error:
            metrics["unwatched"] = str(error)
        else:
            metrics["requests"] = describe_requests(pair)
            if keep_pair:
                keep_pair(pair)
    may_consume = any(item["user"] and item["quota"] in ("Fetch", "Request") for item in metrics["delayed"])
    acls = _read_acls(node["broker"]) if may_consume and node["broker"] else set()
    for client in metrics["delayed"]:
        client["rights"] = select_group_rights(acls, client["user"])
    return metrics
