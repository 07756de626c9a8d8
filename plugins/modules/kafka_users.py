#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Manage users, ACLs and quotas as declared."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_users
short_description: Manage Kafka users, ACLs and quotas as declared
version_added: 0.1.0
description:
  - Creates users who log in with a password (SCRAM), changes passwords, grants permissions and sets quotas.
  - Tells whether a password is the declared one by logging in with it. An unchanged user takes one login.
    If a listener does not answer, sets the declared passwords and says so.
  - Disables the stored password of a user who is declared with a token or a certificate.
  - Reports users, ACLs of principals, and quotas that are not declared, and never changes them.
  - Reports undeclared ACLs of declared users, and removes them only with O(remove_acls).
  - Checks everything first. Reports all problems at once, and changes nothing if there is any.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes.diff, kraftops.kafka.connection.bootstrap]
options:
  clients:
    description: Listeners of brokers that take passwords with SCRAM-SHA-512, each as C(host:port); empty if no user has a password.
    type: list
    elements: str
    required: true
  logins:
    version_added: 0.2.0
    description:
      - Listeners of the host that runs the module, one for each SCRAM mechanism that O(clients) do not cover. Passwords are set for
        these mechanisms too, and are tried on these listeners.
      - The certificate of such a listener is not verified, so use only addresses of that host.
    type: list
    elements: dict
    default: []
    suboptions:
      mechanism: {description: The mechanism., type: str, required: true, choices: [SCRAM-SHA-512, SCRAM-SHA-256]}
      address: {description: "The listener, as C(host:port).", type: str, required: true}
      tls: {description: Whether the listener uses TLS., type: bool, default: true}
  users:
    description:
      - Users by name, each with C(password), C(keep_password) or C(oauth), C(produce) (topics), C(consume) (C(topics) and C(groups)),
        C(transactional) (ids), C(quota), and C(state), V(present) or V(absent).
      - C(orders-*) means all names that start with C(orders-), and C(*) means all.
    type: dict
    default: {}
  acls:
    description:
      - More permissions, each with C(principal), C(operation), and one of C(topic), C(group), C(transactional_id) and C(cluster).
      - Optional are C(permission), V(allow) or V(deny); C(host), an IP address; and C(state), V(present) or V(absent).
    type: list
    elements: dict
    default: []
  quotas:
    description:
      - More quotas, each for C(user), C(client_id), both of them, or C(ip). V(*) means each one that has no quota of its own.
      - Each has either C(quota), or C(state) V(absent).
    type: list
    elements: dict
    default: []
  service_users:
    version_added: 0.3.0
    description: Users that are not reported as undeclared, besides the canary and those that the nodes log in as.
    type: list
    elements: str
    default: []
  service_acls:
    version_added: 0.3.0
    description:
      - ACLs that something else manages, in the form of O(acls). They are neither granted nor reported, and O(remove_acls) keeps them.
      - The denials that the playbook C(kraftops.kafka.switch_over) has left are always treated this way.
    type: list
    elements: dict
    default: []
  report_undeclared:
    version_added: 0.3.0
    description: Whether RV(lines) names what is not declared. Set it to V(false) in a task that manages only some of the users.
    type: bool
    default: true
  remove_acls:
    description: Whether to remove undeclared ACLs of declared users.
    type: bool
    default: false
  plain:
    version_added: 0.2.0
    description: Whether a listener accepts the passwords with the mechanism PLAIN. They then need no listener with SCRAM.
    type: bool
    default: false
  acl_default:
    version_added: 0.2.0
    description:
      - V(allow) is for a cluster with C(allow.everyone.if.no.acl.found=true). There, the first ACL on a resource closes it to everyone
        else, and removing the last one opens it to everyone.
      - Without O(confirmed), the module then changes nothing if it would close a resource, and keeps the last ACL of each resource.
    type: str
    choices: [deny, allow]
    default: deny
  confirmed:
    version_added: 0.2.0
    description: Whether resources may be closed or opened; see O(acl_default).
    type: bool
    default: false
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Manage two users
  kraftops.kafka.kafka_users:
    bootstrap: ["SSL://broker-1:9096"]
    clients: ["broker-1:9094"]
    users:
      shop:
        password: take-this-from-a-vault
        produce: [orders]
        consume: {topics: [payments-*], groups: [shop]}
        quota: {producer_byte_rate: 10485760}
      old-shop: {state: absent}
    acls:
      - {principal: shop, operation: describe, cluster: true}
"""

RETURN = r"""
lines:
  description: The changes, followed by notes on what still differs from the declaration.
  returned: success
  type: list
  elements: str
  sample: ["create user shop", "grant: User:shop may write topic orders"]
summary:
  description: RV(lines) with one line for many changes of one kind.
  returned: unless the module fails
  type: list
  elements: str
users: {description: The declared users that may log in., returned: success, type: list, elements: str}
new_passwords: {description: The existing users whose password changes., returned: success, type: list, elements: str}
why_untried: {description: Why the passwords could not be compared. All then count as new., returned: success, type: str}
has_notes: {description: Whether RV(lines) has such notes., returned: success, type: bool}
undeclared:
  description: All that stays although it is not declared.
  returned: success
  type: dict
  contains:
    passwords: {description: The users who have a password., type: list, elements: str}
    principals: {description: The other users who have permissions., type: list, elements: str}
    acls: {description: The ACLs of everyone else., type: list, elements: str}
    quotas: {description: The other entities that have quotas., type: list, elements: str}
