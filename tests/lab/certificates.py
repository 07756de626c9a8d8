"""Certificates as others see them, by openssl, and as the probe reports them."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

from tests.lab.live import Live

TEXTFILES = "/var/lib/node_exporter/textfile"


def read_serials(live: Live, names: Iterable[str], ports: Iterable[int]) -> dict[tuple[str, int], str]:
    """Return the serial number of the certificate on these ports of these nodes."""
    script = "openssl s_client -connect {}:{} </dev/null 2>/dev/null | openssl x509 -noout -serial"
    places = [(name, port) for name in names for port in ports]
    return {place: live.run(live.monitors[0], script.format(*place)).strip().partition("=")[2] for place in places}


def issue_certificate(authority: Path, folder: Path, subject: str, days: int = 1) -> str:
    """Return a client's key and certificate, issued as docs/security.md says. With 0 days, it expires at once."""
    key, request, certificate = (folder / name for name in ("key", "csr", "crt"))
    for command in (
        f"req -newkey rsa:3072 -nodes -keyout {key} -out {request} -subj {subject}",
        f"x509 -req -in {request} -CA {authority}/ca.crt -CAkey {authority}/ca.key -days {days} -out {certificate}",
    ):
        subprocess.run(["openssl", *command.split()], check=True, capture_output=True)
    return key.read_text(encoding="utf-8") + certificate.read_text(encoding="utf-8")


def probe_metric(live: Live, name: str, series: str) -> list[float]:
    """Run the probe of a node, and return the values of the series that begin so."""
    text = live.run(name, f"systemctl restart kafka-probe.service; cat {TEXTFILES}/kafka_*.prom")
    return [float(value) for value in re.findall(rf"^{re.escape(series)}\S* (\S+)$", text, re.MULTILINE)]
