# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The variables with which an operator permits a risky step for one run, and which cluster each value is meant for."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any, NamedTuple

# How a value is written. NAME: hosts or a cluster, so it is never ambiguous. SWITCH: true, or names of clusters. TEXT and LIST: each
# item may begin with `<cluster>:`. CHOICE: a word, for the one cluster of the run. REQUEST: true, for all clusters; it risks nothing.
NAME, SWITCH, TEXT, LIST, CHOICE, REQUEST = "name", "switch", "text", "list", "choice", "request"
# The words that Ansible reads as booleans.
TRUE, FALSE = ("true", "yes", "on", "1", "y", "t"), ("false", "no", "off", "0", "n", "f")


class Confirmation(NamedTuple):
    """A confirmation: how it is written, an example, and what it permits."""

    form: str
    example: str
    permits: str
    unset: Any = ""
    """The value that confirms nothing."""
    is_task: bool = False
    """Whether the confirmed step is the purpose of the run, so that the run must not skip it."""


CONFIRMATIONS = {
    "kafka_accept_new_disk": Confirmation(
        NAME, "broker-3:/data/kafka", "use a directory that is empty, or not the one that was formatted there", []
    ),
    "kafka_acls_remove": Confirmation(SWITCH, "orders", "remove undeclared ACLs of declared users", False),
    "kafka_balance_cancel": Confirmation(SWITCH, "orders", "revert the moves in progress", False, is_task=True),
    "kafka_balance_execute": Confirmation(SWITCH, "orders", "move replicas as planned", False, is_task=True),
    "kafka_break_lock": Confirmation(SWITCH, "orders", "take the lock from another run", False),
    "kafka_change_roles": Confirmation(NAME, "node-1", "turn combined nodes into broker-only nodes", []),
    "kafka_confirm_data_loss": Confirmation(
        LIST, "orders:log.retention.ms", "lose messages through a property change, in a topic, or on a host's disk", []
    ),
    "kafka_confirm_gaps": Confirmation(
        LIST,
        "standby:orders/0/deleted-100-499",
        "accept a finding in a mirror's copy, and let groups skip those messages",
        [],
    ),
    "kafka_confirm_load_test": Confirmation(SWITCH, "orders", "run a load test on a cluster with traffic", False),
    "kafka_confirm_mirror": Confirmation(
        LIST, "standby:old", "accept that a mirror's target differs from its source, or lacks some of its messages", []
    ),
    "kafka_confirm_mirror_restart": Confirmation(LIST, "standby:old", "start a mirror again after its switch-over", []),
    "kafka_confirm_old_clients": Confirmation(NAME, "orders", "upgrade even though old clients can no longer connect"),
    "kafka_confirm_repeats": Confirmation(
        LIST, "standby:billing", "let a consumer group read messages again after a switch-over", []
    ),
    "kafka_confirm_security": Confirmation(
        NAME, "orders", "turn security off, or cut off clients that have no TLS or no ACL"
    ),
    "kafka_confirm_source_lost": Confirmation(
        LIST, "standby:old", "switch over without the messages that a mirror has not copied", []
    ),
    "kafka_copy_again": Confirmation(
        LIST, "standby:orders", "let a mirror copy a topic again from its start", [], is_task=True
    ),
    "kafka_finalize": Confirmation(TEXT, "orders:4.4", "finalize the features of a release", is_task=True),
    "kafka_foreign_overrides": Confirmation(
        CHOICE, "remove", "delete dynamic properties that were set outside the inventory", "report"
    ),
    "kafka_recover_from": Confirmation(NAME, "broker-1", "restore the quorum from a host's metadata log", is_task=True),
    "kafka_recover_without": Confirmation(
        NAME, "broker-3", "give up a broker's copies, and elect the best remaining copies", [], is_task=True
    ),
    "kafka_remove": Confirmation(NAME, "broker-4", "remove nodes from their cluster", [], is_task=True),
    "kafka_replace": Confirmation(NAME, "broker-3", "start a node with new disks", is_task=True),
    "kafka_restart_all": Confirmation(REQUEST, "true", "restart nodes that have no pending change", False),
    "kafka_switch_over_cancel": Confirmation(
        SWITCH, "standby", "give up an unfinished switch-over, or lift the denial of a deleted mirror", False
    ),
    "kafka_topics_allow_delete": Confirmation(LIST, "orders:old-orders", "delete topics that are declared absent", []),
    "kafka_uninstall": Confirmation(NAME, "orders", "uninstall a cluster", is_task=True),
    "kafka_uninstall_data": Confirmation(NAME, "orders", "delete the data of that cluster too"),
}


def split_items(value: Any) -> list[str]:
    """Return the items of a list, or of text with commas."""
    parts = value if isinstance(value, (list, tuple)) else str("" if value is None else value).split(",")
    return [item for part in parts if (item := str(part).strip())]


def list_given(name: str, value: Any) -> list[str]:
    """Return the items that a value confirms. The default value confirms none."""
    known, items = CONFIRMATIONS[name], split_items(value)
    if known.form in (NAME, TEXT, CHOICE) or len(items) != 1:
        return [item for item in items if item != known.unset]
    word = items[0].lower()
    return [] if word in FALSE else ["true"] if word in TRUE else items


def select_confirmed(name: str, value: Any, cluster: str = "") -> Any:
    """Return what a value confirms for one cluster. Without `cluster`, a switch is on if set for any, and items keep their prefix."""
    known, items = CONFIRMATIONS[name], list_given(name, value)
    if known.form in (SWITCH, REQUEST):
        return any(item in ("true", cluster or item) for item in items)
    if cluster and known.form in (TEXT, LIST):
        scoped = (item.rpartition(":") for item in items)
        items = [rest for named, _colon, rest in scoped if named in ("", cluster)]
    return items if isinstance(known.unset, list) else ",".join(items) or known.unset


def find_left_out(name: str, value: Any, clusters: Collection[str], chosen: Collection[str]) -> list[str]:
    """Return the confirmed items that a run would skip because it includes only the `chosen` clusters."""
    items = list_given(name, value) if CONFIRMATIONS[name].is_task else []
    left_out = set(clusters) - set(chosen)
    return [item for item in items if not chosen or item.partition(":")[0] in left_out]


def check_confirmed(
    name: str, value: Any, clusters: Collection[str], chosen: Collection[str], hosts: Collection[str]
) -> Iterator[str]:
    """Yield why it is unclear which cluster a value is for. `chosen` are the `clusters` of the inventory that the run changes."""
    form = CONFIRMATIONS[name].form
    for item in list_given(name, value) if form not in (NAME, REQUEST) else ():
        named = ("" if item == "true" else item) if form == SWITCH else item.rpartition(":")[0]
        if named and named not in clusters:
            yield f"{name} = {item}: no cluster is named {named}. Use one of {', '.join(clusters)}."
        elif not named and len(chosen) > 1 and item not in hosts:
            example = "<cluster>" if form == SWITCH else f"<cluster>:{item}"
            other = "" if form == CHOICE else f", or use -e {name}={example}"
            yield (
                f"{name} = {item}: does not name a cluster, but this run includes {len(chosen)} clusters: {', '.join(chosen)}. "
                f"Choose one with --limit{other}."
            )