removable: {description: The ACLs that O(remove_acls) would remove., returned: success, type: list, elements: str}
closing: {description: The unconfirmed ACLs that would close a resource., returned: if there are any, type: list, elements: str}
problems: {description: "All problems.", returned: failure, type: list, elements: str}
"""


from dataclasses import replace
from typing import Optional

from ..module_utils._access.apply import LOGINS, apply_access, find_login_ports, read_access, read_plain_users
from ..module_utils._access.declared import PRESENT, Access, find_problems, parse_access
from ..module_utils._access.leftovers import describe_leftovers, describe_passwords, find_leftovers, list_kept_acls
from ..module_utils._access.plan import AccessPlan, find_uncovered, keep_closed, plan_access
from ..module_utils._admin.access import AccessNode
from ..module_utils._admin.found_login import read_logins
from ..module_utils._admin.module import BOOTSTRAP, KafkaModule
from ..module_utils._admin.node import first_current
from ..module_utils._base import canary
from ..module_utils._base.errors import InputError
from ..module_utils._base.grouping import LISTED
from ..module_utils._base.text import shorten_changes
from ..module_utils._base.unlogged import UnloggedOptionModule
from ..module_utils._results.users import UsersResult


class UsersModule(UnloggedOptionModule, KafkaModule):
    """Hides the passwords of the users, and leaves their topics, groups and quotas readable."""

    def find_secrets(self) -> dict[str, Optional[str]]:
        """Return the passwords by user."""
        return {name: user.get("password") for name, user in self.unlogged.items() if isinstance(user, dict)}


def read_declared(module: KafkaModule) -> Access:
    """Return the declared users; fail with all problems."""
    users, acls, quotas = module.unlogged, module.params["acls"], module.params["quotas"]
    problems = find_problems(users, acls, quotas)
    problems += [
        text.replace("kafka_acls", "service_acls") for text in find_problems({}, module.params["service_acls"])
    ]
    if problems:
        module.fail_json(
            msg=f"nothing was changed, {len(problems)} problem(s): {'; '.join(problems)}", problems=problems
        )
    return replace(parse_access(users, acls, quotas), service_acls=parse_access({}, module.params["service_acls"]).acls)


def protect_nodes(plan: AccessPlan) -> None:
    """Raise InputError if the plan would end the login that the nodes of a found cluster use among themselves."""
    affected = {*(user.name for user in (*plan.create, *plan.change)), *plan.disabled}
    for name in sorted(affected & {login.user for login in read_logins().values()}):
        raise InputError(
            f"nothing was changed: the nodes log in to each other as {name}. Remove that user from kafka_users"
        )


def keep_users(module: KafkaModule) -> UsersResult:
    """Apply the declaration and return the module's result."""
    declared, params = read_declared(module), module.params
    has_listener = params["clients"] or params["logins"] or params["plain"]
    if not has_listener and any(user.password for user in declared.users if user.state == PRESENT):
        module.fail_json(
            msg="clients: empty, so no password can be verified. Specify a listener with the protocol SASL_SSL"
        )
    with first_current(AccessNode, module.read_bootstrap()) as node:
        ports = find_login_ports(module, node.endpoint)
        seen = read_access(node, declared, ports)
        plan = plan_access(declared, seen, params["remove_acls"])
        protect_nodes(plan)
        if params["acl_default"] == "allow" and not params["confirmed"]:
            if closing := [str(acl) for acl in find_uncovered(plan.grant, seen.acls)]:
                listed = shorten_changes(closing, len(closing) if module._diff else LISTED, ", which --diff lists")
                why = f"these would be the first ACLs on their resources, and would shut everyone else out: {listed}"
                module.fail_json(msg=f"No user was changed, because {why}.", closing=closing)
            plan = keep_closed(plan, seen)
        if plan.lines and not module.check_mode:
            apply_access(node, plan, ports)
    service_users = {canary.USER, *params["service_users"], *(login.user for login in read_logins().values())}
    left = find_leftovers(declared, seen, plan, service_users)
    notes = describe_passwords(declared, seen, read_plain_users())
    if params["report_undeclared"]:
        notes += describe_leftovers(left, seen.has_scram)
    if plan.last:
        notes += list_kept_acls("everyone could use the resource without it", plan.last)
        notes += ["  Only to open these resources to everyone, add -e kafka_confirm_security=<cluster>."]
    diff = {"before": "", "after": "".join(f"{line}\n" for line in plan.lines)}
    users = [user.name for user in declared.users if user.state == PRESENT]
    return {
        "changed": bool(plan.lines),
        "lines": plan.lines + notes,
        "summary": plan.summary + notes,
        "has_notes": bool(notes),
        "users": users,
        "new_passwords": [user.name for user in plan.change],
        "why_untried": plan.why_untried,
        "undeclared": {kind: list(map(str, items)) for kind, items in left._asdict().items()},
        "removable": list(map(str, plan.extra)),
        "diff": diff,
    }


def main() -> None:
    """Run the module."""
    options = {
        **BOOTSTRAP,
        "clients": {"type": "list", "elements": "str", "required": True},
        **LOGINS,
        "users": {"type": "dict", "default": {}},
        "acls": {"type": "list", "elements": "dict", "default": []},
        "quotas": {"type": "list", "elements": "dict", "default": []},
        "service_users": {"type": "list", "elements": "str", "default": []},
        "service_acls": {"type": "list", "elements": "dict", "default": []},
        "report_undeclared": {"type": "bool", "default": True},
        "remove_acls": {"type": "bool", "default": False},
        "plain": {"type": "bool", "default": False},
        "acl_default": {"type": "str", "choices": ["deny", "allow"], "default": "deny"},
        "confirmed": {"type": "bool", "default": False},
    }
    UsersModule(options, unlogged="users").run_action(keep_users)


if __name__ == "__main__":
    main()
