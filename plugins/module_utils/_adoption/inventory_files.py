# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Arrange the variables of all hosts as the files of an inventory: each variable once, in the widest group that shares it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .._inventory.components import BROKERS, CONTROLLERS, KAFKA

Variables = dict[str, Any]
# Belong to one host, even if there is only one.
OF_A_HOST = ("ansible_host", "kafka_address", "kafka_host_properties", "kafka_node_id", "kafka_rack")


def arrange_files(groups: Mapping[str, list[str]], hosts: Mapping[str, Variables]) -> dict[str, Any]:
    """Return the data of each file of the inventory by its path; `groups` are the three of the nodes."""
    left = {host: dict(variables) for host, variables in hosts.items()}
    # A host in both groups would get the variables of one and of the other.
    apart = not set(groups[CONTROLLERS]) & set(groups[BROKERS])
    files = {}
    for group in (KAFKA, CONTROLLERS, BROKERS) if apart else (KAFKA,):
        shared = _take_shared([left[host] for host in groups[group]])
        if shared:
            files[f"group_vars/{group}.yml"] = shared
    return {"hosts.yml": _list_hosts(groups, left), **files}


def _take_shared(members: list[Variables]) -> Variables:
    """Remove the variables that all members have alike, and return them."""
    first = members[0] if members else {}
    names = [name for name in first if name not in OF_A_HOST and _is_shared(name, members)]
    shared = {name: first[name] for name in names}
    for variables in members:
        for name in names:
            del variables[name]
    return shared


def _is_shared(name: str, members: Iterable[Variables]) -> bool:
    values = [(name in variables, variables.get(name)) for variables in members]
    return all(value == values[0] for value in values)


def _list_hosts(groups: Mapping[str, list[str]], hosts: Mapping[str, Variables]) -> Variables:
    """Return the hosts in their groups. One in both has its variables in the first."""
    seen: set[str] = set()
    children = {}
    for group in (CONTROLLERS, BROKERS):
        children[group] = {"hosts": {host: {} if host in seen else hosts[host] for host in groups[group]}}
        seen |= set(groups[group])
    return {KAFKA: {"children": children}}
