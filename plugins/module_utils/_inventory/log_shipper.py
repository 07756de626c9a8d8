# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the log shipper's variables before any host is contacted."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from .._base import values
from .._base.problems import Findings
from .variable_reader import HostReader

ENABLED, URLS, USER, PASSWORD = "log_shipper_enabled", "log_shipper_urls", "log_shipper_user", "log_shipper_password"
SETTINGS = (
    "log_shipper_batch_size",
    "log_shipper_ca",
    "log_shipper_event_size",
    "log_shipper_checkpoint_interval",
    PASSWORD,
    "log_shipper_queue_size",
    URLS,
    USER,
)


class Reader(HostReader):
    """Reads the log shipper's variables of one host."""

    def check(self, refused: Container[tuple[str, str]]) -> None:
        """Report settings that cannot work; variables in `refused` are already reported."""
        if (self.host, ENABLED) in refused or not self.get(ENABLED):
            return
        if any((self.host, name) in refused for name in SETTINGS):
            return
        for name in SETTINGS:
            self.get(name)
        if self.refused:
            return
        urls: list[str] = self.get(URLS)
        if not urls and not self._own.get(URLS):
            fix = "Set at least one address, such as https://search-1:9200"
            self.report(URLS, None, values.BadValueError(f"{ENABLED} is true, but no search server is set", fix))
        if bool(self.get(USER)) != bool(self.get(PASSWORD)):
            has, lacks = (USER, PASSWORD) if self.get(USER) else (PASSWORD, USER)
            self.report(lacks, None, values.BadValueError(f"missing, but {has} is set", "Set both or neither"))
        if self.get(PASSWORD) and any(url.startswith("http:") for url in urls):
            fix = "Use https, or a trusted network"
            why = "the password is sent over the network in plain text"
            self._findings.warning("password_without_tls", (self.host, URLS), urls, why, fix)


def check_shipper(
    groups: Any, hostvars: Mapping[str, Any], defaults: Any, refused: Container[tuple[str, str]], findings: Findings
) -> None:
    """Check the Kafka hosts of an inventory."""
    for host in dict.fromkeys(str(name) for name in groups.get("kafka") or [] if name in hostvars):
        Reader(host, hostvars[host], defaults, findings).check(refused)
