# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Old forms of calls to filters that still exist. Each function wraps today's filter, and leaves today's calls unchanged."""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, Mapping, Sequence
from functools import cache, wraps
from inspect import Parameter, Signature, signature
from typing import Any, Literal

from ansible.utils.display import Display

from ..module_utils._base.untag import untag_value
from ..module_utils._deprecated.model import with_old_keys
from ..module_utils._model.model import from_plain

Filter = Callable[..., Any]
NODE_KEYS = ("name", "node_id", "broker", "controller")


def warn_deprecated(old: str, successor: str) -> str:
    """Show Ansible's deprecation warning, and return its text."""
    text = f"{old} is deprecated. Use {successor}."
    Display().deprecated(text, version="2.0.0", collection_name="kraftops.kafka")
    return text


def _warn(name: str, argument: str, successor: str) -> None:
    warn_deprecated(f"The argument {argument} of kraftops.kafka.{name}", successor)


def _wraps_with(current: Filter, argument: str, annotation: object) -> Callable[[Any], Filter]:
    """Act like functools.wraps, and add the deprecated argument to the signature, from which a release's arguments are recorded."""

    def decorate(call: Any) -> Filter:
        call.__signature__ = _extend_signature(current, argument, annotation)
        return wraps(current)(call)

    return decorate


@cache  # Ansible asks every file for its filters at each lookup
def _extend_signature(current: Filter, argument: str, annotation: object) -> Signature:
    deprecated = Parameter(argument, Parameter.KEYWORD_ONLY, default=None, annotation=annotation)
    known = signature(current)
    return known.replace(parameters=[*known.parameters.values(), deprecated])


def accept_defaults(inventory_check: Filter) -> Filter:
    """Accept `inventory_check(hostvars, defaults)`."""

    @wraps(inventory_check)
    def call(groups: Any, hostvars: Any, *more: Any, **named: Any) -> Any:
        if more and isinstance(more[0], Mapping):
            named["defaults"], more = more[0], more[1:]
        if "defaults" not in named:
            return inventory_check(groups, hostvars, *more, **named)
        _warn("inventory_check", "defaults", "the filter without it, which knows the defaults of all roles")
        checked = inventory_check(groups, hostvars, *more, **{**named, "defaults": untag_value(named["defaults"])})
        return {**checked, "model": checked["model"] and with_old_keys(checked["model"])}

    return call


def accept_answered(lock_hosts: Filter) -> Filter:
    """Accept `lock_hosts(answered, hosts)`, which returns only hosts that answer."""

    def call_old(model: Any, answered: Any, hosts: Any) -> list[str]:
        _warn("lock_hosts", "answered", "lock_hosts(hosts)")
        clusters = from_plain(model).clusters
        heard, run = ({str(host) for host in untag_value(names)} for names in (answered, hosts))
        found: list[str] = []
        for cluster in (clusters[name] for name in sorted(clusters) if run & set(clusters[name].nodes)):
            controllers = [host for host in cluster.controllers if host in heard]
            found += controllers or [host for host in cluster.nodes if host in heard]
        return found

    @_wraps_with(lock_hosts, "answered", list[str])
    def call(model: Any, *more: Any, **named: Any) -> Any:
        return (call_old if len(more) + len(named) == 2 else lock_hosts)(model, *more, **named)

    return call


def accept_wish(log_levels_report: Filter) -> Filter:
    """Accept `log_levels_report(wish=...)`."""

    @_wraps_with(log_levels_report, "wish", dict[str, Any])
    def call(*given: Any, **named: Any) -> Any:
        if "wish" in named:
            _warn("log_levels_report", "wish", "options")
            named["options"] = named.pop("wish")
        return log_levels_report(*given, **named)

    return call


def accept_interim(server_properties: Filter) -> Filter:
    """Accept `server_properties(host, interim)`, whose parts were called `held` and `kept`."""

    @_wraps_with(server_properties, "interim", dict[str, Any])
    def call(model: Any, host: Any, staged: Any = None, **named: Any) -> Any:
        if "interim" in named or (staged and "held" in staged):
            _warn("server_properties", "interim", "staged")
            interim = named.pop("interim", staged)
            staged = interim and {"deferred": interim["held"], "previous": interim["kept"]}
        return server_properties(model, host, staged, **named)

    return call


def accept_foreign(cluster_plans: Filter) -> Filter:
    """Accept `cluster_plans(foreign=...)`, and return `interim` and `dynamic` to such a call."""

    @_wraps_with(cluster_plans, "foreign", Literal["report", "remove"])
    def call(model: Any, hostvars: Any, hosts: Any, **named: Any) -> Any:
        if "foreign" not in named:
            return cluster_plans(model, hostvars, hosts, **named)
        _warn("cluster_plans", "foreign", "unmanaged")
        named["unmanaged"] = named.pop("foreign")
        plans = cluster_plans(model, hostvars, hosts, **named)
        interim = {host: {"held": file["deferred"], "kept": file["previous"]} for host, file in plans["staged"].items()}
        typed = from_plain(model)
        dynamic: dict[str, Any] = {name: {} for name in typed.clusters}
        for name, plan in plans["clusters"].items():
            if operations := [] if plan["refused"] else plan["phases"][0]["operations"]:
                nodes = [{key: getattr(node, key) for key in NODE_KEYS} for node in typed.nodes_of(name)]
                dynamic[name] = {"nodes": nodes, "operations": operations}
        return {**plans, "interim": interim, "dynamic": dynamic}

    return call


def accept_others(preflight: Filter) -> Filter:
    """Accept `preflight(hostvars, others, accept_new_disk)`. Today's second argument lists texts, and its third is a boolean."""

    @_wraps_with(preflight, "others", list[dict[str, Any]])
    def call(model: Any, hostvars: Any, *more: Any, **named: Any) -> Any:
        has_reports = bool(more) and any(isinstance(item, Mapping) for item in more[0] or ())
        has_disks = "accept_new_disk" in named or (len(more) == 2 and _is_disk_list(more[1]))
        if has_reports or (more and has_disks):
            named["others"], more = more[0], more[1:]
        if "others" not in named:
            return preflight(model, hostvars, *more, **named)
        _warn("preflight", "others", "the variable __kafka_other_reports of a node")
        others = {"__kafka_other_reports": {"results": named.pop("others") or []}}
        hosts = [host for host in from_plain(model).services if host in hostvars]
        return preflight(model, {host: ChainMap(others, hostvars[host]) for host in hosts}, *more, **named)

    return call


def _is_disk_list(value: Any) -> bool:
    return ":" in value if isinstance(value, str) else isinstance(value, Sequence)
