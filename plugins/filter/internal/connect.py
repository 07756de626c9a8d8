# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters for Kafka Connect and its mirrors."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.access import describe_access, list_kept_access
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.log_levels import describe_log_config, list_levels
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.worker_config import describe_files
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import select_workers
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect_clients import find_client_workers
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.connect_worker import WorkerFiles
from ansible_collections.kraftops.kafka.plugins.module_utils._results.switch_over import SwitchScope
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.scope import find_scope


def connect_workers(groups: Any, hostvars: Any) -> list[str]:
    """List the hosts of the group kafka_connect, without those that another tool manages."""
    return select_workers(groups, hostvars)


def connect_access(model: Any, cluster: str, passwords: Any = None) -> dict[str, object]:
    """List the topics, users and ACLs of Kafka Connect. The result is secret if `passwords` are given.

    `needed` has by cluster what this cluster's workers need. `clients` are all workers that connect to this cluster, and `kept` is what
    they have in it.
    """
    typed, name = from_plain(model), str(cluster)
    needed = describe_access(typed, name, untag_value(passwords or {})) if name in typed.connect else []
    return {
        "needed": {access["cluster"]: access for access in needed},
        "kept": list_kept_access(typed, name),
        "clients": list(find_client_workers(typed, name)),
    }


def connect_files(model: Any, host: str, login: Any) -> WorkerFiles:
    """Return the texts of a worker's files, with references in place of secrets. `login` has its properties for connecting to Kafka."""
    typed = from_plain(model)
    cluster = typed.clusters[typed.workers[host].cluster]
    return describe_files(typed.connect[cluster.name], typed.workers, str(host), cluster.version, untag_value(login))


def connect_log_config(model: Any, host: str) -> dict[str, dict[str, str]]:
    """Compute the log levels and the log configuration of a worker, as kafka_connect_log_levels takes them.

    It gets the files of Kafka 3.9 and of Kafka 4, because it may not run the declared version yet.
    """
    worker = from_plain(model).workers[str(host)]
    files = dict(describe_log_config(worker, version) for version in ("3.9.0", "4.0.0"))
    return {"levels": list_levels(worker), "files": files}


def switch_over_scope(model: Any, mirror: Any, hosts: Any) -> SwitchScope:
    """Choose the mirror of a switch-over, and its hosts.

    A name that does not match exactly one mirror is refused, and so is a limit that excludes the mirror's hosts.
    """
    return find_scope(from_plain(model), str(mirror), untag_value(hosts))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_connect_access": connect_access,
            "_connect_files": connect_files,
            "_connect_log_config": connect_log_config,
            "_connect_workers": connect_workers,
            "_switch_over_scope": switch_over_scope,
        }
