# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where a node gets the keys of token issuers from, and which files it needs for that."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase
from urllib.parse import urlsplit

from .._base.endpoint import Endpoint
from .._base.mechanisms import OAUTH
from .._model.model import Cluster, Node
from .._model.settings import OAuthSettings
from .._results.oauth import KeySource
from . import oauth
from .listeners import list_listeners
from .security import find_oauth


def _list_settings(cluster: Cluster, node: Node) -> list[OAuthSettings]:
    listeners = () if cluster.is_found else list_listeners(cluster, node)
    return [find_oauth(cluster, node, listener.name) for listener in listeners if OAUTH in listener.mechanisms]


def list_oauth_files(cluster: Cluster, node: Node) -> list[dict[str, str]]:
    """Return the `path` on the host and the `source` on the control node of each file."""
    files: dict[str, str] = {}
    for settings in _list_settings(cluster, node):
        files.update(oauth.list_files(settings))
    return [{"path": path, "source": source} for path, source in files.items()]


def list_sources(cluster: Cluster, node: Node, java_options: Sequence[str]) -> list[KeySource]:
    """Return each `url` that the node reads at its start, and how it connects.

    The trust store of a found node is named in its secret JAAS settings, so only the availability of its keys can be checked.
    """
    sources = [(url, "", False) for url in oauth.list_key_urls(node.found_properties)]
    sources += [
        (oauth.name_keys_url(settings), settings["ca_path"], True) for settings in _list_settings(cluster, node)
    ]
    return [
        {"url": url, "ca_file": ca_file, "verify": verify, "proxy": _find_proxy(url, java_options)}
        for url, ca_file, verify in dict.fromkeys(sources)
    ]


def _find_proxy(url: str, java_options: Sequence[str]) -> str:
    """Return the proxy through which Java reaches an https address, or an empty string (Java's networking properties)."""
    system = dict(option[2:].partition("=")[::2] for option in java_options if option.startswith("-D"))
    host, port = system.get("https.proxyHost"), system.get("https.proxyPort", "443")
    direct = system.get("http.nonProxyHosts", "localhost|127.*").lower().split("|")
    if not host or not port.isdecimal() or any(fnmatchcase(urlsplit(url).hostname or "", name) for name in direct):
        return ""
    return f"http://{Endpoint(host, int(port))}"
