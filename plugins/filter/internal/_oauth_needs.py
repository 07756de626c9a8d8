# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what a node needs to verify OAuth tokens."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _oauth_needs
short_description: List the files, JVM options and key sources that a node needs for OAUTHBEARER
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - For a node without that mechanism, the lists are empty and the JVM options are unchanged.
positional: host, java_options
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The inventory name of a node., type: str, required: true}
  java_options: {description: The node's own JVM options., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Show where a broker gets the issuer's keys
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.oauth_needs('broker-1')).sources }}"
"""

RETURN = r"""
_value:
  description:
    - C(files), each with its C(path) on the host and its C(source) on the control node.
    - C(java_options), with the option that allows the key sources.
    - C(sources), as M(kraftops.kafka.kafka_oauth_check) takes them.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.oauth import allow_urls
from ansible_collections.kraftops.kafka.plugins.module_utils._config.oauth_sources import list_oauth_files, list_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.oauth import OAuthNeeds


def oauth_needs(model: Any, host: str, java_options: Any = ()) -> OAuthNeeds:
    """Return what the node needs; see DOCUMENTATION."""
    typed = from_plain(model)
    node = typed.nodes[str(host)]
    cluster, options = typed.clusters[node.cluster], [str(option) for option in untag_value(java_options)]
    sources = list_sources(cluster, node, options)
    return {
        "files": list_oauth_files(cluster, node),
        "java_options": allow_urls(options, [source["url"] for source in sources]),
        "sources": sources,
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_oauth_needs": oauth_needs}
