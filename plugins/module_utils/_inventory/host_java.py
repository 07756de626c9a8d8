# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse the variables that configure the JVM of Kafka."""

from __future__ import annotations

import re
from typing import Any

from .._base import values

# JVM options that the collection sets itself: why they are rejected, and what to do.
_OWNED_OPTIONS = tuple(
    (re.compile(pattern), why, fix)
    for pattern, why, fix in (
        (
            r"-Xm[sx]|-XX:(Initial|Max|Min)(HeapSize|RAM(Percentage|Fraction)?)=",
            "the collection sets the heap size",
            "Set kafka_heap instead",
        ),
        (
            r"-Dlog4j2?\.configuration",
            "a log4j file of your own is not supported, because log levels, size limits and alerts depend on the collection's",
            "Remove it. Set kafka_log_json: true for JSON (Kafka 4), kafka_log_levels for levels, kafka_log_file_size for sizes, "
            "or log_shipper_enabled to send the logs to a search server (docs/logs.md)",
        ),
        (
            r"-Dkafka\.logs\.dir=",
            "the collection sets the directory of Kafka's own logs",
            "Set kafka_app_log_dir instead",
        ),
        (
            r"-cp$|-classpath$|--class-path",
            "has no effect: the collection overrides the class path",
            "Remove it, and list your jars in kafka_plugins",
        ),
    )
)
# Detects a value that was copied from KAFKA_OPTS, which holds all options in one string.
_NEXT_OPTION = re.compile(r"\s-(D|X|-|javaagent:)")
_COLLECTOR = re.compile(r"-XX:\+Use\w+GC")
_SWITCH = re.compile(r"-XX:(?P<sign>[+-])(?P<name>Use(G1|Z|Serial|Parallel|Shenandoah|Epsilon|ConcMarkSweep)GC)")
# Options whose value is the next word (java --help).
_TAKES_A_VALUE = re.compile(r"--[a-z-]+|-cp|-classpath|-p|-m")


def parse_options(value: Any) -> list[str]:
    """Return JVM options, one per element; reject those that have their own variable."""
    options = values.parse_elements(value, values.parse_text, "options", '["-Dname=value"]')
    bad = [(option, _not_an_option(option, before)) for option, before in zip(options, ["", *options])]
    wrong = [(option, why) for option, why in bad if why is not None]
    if wrong:
        raise values.BadElementsError(wrong)
    return options


def _not_an_option(option: str, before: str) -> values.BadValueError | None:
    for pattern, why, fix in _OWNED_OPTIONS:
        if pattern.match(option):
            return values.BadValueError(why, fix)
    if _NEXT_OPTION.search(option):
        return values.BadValueError("several options in one element", "Use a separate element for each")
    if option.startswith("-") or _TAKES_A_VALUE.fullmatch(before):
        return None
    return values.BadValueError("not an option: Java would treat it as the class to run", "Start it with a hyphen")


def parse_gc_options(value: Any) -> list[str]:
    """Return the options of one garbage collector."""
    options = parse_options(value)
    # The last option about a collector counts.
    switches = {match["name"]: match["sign"] for match in map(_SWITCH.fullmatch, options) if match}
    chosen = [f"-XX:+{name}" for name, sign in switches.items() if sign == "+"]
    if len(chosen) > 1:
        why = f"{' and '.join(chosen)} select different garbage collectors: Java would not start"
        raise values.BadValueError(why, "Keep one of them")
    return options


def parse_options_without_collector(value: Any) -> list[str]:
    """Return JVM options that are used together with kafka_gc_options."""
    options = parse_options(value)
    wrong = [option for option in options if _COLLECTOR.fullmatch(option)]
    if wrong:
        why = values.BadValueError("a second garbage collector: Java would not start", "Set kafka_gc_options instead")
        raise values.BadElementsError([(option, why) for option in wrong])
    return options


def parse_worker_options(value: Any) -> list[str]:
    """Return the JVM options of a Connect worker, for which the advice about a node's variables would be wrong."""
    options: list[str] = values.parse_elements(value, values.parse_text, "options", '["-Dname=value"]')
    owned = [_COLLECTOR, *(pattern for pattern, _why, _fix in _OWNED_OPTIONS)]
    if wrong := [option for option in options if any(pattern.match(option) for pattern in owned)]:
        why = "the collection sets a worker's heap, garbage collector, logging and class path"
        fix = "Remove it, and see kafka_connect_heap, kafka_connect_log_levels and kafka_connect_plugins"
        raise values.BadElementsError([(option, values.BadValueError(why, fix)) for option in wrong])
    return parse_options(options)


def parse_agent(value: Any) -> str:
    """Return a JMX agent option for the JVM; an empty string selects the collection's own agent."""
    agent = values.parse_text(value)
    if agent and not agent.startswith("-javaagent:"):
        raise values.BadValueError(
            "not an option: Java would treat it as the class to run", "Use -javaagent:/path/agent.jar=options"
        )
    return agent


def parse_home(value: Any) -> str:
    """Return the directory of a Java installation; an empty string selects the system's Java."""
    given = str(value).strip().rstrip("/")
    if given in ("", "/usr"):
        return given
    home = given.removesuffix("/java").removesuffix("/bin")
    if home != given:
        raise values.BadValueError("a path inside a Java installation", f"Use {home or '/usr'}")
    try:
        return values.parse_service_directory(value)
    except values.BadValueError as bad:
        fix = "Use the directory of a Java installation, such as /usr/lib/jvm/java-21-openjdk-amd64"
        raise values.BadValueError(bad.why, fix) from bad
