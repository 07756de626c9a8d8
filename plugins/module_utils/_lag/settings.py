# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The settings of the built-in lag exporter for one cluster, as the role kafka_exporter writes them."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace

from .._admin.found_login import Login
from .._base.endpoint import Endpoint, Security
from .._base.units import read_go_seconds
from .._monitoring.lag_filters import Filters

# The same as for kafka_exporter, so that both use one environment file.
PASSWORD_VARIABLE = "SASL_USER_PASSWORD"  # noqa: S105 - its name


@dataclass(frozen=True)
class Settings:
    """Where the exporter reads, and where it serves."""

    listen: Endpoint
    bootstrap: list[Endpoint]
    login: Login
    filters: Filters
    interval: float
    """Seconds from the start of one reading to that of the next."""


def parse_settings(text: str, password: str) -> Settings:
    """Return the settings in a file's text."""
    given = json.loads(text)
    security = Security(given["protocol"])
    return Settings(
        listen=Endpoint.parse(given["listen"]),
        bootstrap=[replace(Endpoint.parse(server), security=security) for server in given["bootstrap"]],
        login=Login(password=password, **given["login"]),
        filters=Filters(**given["filters"]),
        interval=read_go_seconds(given["interval"]),
    )
