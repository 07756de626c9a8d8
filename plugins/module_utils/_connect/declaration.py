# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derive all configs and secret files of a group of workers."""

from __future__ import annotations

from .._model.connect import ConnectGroup
from .._results.connect import ConnectDeclaration
from . import layout
from .connector_config import describe_connector
from .logins import SecretFiles, Secrets
from .mirror_config import describe_mirror


def declare_connect(connect: ConnectGroup, secrets: Secrets) -> ConnectDeclaration:
    """Return what the workers are to run, and the files that they need for it."""
    files = SecretFiles(secrets)
    login = files.describe_login(connect.connection, secrets.users.get(connect.connection.user, ""))
    connectors = [describe_connector(connect, connector, secrets, files) for connector in connect.connectors.values()]
    for mirror in connect.mirrors.values():
        connectors += describe_mirror(connect, mirror, secrets, files)
    for key, value in secrets.properties:
        files.store(f"{layout.USER}-{key}", value)
    return {"connectors": connectors, "login": login, "files": files.contents, "passwords": secrets.users}
