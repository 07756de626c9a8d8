# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the logins that running brokers accept although the inventory has ended them."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _login_check
short_description: Tell which brokers still accept logins that have left the inventory
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A broker reads its listeners, mechanisms, PLAIN passwords, OAuth settings and super users only when it starts.
positional: hostvars, digest_key
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: "The variables of all hosts, with what the brokers have loaded.", type: dict, required: true}
  digest_key: {description: The key with which the brokers have made the digests of secrets., type: str, default: ""}
"""

EXAMPLES = r"""
- name: Show what needs a restart
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.login_check(hostvars, __kafka_digest_key)).stale }}"
"""

RETURN = r"""
_value:
  description: Sentences about the brokers that differ (C(stale)), and about those that could not be compared (C(unchecked)).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._access.loaded_logins import check_loaded_logins
from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import use_key
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def login_check(model: Any, hostvars: Any, digest_key: str = "") -> dict[str, list[str]]:
    """Return the sentences; see DOCUMENTATION."""
    use_key(digest_key)
    typed = from_plain(model)
    return check_loaded_logins(typed, read_results(hostvars, typed.nodes))._asdict()


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_login_check": login_check}
