# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Query Elasticsearch or OpenSearch, never through a proxy, and explain why a request is rejected."""

from __future__ import annotations

import json
import ssl
from collections.abc import Mapping
from typing import Any, Optional

from .._base.local_http import Login, send_request

# Defaults that the server adds to a template, or that a template may omit.
DEFAULTS: dict[str, Any] = {"composed_of": [], "_meta": {}, "ignore_missing_component_templates": []}
# What a request can set. Servers add keys of their own, such as created_date_millis since Elasticsearch 9.2.
SETTABLE = (
    *DEFAULTS,
    "index_patterns",
    "template",
    "data_stream",
    "priority",
    "version",
    "allow_auto_create",
    "deprecated",
)


class UnreachableError(Exception):
    """No server answers."""


class SearchRefusedError(Exception):
    """A server rejected a request; the text says why and what to do."""


class Search:
    """The servers of one cluster; `url` is the one that answered."""

    def __init__(self, urls: list[str], user: str, password: str, ca_file: str, timeout: float) -> None:
        """Remember the servers and the credentials."""
        self.url = ""
        self._urls, self._user, self._ca_file, self._timeout = urls, user, ca_file, timeout
        self._login = Login(user, password) if user else None

    def template(self, name: str) -> Optional[dict[str, Any]]:
        """Return an index template, or None if it does not exist."""
        status, answer = self._ask("GET", f"/_index_template/{name}")
        if status == 404:
            return None
        found: list[dict[str, Any]] = answer.get("index_templates", []) if isinstance(answer, dict) else []
        if status != 200 or not found:
            raise SearchRefusedError(
                f"{self.url} returned {status} for the index template {name}. Is it a search server?"
            )
        body: dict[str, Any] = found[0]["index_template"]
        return body

    def put_template(self, name: str, body: Mapping[str, Any]) -> None:
        """Create or replace an index template."""
        status, answer = self._ask("PUT", f"/_index_template/{name}", body)
        if status not in (200, 201):
            raise SearchRefusedError(
                f"{self.url} rejected the index template {name} (status {status}): {_reason(answer)}"
            )

    def _ask(self, method: str, path: str, body: Optional[Mapping[str, Any]] = None) -> tuple[int, Any]:
        """Send a request to the first server that answers."""
        silent = []
        for url in [self.url] if self.url else self._urls:
            try:
                context = make_context(self._ca_file) if url.startswith("https:") else None
                status, text = send_request(method, url.rstrip("/") + path, self._timeout, context, self._login, body)
            except OSError as error:
                reason = getattr(error, "reason", error)
                if isinstance(reason, ssl.SSLCertVerificationError):
                    raise SearchRefusedError(_distrust(url, reason.verify_message)) from error
                silent.append(f"{url} ({reason})")
                continue
            self.url = url
            if status in (401, 403):
                raise SearchRefusedError(self._unwelcome(status))
            return status, _parsed(text)
        raise UnreachableError(f"No search server answered: {', '.join(silent)}.")

    def _unwelcome(self, status: int) -> str:
        if not self._user:
            return f"{self.url} requires a user and password (status {status}). Set log_shipper_user and log_shipper_password."
        if status == 401:
            return f"{self.url} rejected the password of {self._user} (status 401). Fix log_shipper_user or log_shipper_password."
        return (
            f"{self.url} denied access to {self._user} (status 403). Allow the user to manage index templates, "
            "and to create documents and data streams under logs-kafka.*."
        )


def make_context(ca_file: str) -> ssl.SSLContext:
    """Return a context that verifies a server."""
    context = ssl.create_default_context(cafile=ca_file or None)
    if ca_file:
        # By default, Python 3.13 rejects a CA without a key usage, and Elasticsearch created such CAs until 2025.
        context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context


def _distrust(url: str, why: str) -> str:
    return f"The certificate of {url} is not trusted: {why}. Set log_shipper_ca to the CA's certificate."


def _parsed(text: str) -> Any:
    try:
        return json.loads(text)
    except ValueError:
        return text[:300]


def _reason(answer: Any) -> str:
    error = answer.get("error", answer) if isinstance(answer, dict) else answer
    return str(error.get("reason", error) if isinstance(error, dict) else error)[:500]


def same_words(template: Mapping[str, Any]) -> dict[str, Any]:
    """Return a template in a canonical form for comparison."""
    body = {key: value for key, value in template.items() if not _is_added(key, value)}
    inner = dict(body.get("template") or {})
    settings = {
        name if name.startswith("index.") else f"index.{name}": value
        for name, value in flatten_settings(inner.get("settings") or {}).items()
    }
    inner["settings"] = dict(sorted(settings.items()))
    # For a data stream, only its presence matters: the server adds its timestamp field and whether it is hidden.
    return {
        **body,
        "template": inner,
        "data_stream": "data_stream" in template,
        "priority": int(template.get("priority") or 0),
    }


def _is_added(key: str, value: Any) -> bool:
    return key not in SETTABLE or (key in DEFAULTS and value == DEFAULTS[key])


def flatten_settings(settings: Mapping[str, Any], prefix: str = "") -> dict[str, str]:
    """Return nested settings as {a.b: string}, as the server does."""
    found: dict[str, str] = {}
    for key, value in settings.items():
        if isinstance(value, Mapping):
            found.update(flatten_settings(value, f"{prefix}{key}."))
        else:
            found[f"{prefix}{key}"] = str(value).lower() if isinstance(value, bool) else str(value)
    return found
