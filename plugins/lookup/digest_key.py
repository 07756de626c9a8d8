# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: digest_key."""

from __future__ import annotations

DOCUMENTATION = r"""
name: digest_key
short_description: (Internal) The random key of this run, for the digests that stand for secrets
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - In plans, differences and reports a digest stands for a secret. It is keyed, so that nobody can try out guesses.
  - The key is made once a run and lies in the folder that Ansible makes for it, which is gone at its end.
  - Give it to every filter and module of this collection that shows digests; without it each has a key of its own.
options:
  _terms:
    description:
      - Files of the control node that show digests, such as a plan and a report; empty ones do not count.
      - The key is kept beside them, in C(.kraftops.kafka-digest-key) with mode 0600, and used again by the next run that writes there.
        So its digests can be compared with theirs. Only the first call of a run looks at this.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Validate | Check the inventory
  ansible.builtin.set_fact:
    __kafka_check: "{{ groups | kraftops.kafka.inventory_check(hostvars, digest_key=lookup('kraftops.kafka.digest_key')) }}"
"""

RETURN = r"""
_raw:
  description: One key, 64 hexadecimal digits. It is a secret itself.
  type: list
  elements: str
"""

from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ..module_utils._run.digest_key import KeyFileError, run_key


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    def run(self, terms: list[Any], _variables: Any = None, **_options: Any) -> list[str]:
        """Return the key."""
        try:
            return [run_key(str(constants.DEFAULT_LOCAL_TMP), [str(path) for path in terms])]
        except KeyFileError as problem:
            raise AnsibleError(str(problem)) from problem
