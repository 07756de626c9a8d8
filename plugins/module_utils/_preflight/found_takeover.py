# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Why a secured node cannot be taken over as it is, from the `security` that its host has reported (_host/found_settings.py)."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator, Mapping
from typing import Optional

from .._base.endpoint import AS_BROKER
from .._base.mapping_rules import RULES, map_subject
from .._base.mechanisms import LOGIN_MODULES, WITH_PASSWORD
from .._base.problems import Problem, list_hosts
from .._config import jaas
from .._config.found import AUTHORIZER, SUPER_USERS, split_super_users
from .._config.found_limits import NO_KERBEROS, ONLY_MONITOR
from .._config.links import MECHANISM_KEYS, read_links
from .._config.listener import find_setting, read_listeners
from .._config.security import ANONYMOUS
from .._results.installations import Security

RESTART = "restart the node with its present service"


def check_node(host: str, security: Security, is_broker: bool, now: float) -> list[Problem]:
    """Return the problems of a node's files and logins; `now` is the time on its host."""
    return [Problem(host, *found) for found in (*_check_files(security, now), *_check_logins(security, is_broker))]


def refuse_old_report(host: str) -> Problem:
    """Return the problem of a node whose report has no `security`."""
    why = "was read by an earlier release of the collection, which did not report its logins and key stores"
    return Problem(host, "", "", why, "Read the host again with this release")


def _check_files(security: Security, now: float) -> Iterator[tuple[str, str, str, str]]:
    for key in security["unresolved"]:
        yield key, "", "refers to a value that its config provider does not have", f"Correct that, and {RESTART}"
    for store in security["stores"]:
        if store["error"]:
            yield store["key"], store["path"], f"cannot be read: {store['error']}", "Correct that on the host"
        elif store["ends"] and store["ends"] < now:
            why = f"its certificate expired on {time.strftime('%Y-%m-%d', time.gmtime(store['ends']))}"
            yield store["key"], store["path"], why, f"Renew it, and {RESTART}"
    for path in security["newer"]:
        why = "has changed since Kafka was started, so it is unknown whether the node works with it"
        yield path, "", why, f"First {RESTART}"
    if security["jaas_file"] and not security["has_jaas_file"]:
        yield security["jaas_file"], "", "is missing, although Kafka was started with it", "Restore the file"


def _check_logins(security: Security, is_broker: bool) -> Iterator[tuple[str, str, str, str]]:
    properties, links = security["properties"], read_links(security["properties"], is_broker).values()
    used = []
    for listener in read_listeners(properties):
        used += [(listener.name, mechanism) for mechanism in listener.mechanisms]
    used += [(link.listener, link.mechanism) for link in links if link.mechanism]
    modules = []
    for name, mechanism in used:
        modules += [entry["module"] for entry in jaas.find_entries(security["jaas"], name, mechanism)]
    for module in (module for module in dict.fromkeys(modules) if module not in LOGIN_MODULES.values()):
        why = NO_KERBEROS if "Krb5" in module else "is not part of Apache Kafka, so the collection cannot take it over"
        yield "login module", module, why, f"Use Kafka's own module for SCRAM, PLAIN or OAUTHBEARER. {ONLY_MONITOR}"
    for link in (link for link in links if link.mechanism in WITH_PASSWORD):
        entries = jaas.find_entries(security["jaas"], link.listener, link.mechanism)
        key, fix = MECHANISM_KEYS[link.role], f"Give the node a user and a password for {link.listener}, and {RESTART}"
        if jaas.find_option(entries, "tokenauth").lower() == "true":
            yield key, link.mechanism, "the node logs in with a delegation token, which the tools cannot use", fix
        elif not (jaas.find_option(entries, "username") and any("password" in entry["options"] for entry in entries)):
            why = f"the JAAS settings of {link.listener} have no username and password, so the tools cannot log in as the node does"
            yield key, link.mechanism, why, fix


def check_rights(nodes: Mapping[str, Security], brokers: Collection[str]) -> list[Problem]:
    """Return the nodes on which the brokers are not super users.

    Kafka silently omits the topics that a user may not see. With any other login, a safety check could therefore overlook partitions.
    """
    names = {name for host in brokers if host in nodes and (name := _name_broker(nodes[host]))}
    problems = []
    for host, security in nodes.items():
        missing = sorted(names - {*split_super_users(security["properties"])})
        if missing and security["properties"].get(AUTHORIZER):
            why = f"lacks {list_hosts(f'User:{name}' for name in missing)}, as which brokers and the collection's tools connect to brokers"
            fix = f"Add that, and {RESTART}"
            if ",User:" in security["properties"].get(SUPER_USERS, "").replace(" ", ""):
                fix = f"Separate the users with semicolons, not with commas, and {RESTART}"
            elif ANONYMOUS in missing:
                fix = "Let the brokers log in to each other with a password or a certificate, and list that user here"
            why += ", so the safety checks might not see all topics"
            problems.append(Problem(host, SUPER_USERS, security["properties"].get(SUPER_USERS, ""), why, fix))
    return problems


def _name_broker(security: Security) -> Optional[str]:
    """Return the user as which a broker connects to the others, or None if that is unknown; another check then has the reason."""
    properties = security["properties"]
    link = read_links(properties, is_broker=True)[AS_BROKER]
    if link.mechanism:
        return jaas.find_option(jaas.find_entries(security["jaas"], link.listener, link.mechanism), "username") or None
    if not link.has_tls or (find_setting(properties, "ssl.client.auth", link.listener) or "none").lower() == "none":
        return ANONYMOUS
    subject = next((store["subject"] for store in security["stores"] if store["between_brokers"]), "")
    try:
        return map_subject(find_setting(properties, RULES, link.listener) or "DEFAULT", subject) if subject else None
    except ValueError:  # rules that only Java understands; the rights are still proven by a login before the first stop
        return None
