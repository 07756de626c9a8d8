# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read from a node's JMX exporter whom its quotas delay, and the state of its log cleaner. Runs on hosts; changes nothing."""

from __future__ import annotations

import re
import socket
from collections.abc import Iterable, Iterator
from urllib.parse import unquote

from .._admin.access import AccessNode, AclEntry
from .._admin.node import LIBRARY, AdminError
from .._base.endpoint import Endpoint
from .._base.local_http import get_slow_answer
from .._results.doctor import (
    DelayedClient,
    NodeMetrics,
    NodeQuestions,
)
from .broker import LONGEST_SECONDS, SILENT_SECONDS

CONNECT_SECONDS, ACL_MS, MOST_CLIENTS = 1, 2000, 50
DELAY, CONNECTIONS = "kafka_server_quota_throttle_time_ms", "kafka_server_quota_throttled_connections"
DEAD, UNCLEANABLE = "kafka_log_logcleaner_deadthreadcount", "kafka_log_logcleanermanager_uncleanable_partitions_count"
LABEL = re.compile(r'(\w+)="((?:[^"\\]|\\.)*)"')


def scrape_agent(port: int, addresses: Iterable[str], longest: int) -> str:
    """Return the metrics from the first of this host's addresses that the agent is bound to. It has no TLS, also behind its proxy."""
    for address in addresses:
        try:
            socket.create_connection((address, port), CONNECT_SECONDS).close()
        except OSError:
            continue
        answer = get_slow_answer(f"http://{Endpoint(address, port)}/metrics", SILENT_SECONDS, longest)
        if answer is None:
            raise OSError(f"the JMX exporter on port {port} did not answer")
        if answer.status != 200:
            raise OSError(f"the JMX exporter on port {port} answered with status {answer.status}")
        return answer.text
    raise OSError(f"no JMX exporter listens on port {port}")


def list_series(text: str, name: str) -> Iterator[tuple[dict[str, str], float]]:
    """Yield labels and value of each series with a name."""
    for match in re.finditer(rf"^{name}(?:\{{(.*)\}})? (\S+)$", text, re.MULTILINE):
        yield {key: _unescape(value) for key, value in LABEL.findall(match.group(1) or "")}, float(match.group(2))


def _unescape(text: str) -> str:
    """Undo the escapes of Prometheus' text format, or the same ones of a quoted JMX name."""
    return re.sub(r"\\(.)", lambda match: "\n" if match.group(1) == "n" else match.group(1), text)


def describe_metrics(text: str) -> NodeMetrics:
    """Return the figures in a scrape. `held` is empty and `dead_cleaners` is None if the exporter's rules lack them."""
    delayed: list[DelayedClient] = []
    for labels, value in sorted(list_series(text, DELAY), key=lambda series: -series[1])[:MOST_CLIENTS]:
        user, client = unquote(labels.get("user", "")), labels.get("client_id", "")
        if client.startswith('"'):
            client = _unescape(client[1:-1])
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


def read_metrics(node: NodeQuestions, longest: int = LONGEST_SECONDS) -> NodeMetrics:
    """Return the figures of this host's node. Each delayed client has the `rights` of its user, which lead to its groups."""
    addresses = dict.fromkeys(("127.0.0.1", "::1", node["address"]))
    metrics = describe_metrics(scrape_agent(node["jmx_port"], addresses, longest))
    may_consume = any(item["user"] and item["quota"] in ("Fetch", "Request") for item in metrics["delayed"])
    acls = _read_acls(node["broker"]) if may_consume and node["broker"] else set()
    for client in metrics["delayed"]:
        client["rights"] = select_group_rights(acls, client["user"])
    return metrics
