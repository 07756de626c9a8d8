# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the users of a cluster as a plan needs them, and apply the plan."""

from __future__ import annotations

import ssl
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import astuple
from itertools import chain

from .._admin.access import AccessNode, AclEntry
from .._admin.found_login import read_logins
from .._admin.login import LoginPort, try_login
from .._admin.module import KafkaModule, Options
from .._admin.node import AT_ONCE, AdminError
from .._admin.tls import make_context
from .._base.endpoint import AS_BROKER, Endpoint
from .._base.mechanisms import SCRAM
from .._config import jaas
from .._config.found import JAAS_FILE, SECRETS_FILE
from .._files.java_properties import parse_properties
from .._host.info import read_text
from .._model.settings import LocalLogin
from .._space.brake import remove_brake
from .declared import PRESENT, Access, Acl, User
from .plan import AccessPlan, Seen

LOGINS: Options = {
    "logins": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": {
            "mechanism": {"type": "str", "required": True, "choices": list(SCRAM)},
            "address": {"type": "str", "required": True},
            "tls": {"type": "bool", "default": True},
        },
    }
}


def find_login_ports(module: KafkaModule, asked: Endpoint) -> list[LoginPort]:
    """Return a listener for each SCRAM mechanism. Of the option `clients`, that is the one on the broker that answers."""
    clients = [module.parse_endpoint("clients", text) for text in module.params["clients"]]
    nearest = sorted(clients, key=lambda client: client.host != asked.host)[:1]
    try:
        local = [_make_local_port(module, item) for item in module.params["logins"]]
        return [*(LoginPort(endpoint, make_context()) for endpoint in nearest), *local]
    except OSError as problem:
        raise AdminError(
            f"passwords cannot be tried with this host's certificates: {problem}. Run kraftops.kafka.site"
        ) from problem


def _make_local_port(module: KafkaModule, login: LocalLogin) -> LoginPort:
    """Return a listener of this host. Its certificate may be from any CA, and is not verified: the connection does not leave the host."""
    context = None
    if login["tls"]:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        # A listener of a found cluster may ask for a certificate in addition to the password.
        if (own := read_logins().get(AS_BROKER)) and own.identity:
            context.load_cert_chain(own.identity)
    return LoginPort(module.parse_endpoint("logins", login["address"]), context, login["mechanism"])


def read_access(node: AccessNode, declared: Access, ports: Sequence[LoginPort]) -> Seen:
    """Return users, ACLs and quotas. A password counts as valid if it works on all `ports`."""
    users, mechanisms = node.scram_users(), {port.mechanism for port in ports}
    known = [user for user in declared.users if user.state == PRESENT and mechanisms <= {*users.get(user.name, ())}]
    try:
        logins, why_untried = _find_logins((user for user in known if user.password), ports), ""
    except AdminError as problem:
        # A listener gets its declared port, protocol and certificate only at a restart, which a failure here would prevent.
        logins, why_untried = frozenset(), str(problem)
    return Seen(
        frozenset(users),
        logins,
        frozenset(map(_read_acl, node.acls())),
        remove_brake(node.quotas()),
        bool(ports),
        {mechanism: frozenset(name for name in users if mechanism in users[name]) for mechanism in sorted(mechanisms)},
        why_untried,
    )


def read_plain_users() -> dict[str, set[str]]:
    """Return, by file, the users with a PLAIN password in the JAAS settings that this host's node was found with."""
    secrets = parse_properties(read_text(SECRETS_FILE))
    sections = {
        JAAS_FILE: list(jaas.parse_sections(read_text(JAAS_FILE)).values()),
        SECRETS_FILE: [jaas.parse_entries(value) for key, value in secrets.items() if key.endswith(jaas.PROPERTY)],
    }
    found = {}
    for path, lists in sections.items():
        options: list[str] = []
        for entry in chain.from_iterable(lists):
            options += entry["options"]
        found[path] = {option.removeprefix("user_") for option in options if option.startswith("user_")}
    return found


def _find_logins(users: Iterable[User], ports: Sequence[LoginPort]) -> frozenset[str]:
    """Return the users whose declared password is valid."""
    listed = list(users)
    with ThreadPoolExecutor(max(min(len(listed), AT_ONCE), 1)) as pool:
        valid = pool.map(lambda user: all(try_login(port, user.name, user.password) for port in ports), listed)
        return frozenset(user.name for user, is_valid in zip(listed, valid) if is_valid)


def _read_acl(entry: AclEntry) -> Acl:
    return Acl(**entry._asdict())


def _write_acl(acl: Acl) -> AclEntry:
    return AclEntry(*astuple(acl))


def apply_access(node: AccessNode, plan: AccessPlan, ports: Sequence[LoginPort]) -> None:
    """Apply the plan: grant first, then revoke."""
    # An old password must not survive under a mechanism that has left the inventory.
    stored, offered = node.scram_users() if plan.change else {}, [port.mechanism for port in ports]
    for mechanism in SCRAM:
        users = (user for user in (*plan.create, *plan.change) if mechanism in (*offered, *stored.get(user.name, ())))
        node.set_passwords({user.name: user.password for user in users}, mechanism)
    node.create_acls(map(_write_acl, plan.grant))
    node.set_quotas(plan.quotas)
    node.delete_acls(map(_write_acl, plan.revoke))
    node.lock_out(plan.disabled)
