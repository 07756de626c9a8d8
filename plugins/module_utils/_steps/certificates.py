# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the certificates of a host valid. Private keys that are created on the host never leave it."""

from __future__ import annotations

import os
import time
from typing import Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base.identity import find_certificates, format_principal, has_only_certificates, list_certificates
from .._files.atomic import replace_file
from .._files.compare import read_text
from .._files.directories import make_directory
from .._files.textfile import Gauge, render_metrics
from .._host.certificate import find_expiry, find_flaw, read_certificate, read_subject
from .._results.components import CertificateDetails
from .certificate_files import (
    CertificateEntry,
    correct_access,
    find_fault,
    find_new_key,
    install_certificate,
    request_certificate,
)

CERTIFICATE = {
    "path": {"type": "path", "required": True},
    "name": {"type": "str", "required": True},
    "group": {"type": "str", "default": "root"},
}
ARGUMENTS = {
    # For the action plugin.
    "folder": {"type": "path", "required": True},
    "days": {"type": "int", "default": 397},
    "owner": {"type": "str", "default": ""},
    "mode": {"type": "str", "default": "own", "choices": ["own", "csr", "files"]},
    "cluster": {"type": "str", "required": True},
    "names": {"type": "list", "elements": "str", "required": True},
    "certificates": {"type": "list", "elements": "dict", "required": True, "options": CERTIFICATE},
    "trust": {"type": "path", "required": True},
    "metrics": {"type": "path"},
    "authority": {"type": "str", "default": ""},
    "signed": {"type": "dict", "default": {}},
    "supplied": {"type": "str", "default": ""},
    "private_key": {"type": "str", "default": "", "no_log": True},
}


class CertificatesOptions(TypedDict, total=False):
    """The options of kafka_certificates. The action sees them before the defaults are added."""

    folder: str
    days: int
    owner: str
    mode: str
    cluster: str
    names: list[str]
    certificates: list[CertificateEntry]
    trust: str
    metrics: Optional[str]
    authority: str
    signed: dict[str, str]
    supplied: str
    private_key: str


class CertificatesResult(CertificateDetails, total=False):
    """The result of kafka_certificates."""

    installed: list[str]
    requests: dict[str, str]
    warnings: list[str]


def keep_certificates(module: AnsibleModule) -> CertificatesResult:
    """Trust the authority, install signed certificates, and return why others are missing or have to be renewed."""
    params: CertificatesOptions = module.params
    trusted = _trust_authority(module)
    result = _keep_own(module) if params["mode"] == "own" else _keep_supplied(module)
    outdated = {*result["reasons"], *result["installed"]}
    valid = [item for item in params["certificates"] if item["path"] not in outdated]
    corrected = [correct_access(module, item) for item in valid]
    measured = not result["reasons"] and _write_expiry(module)
    return {"changed": bool(trusted or outdated or any(corrected) or measured), "trusted": trusted, **result}


def _write_expiry(module: AnsibleModule) -> bool:
    """Write when the certificates and the authority expire, for node_exporter; return whether that differed."""
    params: CertificatesOptions = module.params
    if not params["metrics"]:
        return False
    gauge = Gauge("kafka_tls_certificate_expiry_timestamp_seconds", "When a certificate on this host expires.")
    for item in params["certificates"]:
        for path, ends in find_expiry(item["path"], params["trust"], params["names"][0]).items():
            gauge.add(int(ends), path=path)
    text = render_metrics([gauge])
    differs = read_text(params["metrics"]) != text
    if differs and not module.check_mode:
        make_directory(os.path.dirname(params["metrics"]))
        replace_file(params["metrics"], text)
    return differs


def _trust_authority(module: AnsibleModule) -> bool:
    """Write the authority's certificates; return whether they differed. The preflight refuses to drop one that is still needed."""
    params: CertificatesOptions = module.params
    path, authority = params["trust"], params["authority"]
    text = read_text(path) or ""
    before, wanted = find_certificates(text), find_certificates(authority)
    if before and not before & wanted:
        module.fail_json(
            msg=f"{path} trusts a certificate authority that the control node does not have. Copy {params['folder']} "
            "from the control node that set up this host, and run again."
        )
    # In another order, they are the same for Kafka, which would otherwise be restarted.
    if before == wanted and has_only_certificates(text):
        return False
    if not module.check_mode:
        make_directory(os.path.dirname(path))
        replace_file(path, authority)
    return True


def _keep_own(module: AnsibleModule) -> CertificatesResult:
    """Install what the cluster's own authority has signed, and return requests for the rest."""
    params: CertificatesOptions = module.params
    for path, text in params["signed"].items():
        item = next(item for item in params["certificates"] if item["path"] == path)
        install_certificate(module, item, (read_text(find_new_key(path)) or "") + text)
        os.unlink(find_new_key(path))
    reasons = {item["path"]: reason for item in params["certificates"] if (reason := _find_reason(params, item))}
    # The authority decides on subject and names.
    requests = {} if module.check_mode else {path: request_certificate(module, path, "/CN=request") for path in reasons}
    return {"reasons": reasons, "installed": list(params["signed"]), "requests": requests}


def _find_reason(params: CertificatesOptions, item: CertificateEntry) -> str:
    """Return why a certificate has to be issued, or an empty string."""
    fault = find_fault(item["path"], params["trust"], params["names"][0])
    if fault:
        return fault
    certificate = read_certificate(item["path"], params["trust"], params["names"][0])
    if certificate.issuer != read_subject(list_certificates(params["authority"])[0]):
        return f"signed by {certificate.issuer}"
    return find_flaw(certificate, format_principal(item["name"], params["cluster"]), params["names"], time.time())


def _keep_supplied(module: AnsibleModule) -> CertificatesResult:
    """Install the certificate from another authority in each file that does not have it."""
    params: CertificatesOptions = module.params
    reasons = {item["path"]: reason for item in params["certificates"] if (reason := _find_new(params, item["path"]))}
    key = _find_key(params)
    if module.check_mode or not reasons or not (key and params["supplied"]):
        return {"reasons": reasons, "installed": [], "requests": {}}
    for item in params["certificates"]:
        if item["path"] in reasons:
            install_certificate(module, item, key + params["supplied"])
    if os.path.exists(pending := find_new_key(params["certificates"][0]["path"])):
        os.unlink(pending)
    return {"reasons": {}, "installed": list(reasons), "requests": {}}


def _find_new(params: CertificatesOptions, path: str) -> str:
    """Return why a file has to be written, or an empty string. Until a request is signed, the previous certificate stays."""
    if not os.path.exists(path):
        return "missing"
    differs = list_certificates(read_text(path) or "") != list_certificates(params["supplied"])
    return f"a different certificate is in {params['folder']}" if params["supplied"] and differs else ""


def _find_key(params: CertificatesOptions) -> str:
    """Return the private key of the supplied certificate: from the control node, of the request, or from a file that has it.

    A request may be signed again, for the key that is in use.
    """
    paths, supplied = [item["path"] for item in params["certificates"]], find_certificates(params["supplied"])
    requested = read_text(find_new_key(paths[0])) or ""
    texts = [text for path in paths if (text := read_text(path))]
    copies = [text for text in texts if params["mode"] == "csr" or find_certificates(text) == supplied]
    return params["private_key"] or requested or "".join(text.partition("-----BEGIN CERT")[0] for text in copies[:1])
