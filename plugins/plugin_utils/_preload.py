# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Do once in Ansible's main process what the worker of each task and host would otherwise repeat.

Ansible imports an action plugin in its main process before it forks the workers, so that is when these functions are called.
Nothing depends on them for a correct run.
"""

from __future__ import annotations

import gc
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cache
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError
from ansible.plugins.loader import filter_loader, lookup_loader, test_loader
from jinja2.filters import FILTERS as JINJA_FILTERS
from jinja2.tests import TESTS as JINJA_TESTS

from ._artifact_components import components
from ._compiled_templates import share_compiled
from ._host_library import find_library
from ._role_specs import ROLES
from ._role_steps import load_file, load_steps, load_variables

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
# The tasks that run on every host, by role.
TASKS = {
    "kafka_common": ["tasks/compare"],
    "kafka_log_levels": ["tasks/verify"],
    "kafka_plan": ["tasks/plan", "tasks/read_nodes"],
    "kafka_preflight": ["tasks/read"],
}


@cache
def preload_run() -> None:
    """Load what the tasks of every host need."""
    with suppress(AnsibleError, KeyError):  # the task that uses the plugin reports it
        _load_plugins()
    with suppress(AnsibleError, OSError):  # the task that uses the role reports it
        share_compiled(set(_list_sources()), constants.DEFAULT_LOCAL_TMP)
    # Otherwise the garbage collector of each worker would go through, and thereby copy, all that it shares with the main process.
    gc.freeze()


def preload_comparison() -> None:
    """Also read the catalogue, and the library of the commands on the hosts."""
    preload_run()
    with suppress(OSError):  # the step that needs the file reports it
        components({})
        find_library(str(path) for path in ROLES.glob("kafka/files/kafka-*") if path.is_file())


def _load_plugins() -> None:
    for name in LOOKUPS:
        lookup_loader.get(name, class_only=True)
    test_loader.get("defined")  # the first test loads all others
    # Ansible remembers only filters outside collections. For each use of one of ours, it would go through all files of their folder.
    known = getattr(filter_loader, "_cached_non_collection_wrappers", None)
    if isinstance(known, dict):
        known.update({name: filter_loader.get(name) for name in (f"kraftops.kafka.{name}" for name in FILTERS)})
        _remember_missing(filter_loader, JINJA_FILTERS)
        _remember_missing(test_loader, JINJA_TESTS)


def _remember_missing(loader: Any, names: Iterable[str]) -> None:
    """Spare each use of one of Jinja's own filters or tests the search for a plugin of that name."""
    find, missing = loader.get, {name for name in names if name.isidentifier() and loader.get(name) is None}
    known = loader._cached_non_collection_wrappers

    def get(name: str, *arguments: Any, **options: Any) -> Any:
        # Ansible replaces its dictionary when a role brings further plugins.
        is_missing = name in missing and loader._cached_non_collection_wrappers is known
        return None if is_missing else find(name, *arguments, **options)

    loader.get = get


def _list_sources() -> Iterator[str]:
    """Load the steps and the variables of all components, and yield the templates and conditions that hosts have in common."""
    for path in (*ROLES.glob("*/templates/*.j2"), *ROLES.parent.glob("templates/jmx/*.j2")):
        yield path.read_text(encoding="utf-8")
    for path in ROLES.glob("*/steps.yml"):
        yield from _list_texts([load_variables(path.parent.name), load_steps(path.parent.name)])
    for role, names in TASKS.items():
        yield from _list_texts([load_file(role, f"{name}.yml") for name in ("vars/main", *names)])


def _list_texts(value: Any) -> Iterator[str]:
    if isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _list_texts(item)
    # In YAML, the meaning of a backslash depends on where Ansible uses the text.
    elif isinstance(value, str) and "\\" not in value:
        yield value
