# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters that select the components to set up, and compute the files of a node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal, Optional, TypedDict

from ansible.errors import AnsibleFilterError

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import reference_of, use_key
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._files.formats import WRITERS, FormatError
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import find_roles
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_references import SecretError
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_references import with_secrets as resolve
from ansible_collections.kraftops.kafka.plugins.module_utils._model.find_node import model_and_host
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import (
    HostResults,
    find_decision,
    read_results,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.components import (
    compare_components,
    describe_worker,
    format_components,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.prometheus_size import describe_needs
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.staged_files import apply_stage
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.uninstall import find_installed
from ansible_collections.kraftops.kafka.plugins.module_utils._results.components import ComponentInfoResult
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainFindings, PlainModel
from ansible_collections.kraftops.kafka.plugins.module_utils._results.plan import StagedFile
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tool_connection import find_routes
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import FOLDER, MARK, relay_files, tool_files
from ansible_collections.kraftops.kafka.plugins.module_utils._steps.prometheus_usage import Usage
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_interim

EVERY = {"all", "tagged"}


def tagged_components(components: Any, run_tags: Any, skip_tags: Any = ()) -> list[str] | dict[str, Any]:
    """Select the components that a run sets up, by its tags.

    A run with --tags or --skip-tags compares and shows only what it would also change. For the name of an inventory group, the result
    lists the roles on its hosts, in the order of a run. For the `tags` and `steps` of components by name, it has the steps of the
    selected ones. The steps of the others are not even templated.
    """
    wanted, skipped = set(run_tags), set(skip_tags)

    def is_selected(tags: Any) -> bool:
        return bool(wanted & EVERY or wanted.intersection(tags)) and not skipped.intersection([*tags, "tagged"])

    if isinstance(components, str):
        return [role for role, tags in find_roles(components).items() if is_selected(tags)]
    return {name: components[name]["steps"] for name in components if is_selected(components[name]["tags"])}


def differing_components(names: Any, compared: ComponentInfoResult) -> list[str]:
    """Find the components of a host that differ from their desired state.

    A component that was not compared counts as differing, so that nothing is left out.
    """
    components = compared.get("components", {})
    return [name for name in names if name not in components or components[name]["changed"]]


def differing_hosts(hosts: Any, hostvars: Any, *components: str) -> list[str]:
    """Find the hosts on which one of the components differs from its desired state. Without names, any component counts.

    For Kafka itself, the plan counts too, because it knows whether the node is running and healthy.
    """
    results = read_results(hostvars, hosts)
    planned: dict[str, dict[str, list[str]]] = {}
    for plan in find_decision(results, "plan").get("clusters", {}).values():
        planned.update(plan["components"])
    return [
        host
        for host, result in results.items()
        if any(
            name in planned.get(host, {}) or _differs(result, name)
            for name in components or result.compared.get("components", ())
        )
    ]


def _differs(results: HostResults, component: str) -> bool:
    """Return whether a component differs; true for a host that was not compared, so that nothing is left out."""
    return results.read_part("compared", "components", component, "changed") is not False


def component_lines(hosts: Any, hostvars: Any, model: Any = None, workers: Any = False) -> list[str]:
    """Show how the components of hosts differ from their desired state.

    With `model`, the lines also say what memory and disk space Prometheus needs. With `workers`, they describe the hosts as workers of
    Kafka Connect.
    """
    results = read_results(hostvars, hosts)
    if workers:
        lines: list[str] = []
        for host, result in results.items():
            lines += describe_worker(host, result)
        return lines
    lines = format_components({host: compare_components(result) for host, result in results.items()})
    for host, result in results.items():
        usage = result.compared.get("components", {}).get("prometheus", {}).get("usage")
        if usage and model:
            lines += describe_needs(from_plain(model), host, Usage(**usage))
    return lines


def installed_items(components: Any, kept: Any = ()) -> dict[str, list[str]]:
    """List the units, files and folders of programs that the components have installed, except those that are `kept`.

    They come from the steps with which the components are set up, so nothing is forgotten, and nothing else is listed.
    """
    names = [name for name in components if name not in untag_value(kept)]
    return find_installed({name: {"steps": untag_value(components[name]["steps"], templated=False)} for name in names})


class ServerProperties(PlainFindings):
    """A node's properties, and the keys of those that refer to a secret."""

    properties: dict[str, str]
    secrets: list[str]


def server_properties(model: PlainModel, host: str, staged: Optional[StagedFile] = None) -> ServerProperties:
    """Compute the complete server.properties of one node.

    The properties that the collection computes take precedence over the user's. Both roles get the replication factors and the minimum
    ISR, because controllers use their own values. `staged` is what the plan defers until the node's turn. Without it, the result is the
    final content of the file.
    """
    parsed, node, findings = model_and_host(model, host)
    if not node:
        return {"properties": {}, "secrets": [], **findings.plain()}
    properties, findings = complete_properties(parsed, node)
    if staged:
        properties = apply_stage(properties, untag_value(staged))
    secrets = sorted(key for key, value in properties.items() if reference_of(value) is not None)
    return {"properties": properties, "secrets": secrets, **findings.plain()}


def with_secrets(
    properties: Mapping[str, str], host: str, variables: Mapping[str, Any], digest_key: str = ""
) -> dict[str, str]:
    """Replace the references in a node's properties by the secrets in the variables of its host.

    The model is a fact on every host, so it has only references to secrets. Write the result directly to the host, and never store it.
    The filter fails if a variable has changed since the inventory was checked, so `digest_key` must be the same as then.
    """
    use_key(digest_key)
    try:
        return resolve(untag_value(properties, templated=False), str(host), variables)
    except SecretError as problem:
        raise AnsibleFilterError(str(problem)) from None


class ToolScripts(TypedDict):
    """The scripts of one node. `problems` and `warnings` are always empty."""

    problems: list[str]
    warnings: list[str]
    files: list[dict[str, str]]
    stale: dict[str, str]
    """The path patterns of tools from other versions of the collection, and the text that identifies them."""


def tools(model: Any, host: str, java: str, sudo_folder: str = "") -> ToolScripts:
    """Build scripts for Kafka's command line tools on one node, which know the cluster's address and run java directly.

    `sudo_folder` is a folder in the path of sudo, which gets a script to call each tool.
    """
    typed = from_plain(model)
    node = typed.nodes[str(host)]
    files = tool_files(node, typed.clusters[node.cluster], str(java), find_routes(typed, node))
    files += relay_files(str(sudo_folder), typed.clusters[node.cluster].version) if sudo_folder else []
    stale = {f"{folder}/kafka-*": MARK for folder in (FOLDER, sudo_folder) if folder}
    return {"problems": [], "warnings": [], "files": files, "stale": stale}


def written_as(
    value: Any,
    format: Literal[
        "java_argument",
        "systemd_argument",
        "systemd_word",
        "systemd_text",
        "systemd_environment",
        "ini_value",
        "ini_name",
        "rainer_string",
        "rainer_expression",
        "yaml_string",
    ],
) -> str:
    """Quote text for a file format that has no filter in Ansible, so that its reader gets exactly that text.

    The filter fails if the format cannot represent the text. `_files/formats.py` describes each format.
    """
    try:
        return WRITERS[format](str(untag_value(value, templated=False)))
    except FormatError as problem:
        raise AnsibleFilterError(str(problem)) from None


def preload_model(group: str, groups: Any, hostvars: Any) -> str:
    """Return the name of a group, after parsing the model that its hosts have.

    In a play's `hosts`, this happens in Ansible's main process, whose workers inherit the result. Otherwise each would parse the model
    again, and a run would take quadratic time.
    """
    for host in groups.get(group, ()):
        if model := find_decision(read_results(hostvars, [host]), "model"):
            from_plain(model)
            break
    return group


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_component_lines": component_lines,
            "_differing_components": differing_components,
            "_differing_hosts": differing_hosts,
            "_installed_items": installed_items,
            "_preload_model": preload_model,
            "_server_properties": accept_interim(server_properties),
            "_tagged_components": tagged_components,
            "_tools": tools,
            "_with_secrets": with_secrets,
            "_written_as": written_as,
        }
