# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Do once in Ansible's main process what the worker of each task and host would otherwise repeat.

Ansible imports an action plugin in its main process before it forks the workers, so that is when these functions are called.
Nothing depends on them for a correct run.
"""

from __future__ import annotations

import gc
from contextlib import suppress

from ansible.errors import AnsibleError
from ansible.plugins.loader import filter_loader, lookup_loader, test_loader

from ._role_specs import ROLES
from ._role_steps import load_steps, load_variables

# Those that run on every host.
FILTERS = (
    "connect_workers",
    "data_questions",
    "differing_components",
    "differing_hosts",
    "endpoint",
    "host_system",
    "java_properties",
    "lock_hosts",
    "log_config",
    "named_by",
    "oauth_needs",
    "preflight_questions",
    "running_first",
    "server_properties",
    "tagged_components",
    "tools",
    "with_secrets",
    "written_as",
)
LOOKUPS = (
    "ansible.builtin.file",
    "ansible.builtin.template",
    "kraftops.kafka.confirmed",
    "kraftops.kafka.digest_key",
    "kraftops.kafka.host_library",
    "kraftops.kafka.template_text",
)


def preload_plugins() -> None:
    """Load lookups, tests and filters."""
    with suppress(AnsibleError, KeyError):  # the task that uses the plugin reports it
        for name in LOOKUPS:
            lookup_loader.get(name, class_only=True)
        test_loader.get("defined")  # the first test loads all others
        # Ansible remembers only filters outside collections. For each use of one of ours, it would go through all files of their folder.
        known = getattr(filter_loader, "_cached_non_collection_wrappers", None)
        if isinstance(known, dict):
            known.update({name: filter_loader.get(name) for name in (f"kraftops.kafka.{name}" for name in FILTERS)})
    # Otherwise the garbage collector of each worker would go through, and thereby copy, all that it shares with the main process.
    gc.freeze()


def preload_steps() -> None:
    """Load the steps and the variables of all components."""
    for path in ROLES.glob("*/steps.yml"):
        with suppress(AnsibleError):  # the task that uses the role reports it
            load_variables(path.parent.name)
            load_steps(path.parent.name)
