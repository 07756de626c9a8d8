# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the canary has a host to run on, and that nothing else declares its topic or its user."""

from __future__ import annotations

from collections.abc import Mapping

from .._base.canary import TOPIC, USER
from .._base.mechanisms import SCRAM
from .._base.problems import Findings
from .._model.model import Model
from .variable_reader import HostReader

VARIABLE = "kafka_canary_enabled"


def check_canary(model: Model, readers: Mapping[str, HostReader], findings: Findings) -> None:
    """Report what would keep the canary from working."""
    clusters = [cluster for cluster in model.clusters.values() if cluster.canary]
    for cluster in clusters:
        if not model.monitoring:
            why = "the canary runs on the first host of the group monitoring, but that group is empty"
            findings.problem((cluster.name, VARIABLE), True, why, "Add a host to that group, or remove the variable")
        if cluster.is_found:
            why = "the canary has no login of its own in a cluster with kafka_security: found"
            findings.problem((cluster.name, VARIABLE), True, why, "Remove the variable")
        elif cluster.security == "tls+scram" and not set(SCRAM) & set(cluster.mechanisms):
            why = "the canary logs in to the main listener with SCRAM, which kafka_sasl_mechanisms does not include"
            findings.problem((cluster.name, VARIABLE), True, why, f"Add {SCRAM[0]} to it, or remove the variable")
        for host in cluster.brokers:
            users, topics = readers[host].given("kafka_users"), readers[host].given("kafka_topics")
            if isinstance(users, Mapping) and USER in users:
                why = f"{USER} is the canary's user, and the collection generates its password"
                findings.problem((host, "kafka_users"), None, why, "Remove that user from kafka_users")
            if isinstance(topics, list) and any(
                isinstance(item, Mapping) and item.get("name") == TOPIC for item in topics
            ):
                why = f"{TOPIC} is the canary's topic, and the collection adjusts its partitions to match the brokers"
                findings.problem((host, "kafka_topics"), None, why, "Remove that topic from kafka_topics")
    for host in (host for host in readers if host not in model.nodes and not clusters):
        if readers[host].has(VARIABLE) and readers[host].get(VARIABLE):
            why = "has an effect only on the hosts of a cluster in the group kafka"
            findings.warning("no_effect", (host, VARIABLE), True, why, "Set it for those hosts")
