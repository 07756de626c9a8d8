# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find the logins and rights that have left the inventory, and that a broker accepts until it restarts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .._base.mechanisms import PLAIN
from .._base.problems import list_hosts
from .._base.secrets import DIGEST, digest_secret, reference_of
from .._config import jaas, oauth
from .._config.found import JAAS_FILE, SECRETS_FILE, SUPER_USERS
from .._config.listener import BOUND, ENABLED
from .._config.properties import complete_properties
from .._model.model import Model
from .._model.results import HostResults, RunResults

PLAIN_PASSWORDS = f".{PLAIN.lower()}.{jaas.PROPERTY}"
# The endings of the properties that decide which tokens and certificates a listener accepts, and under which name.
CONDITIONS = (
    oauth.ISSUER,
    oauth.AUDIENCE,
    oauth.KEYS_URL,
    "sasl.oauthbearer.sub.claim.name",
    "ssl.client.auth",
    "ssl.principal.mapping.rules",
)


class LoginCheck(NamedTuple):
    """Sentences about the brokers that differ from the inventory, and about those of which that is unknown."""

    stale: list[str]
    unchecked: list[str]


def check_loaded_logins(model: Model, results: RunResults) -> LoginCheck:
    """Compare all brokers of the clusters that have users and take part in the run."""
    stale: dict[str, list[str]] = {}
    unchecked: dict[str, list[str]] = {}
    for cluster in model.clusters.values():
        if not cluster.has_users or not any(results[host].report for host in cluster.brokers):
            continue
        for host in cluster.brokers:
            state = results[host].users_loaded.get("state")
            if not state or not state.get("known"):
                unchecked.setdefault(_explain_unknown(results[host]), []).append(host)
                continue
            # Among the properties, the super users are only a digest.
            super_users = results[host].read_part("report", "report", "super_users") or ()
            loaded = {**(state["properties"] or {}), SUPER_USERS: ";".join(super_users)}
            declared = complete_properties(model, host)[0]
            if cluster.is_found:
                declared[SUPER_USERS] = model.nodes[host].found_properties.get(SUPER_USERS, "")
            reasons = list(describe_stale(declared, loaded))
            edited = (path for path in state["changed_files"] or () if path in (JAAS_FILE, SECRETS_FILE))
            reasons += [f"Kafka has not loaded the changes of {path}" for path in edited]
            for reason in reasons:
                stale.setdefault(reason, []).append(host)
    risk = "A PLAIN password, mechanism, listener or super user that has left the inventory may still work there"
    return LoginCheck(
        [f"{list_hosts(hosts)}: {reason}." for reason, hosts in stale.items()],
        [f"{list_hosts(hosts)}: not checked ({why}). {risk}." for why, hosts in unchecked.items()],
    )


def _explain_unknown(results: HostResults) -> str:
    if not results.report:
        return "not part of this run"
    if "state" not in results.users_loaded:
        return "no answer"
    is_running = results.users_loaded["state"]["running"]
    return "no record of what Kafka was started with" if is_running else "the collection's Kafka service is not running"


def find_stale_passwords(declared: Mapping[str, str], loaded: Mapping[str, str]) -> list[str]:
    """Return the JAAS properties of the mechanism PLAIN that differ. `loaded` has digests in place of secrets."""
    keys = (key for key in {*declared, *loaded} if key.endswith(PLAIN_PASSWORDS))
    return sorted(key for key in keys if not _is_loaded(key, declared, loaded))


def _is_loaded(key: str, declared: Mapping[str, str], loaded: Mapping[str, str]) -> bool:
    """Compare digests, because either side may be the only one that takes the value for a secret."""
    if key not in declared or key not in loaded:
        return False
    return digest_secret(key, declared[key]) in (loaded[key], digest_secret(key, loaded[key]))


def describe_stale(declared: Mapping[str, str], loaded: Mapping[str, str]) -> Iterator[str]:
    """Yield what a broker that was started with the `loaded` properties accepts beyond the `declared` ones."""
    if find_stale_passwords(declared, loaded):
        yield f"the mechanism {PLAIN} still accepts the users and passwords that Kafka was started with"
    for key, value in sorted(loaded.items()):
        is_list = key in (BOUND, SUPER_USERS) or key.endswith(ENABLED)
        if not (is_list or key.endswith(CONDITIONS)) or _is_loaded(key, declared, loaded):
            continue
        if is_list and not DIGEST.fullmatch(value) and not reference_of(declared.get(key)):
            if removed := _split_items(key, value) - _split_items(key, declared.get(key, "")):
                yield f"{key} still has {', '.join(sorted(removed))}"
        # A condition that has gone with its listener or mechanism needs no sentence of its own.
        elif is_list or key in declared:
            yield f"{key} still has its previous value"


def _split_items(key: str, value: str) -> set[str]:
    return {item.strip() for item in value.split(";" if key == SUPER_USERS else ",")} - {""}
