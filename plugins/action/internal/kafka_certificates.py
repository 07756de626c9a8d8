# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module kafka_certificates, with certificates from an external authority, or sign its requests with the cluster's own CA."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ...module_utils._base.identity import DAYS
from ...module_utils._steps.certificates import CertificatesOptions, CertificatesResult
from ...plugin_utils._authority import KEY, NEXT_KEY, create_authority, read_authority, require_lasting, sign_request
from ...plugin_utils._supplied import find_files, locate_owner, read_key, read_public
from ...plugin_utils._vault import make_reader

MODULE = "kraftops.kafka.kafka_certificates"
CREATED = (
    "Created a certificate authority in {folder}. Back up this folder, and keep it out of version control, or encrypt ca.key "
    "with Ansible Vault."
)


class ActionModule(ActionBase):
    """Only the control node has the authority's key; only the host has the keys that it created."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> CertificatesResult:
        """Return the module's result."""
        super().run(tmp, task_vars)
        # Plain copies, because templated values may be lazy or tagged.
        arguments: CertificatesOptions = json.loads(json.dumps(self._task.args, default=str))
        keep = self._keep_own if arguments.get("mode", "own") == "own" else self._keep_supplied
        return keep(arguments, task_vars)

    def _keep_own(self, arguments: CertificatesOptions, task_vars: dict[str, Any] | None) -> CertificatesResult:
        """Sign what the host requests."""
        folder, days = arguments["folder"], int(arguments.get("days", DAYS))
        missing = not self._task.check_mode and not read_authority(folder)
        if missing:
            require_lasting(folder, task_vars)
        created = missing and create_authority(folder, arguments["cluster"], days)
        arguments["authority"] = read_authority(folder)
        result = self._module(arguments, task_vars)
        requests = result.pop("requests", {})
        if requests:
            names = {item["path"]: item["name"] for item in arguments["certificates"]}
            keys = self._read_keys(folder, task_vars)
            subjects = {path: (arguments["cluster"], names[path]) for path in requests}
            signed = {
                path: sign_request(arguments["authority"], keys, request, subjects[path], arguments["names"], days)
                for path, request in requests.items()
            }
            second = self._module({**arguments, "signed": signed}, task_vars)
            result = second if second.get("failed") else {**result, "changed": True}
        if created:
            result["warnings"] = [*result.get("warnings", []), CREATED.format(folder=folder)]
        return result

    def _keep_supplied(self, arguments: CertificatesOptions, task_vars: dict[str, Any] | None) -> CertificatesResult:
        """Hand over the certificate from the folder, and its private key only if the host needs it."""
        owner, read = locate_owner(arguments), make_reader(self, task_vars)
        arguments |= read_public(arguments, read)
        result = self._module(arguments, task_vars)
        if result.get("reasons") and owner["mode"] == "files" and not self._task.check_mode:
            result = self._module({**arguments, "private_key": read_key(owner, read)}, task_vars)
        if result.get("reasons") and not self._task.check_mode:
            raise AnsibleActionFail(
                f"{find_files(owner)[0]} is missing, or does not match the key on this host. "
                "Run kraftops.kafka.site, which requests a certificate."
            )
        return result

    def _module(self, arguments: CertificatesOptions, task_vars: dict[str, Any] | None) -> CertificatesResult:
        result: CertificatesResult = self._execute_module(MODULE, module_args=arguments, task_vars=task_vars)
        return result

    def _read_keys(self, folder: str, task_vars: dict[str, Any] | None) -> list[str]:
        """Return the authority's key, and that of its successor if there is one; Ansible decrypts them."""
        path = Path(folder, KEY)
        if not path.exists():
            raise AnsibleActionFail(
                f"{path} is missing, so no certificate can be issued. Copy it from the control node that set up this cluster. "
                "If your company's CA signs the certificates, set kafka_tls_mode to csr or files again."
            )
        read = make_reader(self, task_vars)
        return [read(str(item)) for item in (path, Path(folder, NEXT_KEY)) if item.exists()]
