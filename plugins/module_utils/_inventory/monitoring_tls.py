# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Whether monitoring programs use TLS, which all hosts must agree on."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from .._base.addresses import is_loopback
from .._base.monitoring_tls import GROUP, HOST_FILE, TRUST_FILE, WEB_FILE
from .._base.problems import Findings, list_hosts
from .._model.model import MonitoringTls
from .components import COMPONENTS, JMX_PROXY
from .variable_reader import HostReader

SWITCH, FOLDER = "monitoring_tls", "monitoring_tls_dir"
ARGUMENTS = sorted(f"{item.name}_arguments" for item in COMPONENTS if item.tls and item.tags)
AGENT_ADDRESS = "jmx_exporter_bind_address"
OPTION = "--web.config.file"


def read_monitoring_tls(readers: Mapping[str, HostReader], findings: Findings) -> Optional[MonitoringTls]:
    """Return what the programs need for TLS, or None without it."""
    secured = [host for host, reader in readers.items() if reader.get(SWITCH)]
    plain = [host for host in readers if host not in secured]
    if not secured:
        return None
    if plain:
        why = f"differs between hosts: true on {list_hosts(secured)}; false on {list_hosts(plain)}"
        findings.problem(("", SWITCH), None, why, "Set it once for all hosts, in the group all")
    for host in secured:
        _check_arguments(readers[host], findings)
    folders = sorted({readers[host].get(FOLDER) for host in secured})
    if len(folders) > 1:
        findings.problem(("", FOLDER), folders, "differs between hosts", "Set it once for all hosts, in the group all")
    return MonitoringTls(folders[-1] or _find_folder(readers[secured[0]]), HOST_FILE, TRUST_FILE, WEB_FILE, GROUP)


def check_jmx_proxy(reader: HostReader, findings: Findings) -> None:
    """Report a Kafka host whose proxy would have no certificate, or could be bypassed."""
    if not reader.get(JMX_PROXY):
        return
    if not reader.get(SWITCH):
        why = f"the proxy needs the certificate that {SWITCH} creates"
        findings.problem((reader.host, JMX_PROXY), True, why, f"Set {SWITCH}: true for all hosts")
    elif not is_loopback(address := reader.get(AGENT_ADDRESS)):
        why = "Kafka's metrics can still be read without TLS at this address"
        fix = "Set it to 127.0.0.1; this requires a rolling restart"
        findings.warning("metrics_without_tls", (reader.host, AGENT_ADDRESS), address, why, fix)


def _check_arguments(reader: HostReader, findings: Findings) -> None:
    """Report a --web.config.file that the user passes, because a program accepts that option only once."""
    for name in ARGUMENTS:
        given = reader.given(name)
        for argument in given if isinstance(given, list) else ():
            if str(argument).partition("=")[0] == OPTION:
                why = f"{SWITCH} sets this option too"
                findings.problem((reader.host, name), argument, why, f"Remove it, or set {SWITCH}: false")


def _find_folder(reader: HostReader) -> str:
    """Return the folder of the CA, next to the clusters' CA folders. No cluster's name begins with an underscore."""
    return f"{reader.given('inventory_dir') or '.'}/.kafka_tls/_monitoring"
