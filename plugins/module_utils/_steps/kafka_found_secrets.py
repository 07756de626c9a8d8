# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the stores and secrets of a node of a found cluster on its host, and derive the logins of the tools from them.

While another installation runs the node, its files are the source. Afterwards the copies are, so an operator renews a certificate there.
"""

from __future__ import annotations

import hashlib
import json
import os
import ssl
from dataclasses import asdict
from typing import Optional

from ansible.module_utils.basic import AnsibleModule

from .._admin.found_login import Login, read_stored
from .._base.errors import InputError
from .._base.identity import FOUND_FOLDER, LOGINS_FILE, TOOLS_FOLDER, name_client_file
from .._base.mechanisms import LOGIN_MODULES
from .._config import jaas
from .._config.found import SECRETS_FILE
from .._config.links import Link
from .._config.listener import find_setting
from .._files.atomic import replace_file
from .._files.compare import read_bytes
from .._files.java_properties import parse_properties, write_properties
from .._host.found_settings import KEYS, TRUST, Settings, read_settings
from .._host.info import read_text
from .._host.installation import read_predecessor_settings
from .._host.key_stores import StoreError, describe_leaf, read_chain, read_identity, read_trusted
from .._host.process_state import CONFIG_FOLDER, OPTIONS, PROPERTIES, parse_options
from .._results.components import FileDetails
from .._results.config_files import PathAccess
from .config_files import make_directory, set_attributes

ARGUMENTS = {"metadata_log_dir": {"type": "path", "required": True}, "java_home": {"type": "path", "required": True}}
OWNER, GROUP = "root", "kafka"
MODE = 0o640


class SecretsResult(FileDetails, total=False):
    """The result of kafka_found_secrets."""

    diff: dict[str, str]


def keep_secrets(module: AnsibleModule) -> SecretsResult:
    """Write the files that differ; return their paths, never their content."""
    theirs = read_predecessor_settings(module.params["metadata_log_dir"])
    settings = theirs or _read_own(module.params["java_home"])
    if settings is None:  # only in check mode, where an earlier step has not written the node's files
        return _report([LOGINS_FILE])
    wanted = _list_copies(theirs) if theirs else {SECRETS_FILE: read_bytes(SECRETS_FILE) or b""}
    differing = {path: content for path, content in wanted.items() if read_bytes(path) != content}
    source, stored = _digest_source(settings), read_stored()
    is_stale = stored.get("source") != source or not all(map(os.path.exists, stored["files"]))
    if module.check_mode and (differing or is_stale):
        return _report([*differing, *[LOGINS_FILE] * is_stale])
    folders = [path for path in (FOUND_FOLDER, TOOLS_FOLDER) if make_directory(module, _describe_access(path, 0o750))]
    differing |= _derive_logins(settings, source) if is_stale else {}
    for path, content in differing.items():
        replace_file(path, content, MODE, OWNER, GROUP)
    # An operator may have put files there that Kafka could not read, or that everyone could.
    present = (entry.path for entry in os.scandir(FOUND_FOLDER) if entry.is_file(follow_symlinks=False))
    corrected = [path for path in present if set_attributes(module, _describe_access(path, MODE))]
    return _report([*folders, *differing, *corrected])


def _describe_access(path: str, mode: int) -> PathAccess:
    return {"path": path, "mode": f"{mode:04o}", "owner": OWNER, "group": GROUP}


def _report(paths: list[str]) -> SecretsResult:
    return {
        "changed": bool(paths),
        "changed_files": paths,
        "diff": {"prepared": "\n".join(f"write {path}" for path in paths)},
    }


def _read_own(java_home: str) -> Optional[Settings]:
    properties = parse_properties(read_text(os.path.join(CONFIG_FOLDER, PROPERTIES)))
    options = parse_options(read_text(os.path.join(CONFIG_FOLDER, OPTIONS)))
    return read_settings(properties, options, java_home, {}, "/") if properties else None


def _list_copies(settings: Settings) -> dict[str, bytes]:
    copies = {copy: read_bytes(path) or b"" for path, copy in settings.name_copies().items()}
    return {**copies, SECRETS_FILE: write_properties(settings.list_secrets()).encode()}


def _digest_source(settings: Settings) -> str:
    """Return a digest of all that the logins depend on, which is the same for the original files and for their copies."""
    files = {copy: hashlib.sha256(read_bytes(path) or b"").hexdigest() for path, copy in settings.name_copies().items()}
    source = [settings.list_public(), settings.list_secrets(), settings.is_broker, files]
    return hashlib.sha256(json.dumps(source, sort_keys=True).encode()).hexdigest()


def _derive_logins(settings: Settings, source: str) -> dict[str, bytes]:
    """Return the files of the tools. LOGINS_FILE comes last, so that a run that is killed leaves them marked as stale."""
    files: dict[str, str] = {}
    logins = {}
    try:
        for role, link in settings.links.items():
            login, pems = _derive_login(settings, link)
            logins[role] = asdict(login)
            files |= {**pems, name_client_file(role): write_properties(_list_client_properties(link, login))}
        stored = {"source": source, "files": list(files), "logins": logins, "expiry": _find_expiry(settings)}
    except (StoreError, ValueError) as problem:
        fix = f"Correct the store, or its password in {SECRETS_FILE}"
        raise InputError(f"A key store or trust store of this node cannot be read: {problem}. {fix}") from problem
    return {path: text.encode() for path, text in {**files, LOGINS_FILE: json.dumps(stored, indent=1)}.items()}


def _derive_login(settings: Settings, link: Link) -> tuple[Login, dict[str, str]]:
    """Return the login of a link, and the PEM files that it names."""
    entries = jaas.find_entries(settings.read_jaas(), link.listener, link.mechanism) if link.mechanism else ()
    user, password = (jaas.find_option(entries, name) for name in ("username", "password"))
    if not link.has_tls:
        return Login(link.mechanism, user, password), {}
    trust, identity = f"{TOOLS_FOLDER}/{link.role}-trust.pem", f"{TOOLS_FOLDER}/{link.role}.pem"
    trusted = read_trusted(settings.find_store(link.listener, TRUST) or settings.default_trust, settings.java_home)
    files = {trust: "".join(f"{certificate}\n" for certificate in trusted)}
    if store := settings.find_store(link.listener, KEYS):
        files[identity] = read_identity(store, settings.java_home)
    checks_names = find_setting(settings.properties, "ssl.endpoint.identification.algorithm", link.listener) != ""
    return Login(link.mechanism, user, password, trust, identity if store else "", checks_names), files


def _list_client_properties(link: Link, login: Login) -> dict[str, str]:
    properties = {"security.protocol": link.protocol}
    if login.mechanism:
        entry = jaas.format_entry(LOGIN_MODULES[login.mechanism], {"username": login.user, "password": login.password})
        properties |= {"sasl.mechanism": login.mechanism, jaas.PROPERTY: entry}
    for kind, path in ((TRUST, login.trust), (KEYS, login.identity)):
        properties |= {f"ssl.{kind}.type": "PEM", f"ssl.{kind}.location": path} if path else {}
    return properties if login.checks_names else {**properties, "ssl.endpoint.identification.algorithm": ""}


def _find_expiry(settings: Settings) -> dict[str, float]:
    """Return when the certificate of each key store expires, and the last CA of each trust store; by path, or else by property."""
    copies = settings.name_copies()
    expiry: dict[str, float] = {}
    for (kind, store), key in settings.list_stores().items():
        if kind == KEYS:
            ends = [describe_leaf(read_chain(store, settings.java_home)[0])[1]]
        else:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.load_verify_locations(cadata="\n".join(read_trusted(store, settings.java_home)))
            ends = [ssl.cert_time_to_seconds(str(item["notAfter"])) for item in context.get_ca_certs()]
        name = copies.get(store.path, key)
        if ends:
            expiry[name] = min(expiry.get(name, max(ends)), max(ends))  # one file may be both kinds of store
    return expiry
