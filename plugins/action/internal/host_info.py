# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module host_info, add what only the control node knows, and return the error if the module cannot run."""

from __future__ import annotations

import contextlib
import datetime
import time
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase

from ...module_utils._files.lasting_folder import find_obstacle
from ...module_utils._results.host_report import CertificateOnHost, CertificateTexts, HostCertificate, HostReport
from ...plugin_utils._authority import read_authority
from ...plugin_utils._chain import describe_installed
from ...plugin_utils._listener_certificates import inspect_listener
from ...plugin_utils._preload import preload_run
from ...plugin_utils._role_steps import list_packages
from ...plugin_utils._supplied import inspect_certificate
from ...plugin_utils._vault import make_reader

# The parts of Ansible's error that the preflight uses to find the cause.
SAID = ("msg", "module_stderr", "module_stdout", "rc")

preload_run()


class ActionModule(ActionBase):
    """Bracket the host's clock with the control node's: the host's time was read between `asked` and `answered`.

    A host on which no module can run (sudo, Python) does not fail, so that the preflight judges it with all the others: the error is
    returned instead of the report.
    """

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module; both times are seconds since 1970 on the control node."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        arguments = dict(self._task.args)
        arguments.update(arguments.pop("questions", {}))
        if roles := [str(role) for role in arguments.get("roles", ())]:
            arguments["packages"] = list_packages(roles, self._loader, self._templar, task_vars or {})
        listener_certificates = arguments.pop("listener_certificates", None)
        asked_at = time.time()
        try:
            answer = self._execute_module("kraftops.kafka.host_info", arguments, task_vars=task_vars)
        except AnsibleConnectionFailure:
            raise
        except AnsibleError as problem:
            answer = {"failed": True, "msg": str(problem)}
        if answer.get("failed") and not answer.get("unreachable"):
            # Nested, because Ansible treats an rc or an exception in a result as a failure.
            answer = {"changed": False, "unread": {key: str(answer[key]) for key in SAID if answer.get(key)}}
        result.update(answer)
        if "report" in result:
            report: HostReport = result["report"]
            report["clock"].update({"asked": asked_at, "answered": time.time()})
            report["authority"] = ""
            with contextlib.suppress(ValueError):  # the findings say what is wrong with the file
                report["authority"] = read_authority(str(arguments.get("tls_dir") or ""))
            report["certificates"] = self._inspect(result["report"].get("certificates", []), task_vars)
            if listener_certificates:
                read, now = make_reader(self, task_vars), datetime.datetime.now(datetime.timezone.utc)
                report["listener_findings"] = []
                for files in listener_certificates:
                    report["listener_findings"] += inspect_listener(files, read, now)
        return result

    def _inspect(self, certificates: list[CertificateTexts], task_vars: dict[str, Any] | None) -> list[HostCertificate]:
        """Return the certificates of a host as data, with what the control node has for them."""
        if not certificates:
            return []
        read, now = make_reader(self, task_vars), datetime.datetime.now(datetime.timezone.utc)
        inspected = []
        for texts in certificates:
            installed = describe_installed(texts.pop("certificate"), texts.pop("trusted"))
            owner: CertificateOnHost = texts
            item: HostCertificate = {**owner, **inspect_certificate(owner, read, now), **installed}
            is_new = item["mode"] == "own" and not item["authorities"] and not item["trusted"]
            if is_new and (obstacle := find_obstacle(item["folder"], task_vars or {})):
                item["findings"].append((item["folder"], obstacle.why, obstacle.fix))
            inspected.append(item)
        return inspected
