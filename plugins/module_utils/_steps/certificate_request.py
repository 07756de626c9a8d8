# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Request a certificate from another authority than the cluster's own. The private key is created on the host, and never leaves it."""

from __future__ import annotations

import os
import time
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base.identity import find_certificates
from .._files.compare import read_text
from .._files.directories import make_directory
from .._host.certificate import find_flaw, read_certificate
from .._results.certificate_requests import RequestResult
from .certificate_files import find_fault, find_new_key, request_certificate

ARGUMENTS = {
    "owner": {"type": "dict"},  # for the action plugin
    "path": {"type": "path", "required": True},
    "trust": {"type": "path", "required": True},
    "subject": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "required": True},
    "supplied": {"type": "str", "default": ""},
}


class RequestOptions(TypedDict):
    """The options that the action passes to kafka_certificate_request."""

    path: str
    trust: str
    subject: str
    names: list[str]
    supplied: str


def request_missing(module: AnsibleModule) -> RequestResult:
    """Return a request if the host needs a certificate that is not signed yet, why, and whether peers accept the present one."""
    params: RequestOptions = module.params
    fault = find_fault(params["path"], params["trust"], params["names"][0])
    reason = fault or _find_flaw(params)
    key = find_new_key(params["path"])
    before = os.path.exists(key)
    if _is_signed(params, before) or not reason:
        return {"changed": False, "reason": "", "usable": True, "request": ""}
    request = ""
    if not module.check_mode:
        make_directory(os.path.dirname(key))
        request = request_certificate(module, params["path"], params["subject"], params["names"])
    return {"changed": not before, "reason": reason, "usable": not fault, "request": request}


def _find_flaw(params: RequestOptions) -> str:
    """Return why a valid certificate has to be renewed; the authority may have given it another subject."""
    certificate = read_certificate(params["path"], params["trust"], params["names"][0])
    return find_flaw(certificate, certificate.principal, params["names"], time.time())


def _is_signed(params: RequestOptions, has_key: bool) -> bool:
    """Return whether the supplied certificate is a new one, for the key that waits for it or for the one in use."""
    installed = find_certificates(read_text(params["path"]) or "")
    return bool(params["supplied"] and (has_key or installed)) and installed != find_certificates(params["supplied"])
