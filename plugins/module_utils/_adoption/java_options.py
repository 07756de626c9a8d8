# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn the JVM options of a running Kafka into variables of this collection."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Optional, TypedDict

from .._base.secrets import DIGEST
from .._base.units import BINARY, write_java_size
from .._host.installation import CLASS_PATH, JMX_AGENT

# Those that the collection sets itself, and those that mean what is the default anyway.
OWNED = re.compile(
    r"-server|-Xm[sx].*|-Xlog:gc.*|-Xloggc:.*|-XX:.*(HeapDump|OnOutOfMemoryError|RAMPercentage).*|-XX:MaxInlineLevel=15"
    r"|-D(java\.awt\.headless|kafka\.logs\.dir|log4j2?\.configuration(File)?)=.*"
)
COLLECTOR = re.compile(r"-XX:.*(GC|G1|InitiatingHeapOccupancy).*")
HEAP = re.compile(r"-Xmx(\d+)([kKmMgGtT]?)")


class JavaVariables(TypedDict, total=False):
    """The variables of an inventory that stand for JVM options."""

    kafka_heap: str
    kafka_gc_options: list[str]
    kafka_java_options: list[str]
    jmx_exporter_port: int


def find_java_variables(options: Sequence[str]) -> JavaVariables:
    """Return the variables for these options. One that contains a secret is left out; see find_hidden."""
    own = [option for option in _without_class_path(options) if not OWNED.fullmatch(option)]
    agents = [match for match in map(JMX_AGENT.fullmatch, own) if match]
    rest = [option for option in own if not JMX_AGENT.fullmatch(option) and not DIGEST.search(option)]
    variables: JavaVariables = {}
    if heap := find_heap(options):
        variables["kafka_heap"] = heap
    variables["kafka_gc_options"] = [option for option in rest if COLLECTOR.fullmatch(option)]
    variables["kafka_java_options"] = [option for option in rest if not COLLECTOR.fullmatch(option)]
    if agents:
        variables["jmx_exporter_port"] = int(agents[-1].group(1))
    return variables


def find_metrics_agent(options: Iterable[str]) -> Optional[str]:
    """Return the JMX exporter's option, or None without one."""
    return next((option for option in options if JMX_AGENT.fullmatch(option)), None)


def find_hidden(options: Iterable[str]) -> list[str]:
    """Return the names of the options with values that stay on the host."""
    return [option.partition("=")[0] for option in options if DIGEST.search(option)]


def find_heap(options: Iterable[str]) -> Optional[str]:
    """Return the maximum size of the heap as kafka_heap, or None if no option sets it."""
    matches = [match for match in map(HEAP.fullmatch, options) if match]
    if not matches:
        return None
    number, unit = matches[-1].groups()
    if unit in ("m", "M", "g", "G"):
        return f"{number}{unit.lower()}"
    return write_java_size(int(number) * BINARY[unit.upper()])


def _without_class_path(options: Sequence[str]) -> list[str]:
    before = ["", *options]
    return [option for last, option in zip(before, options) if not {last, option} & {*CLASS_PATH}]
