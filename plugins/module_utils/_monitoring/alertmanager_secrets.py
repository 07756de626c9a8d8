# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Move secrets out of Alertmanager's configuration, wherever it can read them from a file."""

from __future__ import annotations

import re
from typing import Any

# The places of the secrets that Alertmanager reads from a file if their key ends with _file. The name alone does not decide: `url` is
# also the link of a Slack button, or a key of the user's own, and only Slack's `api_url` has a file.
_HAS_FILE = re.compile(
    r"""
    \w+/(smtp_)?(auth_password|auth_secret)
    | \w+/(alert_source_token|api_key|api_secret|app_token|bot_token|service_key|token|token_id|user_key|webhook_url)
    | (webhook|incidentio)_configs/url | slack_configs/api_url | pagerduty_configs/routing_key
    | \w+/http_config/(bearer_token|basic_auth/password|authorization/credentials|oauth2/client_(secret|certificate_key))
    | \w+/(smtp_|http_config/(oauth2/)?)?tls_config/key
    """,
    re.VERBOSE,
)
# It is no secret, and with update_message, Alertmanager accepts only this address, and only in the configuration itself.
SLACK_API = "https://slack.com/api/chat.postMessage"


class Secrets:
    """Moves secrets out of the configuration into files, and refers to these."""

    def __init__(self, folder: str) -> None:
        """Start without secrets."""
        self._folder = folder
        self.files: list[dict[str, str]] = []

    def without(self, name: str, keys: tuple[str, ...], value: Any) -> Any:
        """Return a value with a file's path in place of each secret; `keys` lead to it, beginning with its integration."""
        if isinstance(value, list):
            return [self.without(f"{name}-{index}", keys, item) for index, item in enumerate(value)]
        if not isinstance(value, dict):
            return value
        return dict(self._entry(f"{name}-{key}", (*keys, str(key)), item) for key, item in value.items())

    def _entry(self, name: str, keys: tuple[str, ...], item: Any) -> tuple[str, Any]:
        if _HAS_FILE.fullmatch("/".join(keys)) and isinstance(item, (str, int)) and item != SLACK_API:
            path = f"{self._folder}/{name}"
            self.files.append({"path": path, "content": str(item)})
            return f"{keys[-1]}_file", path
        return keys[-1], self.without(name, keys, item)
