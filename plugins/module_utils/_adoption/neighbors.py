# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The variables and the advice for what else a host has: the old installation's files, and a node exporter."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from .._base.addresses import ip_of
from .._base.program_dirs import APART
from .._results.installations import NodeExporter
from .differences import OWN_RULES
from .found_node import FoundNode
from .found_security import list_options
from .java_options import find_java_variables, find_metrics_agent

# LimitNOFILE in kafka.service.j2.
OPEN_FILES = 100_000
TEXTFILE_OPTION = "--collector.textfile.directory=/var/lib/node_exporter/textfile"


def describe_neighbors(node: FoundNode) -> dict[str, str | int]:
    """Return the variables that keep the collection out of the old programs' folder, and let it use an existing node exporter."""
    variables: dict[str, str | int] = {"kafka_program_dir": APART} if node.old_programs else {}
    if exporter := node.node_exporter:
        variables |= {"node_exporter_install": exporter["own"], "node_exporter_port": exporter["port"]}
        if exporter["textfile_dir"]:
            variables["node_exporter_textfile_dir"] = exporter["textfile_dir"]
    return variables


def ask_about_neighbors(node: FoundNode, kept: Mapping[str, str]) -> Iterator[str]:
    """Yield what the operator has to do about them; `kept` are the properties that the inventory has."""
    if node.node_exporter and not node.node_exporter["own"]:
        yield from (f"node exporter: {text}" for text in _ask_about_exporter(node.node_exporter))
    if (find_metrics_agent(node.process["jvm_options"]) or "").endswith(f":{OWN_RULES}"):
        yield f"{OWN_RULES}: kraftops.kafka.site replaces these rules before the first restart. Copy them if you want to keep them."
    if node.process.get("open_files", 0) > OPEN_FILES // 2:
        yield (
            f"open files: Kafka has {node.process['open_files']}, and the collection's unit allows {OPEN_FILES}. "
            "Set a higher LimitNOFILE in a drop-in in /etc/systemd/system/kafka.service.d before the takeover."
        )
    options = find_java_variables(list_options(node))["kafka_java_options"]
    used = [node.metadata_log_dir, *node.process["log_dirs"], node.process["java_home"], *options, *kept.values()]
    if needed := list(dict.fromkeys(filter(node.is_in_home, used))):
        yield f"{node.homes[0]}: do not delete this folder or a link to it, because the node still needs {', '.join(needed)}."
    elif node.homes:
        yield f"{node.homes[0]}: has the old programs, which you can delete after the takeover (docs/adopt.md)."


def _ask_about_exporter(exporter: NodeExporter) -> Iterator[str]:
    yield f"the one on port {exporter['port']} stays. To use the collection's instead, stop it and remove node_exporter_install."
    if not exporter["textfile_dir"]:
        yield f"start it with {TEXTFILE_OPTION}, or the alerts that need the collection's own metrics cannot fire."
    elif exporter["textfile_owner"] not in ("", "root", "kafka"):
        why = f"{exporter['textfile_owner']} can then no longer write there"
        yield f"{exporter['textfile_dir']} will belong to root and the group kafka, and {why}. Check whether a job does."
    address = ip_of(exporter["address"])
    if exporter["address"] == "localhost" or (address and address.is_loopback):
        yield f"it listens only on {exporter['address']}. Let it listen on an address that Prometheus can reach."
    if exporter["has_web_config"]:
        yield "it may require TLS or a login. Check that Prometheus can scrape it."
