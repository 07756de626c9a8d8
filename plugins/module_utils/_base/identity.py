# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Who is who in a secured cluster: the names in certificates, and where the certificates are."""

from __future__ import annotations

import re

FOLDER = "/etc/kafka/tls"
TRUST_FILE = f"{FOLDER}/trust.pem"
# Private key and certificate in one file, for Kafka, Python and command line tools alike.
NODE_FILE = f"{FOLDER}/node.pem"
ADMIN_FILE = f"{FOLDER}/admin.pem"
# How Kafka's own tools connect with it.
CLIENT_FILE = "/etc/kafka/client.properties"
# The beginning of the path of a listener's own key and certificate.
LISTENER_FILES = f"{FOLDER}/listener-"

# In a found cluster: the stores and secrets of the node, and the logins that the collection derives from them for its tools.
FOUND_FOLDER = "/etc/kafka/found"
TOOLS_FOLDER = f"{FOUND_FOLDER}/tools"
LOGINS_FILE = f"{TOOLS_FOLDER}/logins.json"

# Common names. Brokers and controllers share one, so that a new node changes no other node's list of super users.
NODE, ADMIN, MONITOR = "kafka-node", "kraftops-admin", "kraftops-monitor"
# The lifetime of certificates, where no variable sets it.
DAYS = 397

BEGIN, END = "-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----"
_CERTIFICATE = re.compile(f"{BEGIN}(.+?){END}", re.DOTALL)


def name_listener_file(listener: str) -> str:
    """Return the file with the key and the certificate of a listener that has its own."""
    return f"{LISTENER_FILES}{listener.lower()}.pem"


def name_client_file(role: str) -> str:
    """Return the file with which Kafka's own tools connect to the brokers or the controllers of a found cluster."""
    return f"{TOOLS_FOLDER}/{role}.properties"


def find_certificates(text: str) -> set[str]:
    """Return the certificates in a PEM file."""
    return set(list_certificates(text))


def list_certificates(text: str) -> list[str]:
    """Return the certificates in a PEM file in their order, without a private key, and with the same line breaks whoever wrote it."""
    bodies = ("".join(body.split()) for body in _CERTIFICATE.findall(text))
    return ["\n".join([BEGIN, *re.findall(".{1,64}", body), END]) for body in bodies]


def has_only_certificates(text: str) -> bool:
    """Return whether a PEM file has no key, and no block that is damaged or joined to another. Comments do no harm."""
    marks = [line for line in text.splitlines() if re.search("-----(BEGIN|END) ", line)]
    return marks == [BEGIN, END] * len(list_certificates(text))


def format_principal(name: str, cluster: str) -> str:
    """Return the name that Kafka gives to the owner of a certificate: its subject, the last part first (RFC 2253)."""
    return f"CN={name},O={cluster}"
