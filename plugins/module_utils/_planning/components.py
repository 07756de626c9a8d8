# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What differs on a host besides Kafka's configuration: packages, users, programs, files and services, by component."""

from __future__ import annotations

from collections.abc import Mapping

from .._base.text import count_things, shorten_changes, shorten_names
from .._model.results import HostResults, RunResults
from .facts import JVM_OPTIONS, UNIT
from .node_input import ClusterState, NodeState

KAFKA = "kafka"
# The plan has lines of its own for these.
PLANNED = ("/etc/kafka/server.properties", JVM_OPTIONS, UNIT)
SHOWN = 6
ALWAYS_SHOWN = ("remove ", "format ")
# How _steps/compare.py begins the line of a file.
FILE_LINES = ("write /", "change /", "remove /")

Lines = dict[str, dict[str, list[str]]]


def find_components(state: ClusterState, results: RunResults) -> Lines:
    """Return by host and component what would be changed. Kafka may have no lines of its own, because the plan has them."""
    by_host = {}
    for node in state.nodes:
        lines = compare_components(results[node.host])
        needs = find_service_needs(node, results[node.host])
        if KAFKA in lines or needs or node.need_daemon_reload or not node.running:
            own = [line for line in lines.get(KAFKA, []) if not _is_planned(line, node)]
            lines[KAFKA] = own + needs
        if lines and not node.left_alone:
            by_host[node.host] = lines
    return by_host


def _is_planned(line: str, node: NodeState) -> bool:
    heading = line.partition("\n")[0]
    # The unit of a running node is written at once only if that needs no restart, and then the plan has no line for it.
    if node.running and heading == f"change {UNIT}":
        return False
    return any(path in heading for path in PLANNED)


def find_service_needs(node: NodeState, results: HostResults) -> list[str]:
    """Return what Kafka's service needs besides a start, which the plan has."""
    needs = [] if results.loaded["state"]["unit"]["state"] == "enabled" else ["enable kafka.service"]
    return [*needs, "wait until the node is healthy"] if node.running and not node.healthy else needs


def compare_components(results: HostResults) -> dict[str, list[str]]:
    """Return the lines of each component that differs."""
    compared = results.compared.get("components", {}).items()
    return {name: component["lines"] for name, component in compared if component["changed"]}


def format_components(components: Mapping[str, Mapping[str, list[str]]]) -> list[str]:
    """Return the differences for people, with one file on a line; hosts with the same ones share them."""
    hosts: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for host, host_components in components.items():
        for name, lines in (_summarize_new(host_components) or host_components).items():
            if lines:
                hosts.setdefault((name, tuple(lines)), []).append(host)
    text = []
    for (name, shared_lines), names in hosts.items():
        text += _format_component(names, name, shared_lines)
    return text


def describe_worker(host: str, results: HostResults) -> list[str]:
    """Return what differs on the host of a Connect worker, and why the worker is started or restarted."""
    compared, state = results.connect_compared["components"], results.connect_state
    lines = format_components({host: {name: item["lines"] for name, item in compared.items() if item["changed"]}})
    if state["need"]:
        lines.append(f"{host}: {'start' if state['need'] == 'start' else 'restart'} the worker: {state['why']}")
    for file in compared["kafka_connect"]["steps"].get("config_files", {}).get("held", []):
        lines += [f"  {line}" for line in file["lines"]]
    return lines


def _summarize_new(components: Mapping[str, list[str]]) -> dict[str, list[str]]:
    """Return one line for a host that lacks the users of several components, with what is formatted; nothing for other hosts."""
    new_components, formats = 0, []
    for lines in components.values():
        if any(line.startswith("create ") for line in lines):
            new_components += 1
        formats += [line for line in lines if line.startswith("format ")]
    if new_components < 2:
        return {}
    return {"new": [f"set up {', '.join(components)}", *formats]}


def _format_component(hosts: list[str], name: str, lines: tuple[str, ...]) -> list[str]:
    files = [line for line in lines if line.startswith(FILE_LINES)]
    actions = [line for line in lines if line not in files]
    shown = [line for index, line in enumerate(actions) if index < SHOWN or line.startswith(ALWAYS_SHOWN)]
    others = shorten_changes([*shown, *(line for line in actions if line not in shown)], len(shown))
    head = f"{shorten_names(hosts)}: {name}: {others or count_things(len(files), 'file')}"
    text = [head]
    for line in files:
        text += [f"  {part}" for part in line.splitlines()]
    return text
