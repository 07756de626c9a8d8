# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Files with a private key and its certificate: create the key, test the certificate as a peer would, and replace the file."""

from __future__ import annotations

import os
import ssl
from collections.abc import Iterable
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base.addresses import ip_of
from .._base.programs import run_program
from .._files.atomic import flush_file, flush_folder, replace_file
from .._files.compare import read_text
from .._host.certificate import read_certificate

# The only kind of key for which every supported Kafka and OpenSSL agree on a small, fast certificate.
NEW_KEY = ("-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes")
SECRET_UMASK, SECRET_MODE, GROUP_MODE = 0o077, 0o600, 0o640


class CertificateEntry(TypedDict):
    """An entry of the option `certificates`."""

    path: str
    name: str
    group: str


def find_fault(path: str, trust: str, host: str) -> str:
    """Return why peers would not accept the certificate in a file, or an empty string."""
    if not os.path.exists(path):
        return "missing"
    try:
        read_certificate(path, trust, host)
    except ssl.SSLError as problem:
        return f"not valid: {getattr(problem, 'verify_message', '') or problem.reason or problem}"
    return ""


def find_new_key(path: str) -> str:
    """Return where the private key is until its certificate is signed."""
    return f"{path}.key"


def request_certificate(module: AnsibleModule, path: str, subject: str, names: Iterable[str] = ()) -> str:
    """Return a request to sign the private key for a certificate; create the key if there is none."""
    key = find_new_key(path)
    # A power failure can leave the file empty, because openssl writes it in place.
    source = ("-key", key) if read_text(key) else (*NEW_KEY, "-keyout", key)
    alternatives = f"subjectAltName={','.join(map(_format_name, names))}"
    wanted = ["-addext", alternatives, "-addext", "extendedKeyUsage=serverAuth,clientAuth"] if names else []
    command = [module.get_bin_path("openssl", required=True), "req", "-new", *source, "-subj", subject, *wanted]
    done = run_program(*command, umask=SECRET_UMASK)
    if done.code:
        module.fail_json(msg=f"openssl could not create a key for {path}: {done.err.strip()}")
    flush_file(key)
    flush_folder(os.path.dirname(key))
    return done.out


def _format_name(name: str) -> str:
    return f"{'DNS' if ip_of(name) is None else 'IP'}:{name}"


def install_certificate(module: AnsibleModule, item: CertificateEntry, content: str) -> None:
    """Replace a file by a private key and its certificate, after a test as a peer would do it."""
    path, new = item["path"], f"{item['path']}.new"
    replace_file(new, content, SECRET_MODE)
    fault = find_fault(new, module.params["trust"], module.params["names"][0])
    if fault:
        module.fail_json(msg=f"The new certificate for {path} is {fault}. The previous one is unchanged.")
    replace_file(path, content, _mode_of(item), "root", item["group"])
    os.unlink(new)


def correct_access(module: AnsibleModule, item: CertificateEntry) -> bool:
    """Correct owner, group and mode of a certificate; return whether that was needed."""
    changed = module.set_owner_if_different(item["path"], "root", False)
    changed = module.set_group_if_different(item["path"], item["group"], changed)
    return bool(module.set_mode_if_different(item["path"], _mode_of(item), changed))


def _mode_of(item: CertificateEntry) -> int:
    """Return the mode of a file with a private key: only root, and its group if it has one, may read it."""
    return SECRET_MODE if item["group"] == "root" else GROUP_MODE
