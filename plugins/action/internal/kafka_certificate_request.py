# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module kafka_certificate_request for a certificate of this host, and store the request on the control node."""

from __future__ import annotations

import json
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._results.certificate_requests import RequestResult
from ...module_utils._results.host_report import CertificateQuestion
from ...module_utils._steps.certificate_request import RequestOptions
from ...plugin_utils._supplied import find_files, read_chain, store_request
from ...plugin_utils._vault import make_reader


class ActionModule(ActionBase):
    """The control node has the folder from which a person takes the requests."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> RequestResult:
        """Return the module's result, with the file that waits for a signature."""
        super().run(tmp, task_vars)
        owner: CertificateQuestion = json.loads(json.dumps(self._task.args["owner"], default=str))
        arguments: RequestOptions = {
            "path": owner["path"],
            "trust": owner["trust"],
            "subject": f"/O={owner['cluster']}/CN={owner['name']}",
            "names": owner["names"],
            "supplied": read_chain(owner, make_reader(self, task_vars)),
        }
        result: RequestResult = self._execute_module(module_args=arguments, task_vars=task_vars)
        request = result.pop("request", "")
        if request:
            store_request(owner, request)
        return {**result, "file": str(find_files(owner)[1])}
