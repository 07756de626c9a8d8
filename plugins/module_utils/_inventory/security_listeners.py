# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse the variables that describe listeners and their logins."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from .._base import values
from .._base.addresses import is_loopback
from .._base.identity import has_only_certificates, list_certificates
from .._base.mechanisms import KERBEROS, MECHANISMS, SCRAM_512
from .._base.values import BadValueError
from .._config.listener import EVERYWHERE
from .._config.oauth import FOLDER
from .._model.settings import ListenerSettings, OAuthSettings
from .cluster_external_variables import parse_file

_NAME = re.compile("[a-z][a-z0-9_]*")
_OWN_LISTENERS = ("client", "client_tls", "controller", "controller_tls", "internal")
# Kafka reads the allowed URLs from a list with commas.
_KEYS_URL = re.compile(r"(https?)://(\[[^\]]+\]|[^\s/:@?#,]+)(:[0-9]+)?([/?][^\s,#]*)?")
# Members of a JSON Web Key that are private or symmetric (RFC 7518, section 6).
_SECRET_MEMBERS = {"d", "k"}
OAUTH_EXAMPLE = "{issuer: 'https://sso.example.com', audience: kafka, jwks_url: 'https://sso.example.com/keys'}"
Parsers = Mapping[str, Callable[[Any], Any]]


def parse_mechanisms(value: Any) -> list[str]:
    """Return SASL mechanisms in upper case, without duplicates."""
    mechanisms = values.parse_elements(value or 0, _parse_mechanism, "mechanisms", f'["{SCRAM_512}"]')
    return list(dict.fromkeys(mechanisms))


def _parse_mechanism(value: Any) -> str:
    name = values.parse_text(value).upper()
    if name not in MECHANISMS:
        why = "Kerberos is not supported" if name == KERBEROS else "not a supported mechanism"
        raise BadValueError(why, f"Use {', '.join(MECHANISMS[:-1])} or {MECHANISMS[-1]}")
    return name


def parse_oauth(value: Any) -> OAuthSettings:
    """Return the settings of OAUTHBEARER, with the paths of their files on the hosts; nothing for an empty mapping."""
    settings: OAuthSettings = _parse_keys(value, _OAUTH)
    if not settings:
        return {}
    required = ("issuer", "audience") if settings.get("verify_audience", True) else ("issuer",)
    if settings.get("audience") and "audience" not in required:
        raise BadValueError("has an audience, but verify_audience is false", "Remove one of them")
    if missing := [key for key in required if not settings.get(key)]:
        why = f"has no {' and no '.join(missing)}, so brokers would accept tokens that were issued for other services"
        waiver = ". Only if the issuer's tokens have no claim aud, set verify_audience: false in place of audience"
        fix = f"Set {' and '.join(missing)}, as in {OAUTH_EXAMPLE}"
        raise BadValueError(why, fix + waiver if "audience" in missing else fix)
    if bool(settings.get("jwks_url")) == bool(settings.get("jwks_file")):
        raise BadValueError("needs exactly one source of the issuer's keys", "Set either jwks_url or jwks_file")
    if settings.get("ca_file") and not settings.get("jwks_url", "").startswith("https:"):
        raise BadValueError("ca_file is used only with an https address in jwks_url", "Remove ca_file")
    settings = {
        "jwks_url": "",
        "jwks_file": "",
        "ca_file": "",
        **settings,
        "user_claim": settings.get("user_claim") or "sub",
    }
    return settings | {
        "jwks_path": _name_copy(settings["jwks_file"], "json"),
        "ca_path": _name_copy(settings["ca_file"], "pem"),
    }


def _name_copy(path: str, extension: str) -> str:
    return f"{FOLDER}/{hashlib.sha256(Path(path).read_bytes()).hexdigest()[:16]}.{extension}" if path else ""


def _parse_audience(value: Any) -> list[str]:
    names = [values.parse_text(item) for item in (value if isinstance(value, list) else [value])]
    if any("," in name for name in names):
        raise BadValueError("has a comma, at which Kafka would split it", "Use a list in YAML for several audiences")
    return list(filter(None, names))


def _parse_keys_url(value: Any) -> str:
    url = values.parse_text(value)
    match = _KEYS_URL.fullmatch(url)
    if not match:
        fix = "Use the jwks_uri of the issuer, without a login or a comma. For a file, use jwks_file"
        raise BadValueError("not a web address", fix, secret="@" in url)
    if match.group(1) == "http" and not is_loopback(match.group(2).strip("[]")):
        raise BadValueError("has no TLS, so anyone on the network could supply keys", "Use https, or use jwks_file")
    return url


def _read_text(path: str) -> str:
    try:
        return Path(path).read_text(encoding="utf-8")
    except (OSError, ValueError) as problem:
        raise BadValueError(f"{path} cannot be read as text", "Use a readable text file") from problem


def _parse_keys_file(value: Any) -> str:
    path = parse_file(value)
    text = _read_text(path)
    members: set[str] = set()
    try:
        for key in json.loads(text)["keys"]:
            members.update(key.keys())
    except (ValueError, TypeError, KeyError, AttributeError):
        members = set()
    if "kty" not in members:
        raise BadValueError(
            f"{path} is not a JSON Web Key Set", "Save the document at the issuer's jwks_uri, unencrypted"
        )
    if members & _SECRET_MEMBERS:
        raise BadValueError(f"{path} contains a private or symmetric key", "Keep only the issuer's public keys in it")
    return path


def _parse_ca_file(value: Any) -> str:
    path = parse_file(value)
    text = _read_text(path)
    if not (list_certificates(text) and has_only_certificates(text)):
        raise BadValueError(
            f"{path} must contain only certificates", "Save the CA's certificate in PEM format, unencrypted"
        )
    return path


def _parse_protocol(value: Any) -> str:
    protocol = str(value).upper()
    if protocol not in ("SASL_SSL", "SSL"):
        why = f"{protocol} is not a valid protocol for a client listener, which always uses TLS"
        raise BadValueError(why, "Use SASL_SSL (clients with passwords or tokens) or SSL (clients with certificates)")
    return protocol


_OAUTH: Parsers = {
    "issuer": values.parse_text,
    "audience": _parse_audience,
    "verify_audience": values.yes_or_no,
    "jwks_url": _parse_keys_url,
    "jwks_file": _parse_keys_file,
    "ca_file": _parse_ca_file,
    "user_claim": values.parse_text,
}
_LISTENER: Parsers = {
    "port": values.parse_port,
    "address": values.parse_address,
    "advertised_port": values.parse_port,
    "bind_address": values.bind_address,
    "protocol": _parse_protocol,
    "mechanisms": parse_mechanisms,
    "oauth": parse_oauth,
    "certificate": parse_file,
    "key": parse_file,
}


def _parse_keys(value: Any, parsers: Parsers) -> Any:
    """Return a mapping with each value parsed, whose type follows from `parsers`; an error names the key."""
    given, parsed = values.parse_mapping(value), {}
    if unknown := [key for key in given if key not in parsers]:
        raise BadValueError(f"unknown key {', '.join(unknown)}", f"Use {', '.join(parsers)}")
    for key, item in given.items():
        try:
            parsed[key] = parsers[key](item)
        except BadValueError as bad:
            fix = f"Write it as a list: {key}: [{item}]" if bad.why.startswith("a string, not a list") else bad.fix
            raise BadValueError(f"{key}: {bad.why}", fix, bad.secret) from bad
    return parsed


def parse_listeners(value: Any) -> dict[str, ListenerSettings]:
    """Return the entries of kafka_listeners by their name in Kafka. An empty address means the node's own."""
    listeners = {}
    for name, item in values.parse_mapping(value).items():
        try:
            listeners[_parse_name(name)] = _parse_listener(name, item)
        except BadValueError as bad:
            raise BadValueError(f"{name}: {bad.why}", bad.fix, bad.secret) from bad
    return listeners


def _parse_name(name: str) -> str:
    if not _NAME.fullmatch(name) or name in _OWN_LISTENERS:
        why = "the name of one of the collection's own listeners" if name in _OWN_LISTENERS else "not a name"
        raise BadValueError(
            why, "Use another name, made of lower-case letters, digits and underscores, such as external"
        )
    return name.upper()


def _parse_listener(name: str, value: Any) -> ListenerSettings:
    listener: ListenerSettings = _parse_keys(value, _LISTENER)
    if "port" not in listener:
        raise BadValueError("needs a port", f"Write {name}: {{port: 9097, address: broker-1.example.com}}")
    if listener.get("protocol") == "SSL" and (unused := [key for key in ("mechanisms", "oauth") if key in listener]):
        why = f"{' and '.join(unused)} would have no effect with protocol SSL, where clients log in with certificates"
        raise BadValueError(why, "Use protocol: SASL_SSL, or remove that")
    if listener.get("key") and not listener.get("certificate"):
        raise BadValueError(
            "has a key, but no certificate", "Set certificate to the file with the certificate and its issuers"
        )
    if listener.get("bind_address") in EVERYWHERE:
        del listener["bind_address"]
    defaults: ListenerSettings = {
        "address": listener.get("bind_address", ""),
        "advertised_port": listener["port"],
        "protocol": "SASL_SSL",
    }
    return {**defaults, **listener}
