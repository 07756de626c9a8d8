# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a single security property: the collection must not set it or depend on it, and its value must let clients connect."""

from __future__ import annotations

import difflib
import re

from .._base.mechanisms import MECHANISMS, OAUTH
from .._base.problems import Findings
from .._base.values import BadValueError
from .._config import jaas, oauth
from .._config.found import AUTHORIZER, IS_OPEN, SUPER_USERS
from .._config.handshake import CONTEXT, OF_JAVA, SUITES, TLS_12, TLS_13, VERSIONS
from .._config.listener import ENABLED, format_prefix
from .._config.property_types import base_name, split_list
from .._config.security import LIFETIME

# The beginnings of the names that the collection sets or depends on, and what to do instead.
OWNED = {
    (AUTHORIZER,): "Remove it: every cluster with TLS (kafka_security) has Kafka's standard authorizer",
    (IS_OPEN,): "Remove it, and grant permissions with kafka_users or kafka_acls",
    (SUPER_USERS,): "Set kafka_super_users instead",
    ("ssl.keystore.", "ssl.truststore.", "ssl.key.password"): (
        "Remove it. To use your own certificates, set kafka_tls_mode, or certificate in an entry of kafka_listeners"
    ),
    (
        "ssl.client.auth",
    ): "Remove it. For clients with certificates, add an entry with protocol: SSL to kafka_listeners",
    (ENABLED,): "Set kafka_sasl_mechanisms instead, or mechanisms in an entry of kafka_listeners",
    ("sasl.mechanism.",): "Remove it: with TLS, the nodes log in to each other with their certificates",
    (jaas.PROPERTY, oauth.HANDLER_KEY, oauth.VALIDATOR_KEY, "sasl.login.class", "sasl.login.callback.handler.class"): (
        "Remove it, and declare the logins with kafka_users and kafka_oauth"
    ),
    (oauth.ISSUER, "sasl.oauthbearer.allow.unverified.issuer"): "Set issuer in kafka_oauth instead",
    (oauth.AUDIENCE,): "Set audience in kafka_oauth instead",
    (oauth.ANY_AUDIENCE,): "Set verify_audience in kafka_oauth instead",
    (oauth.KEYS_URL,): "Set jwks_url or jwks_file in kafka_oauth instead",
    (oauth.USER_CLAIM,): "Set user_claim in kafka_oauth instead",
}
DELEGATION_KEYS = ("delegation.token.secret.key", "delegation.token.master.key")
OF_OAUTH = "sasl.oauthbearer."
BACKOFF, MAX_BACKOFF = (f"{OF_OAUTH}jwks.endpoint.retry.backoff.{end}" for end in ("ms", "max.ms"))
SMALLEST = {
    f"{OF_OAUTH}clock.skew.seconds": 0,
    f"{OF_OAUTH}jwks.endpoint.refresh.ms": 1,
    BACKOFF: 0,
    MAX_BACKOFF: 0,
    "sasl.server.max.receive.size": 1024,
}
# The canary uses a login for up to ten seconds. Kafka counts the end of a login in nanoseconds, which overflow after 292 years.
SHORTEST_LOGIN, LONGEST_LOGIN = 10_000, 10**12
# Java knows other values too, but nodes cannot connect to each other with them.
CHOICES = {CONTEXT: (TLS_13, TLS_12, "TLS"), "ssl.endpoint.identification.algorithm": ("https", "HTTPS", "")}

# Settings that switch off a check, as a property or as a parameter in a URL, each with what is given up and what to do instead.
CHECKS_OFF = {
    r"endpoint\.identification\.algorithm=$|(hostname[._]?verification(\.enabled)?|verify[._]?hostnames?)=false"
    r"|(ssl|tls)(Allow)?InvalidHostName(s|Allowed)=true": (
        "the check of host names, so anyone with a certificate from a trusted CA can pose as the server",
        "add the missing name to the server's certificate; for a node of the collection, list it in kafka_tls_names",
    ),
    r"(trustServerCertificate|trust[._]?all([._]?cert\w*)?|(tls|ssl)[._]?(insecure|AllowInvalidCertificates)|skip[._]?verify)=true"
    r"|(verifyServerCertificate|(ssl|tls)[._]verify|validate[._]certs|certificate\.check(\.enabled)?)=false"
    r"|ssl[._]?mode=trust|sslfactory=[a-z.]*NonValidatingFactory|strict[._]?host[._]?key[._]?checking=(no|false)": (
        "the check of the server's identity, so anyone on the network can pose as the server and read the login",
        "make the client trust the server's CA or key",
    ),
    r"ssl[._]?mode=disabled?|\b(useSSL|encrypt)=false": (
        "TLS, so anyone on the network can read and change the data",
        "use TLS with a check of the server's certificate",
    ),
    r"ssl\.allow\.(dn|san)\.changes=true": (
        "the check that a reloaded certificate keeps its subject and names, so a wrong one can lock out nodes or clients",
        "restart the node to load such a certificate",
    ),
}


def warn_checks_off(where: tuple[str, str], key: str, value: str, findings: Findings) -> None:
    """Warn about a setting that switches off a security check. Only the matching words are shown: the rest may be secret."""
    for pattern, (loss, remedy) in CHECKS_OFF.items():
        if found := re.search(rf"(?:{pattern})(?![\w-])", f"{key}={value.strip()}", re.IGNORECASE):
            is_parameter = found.start() > len(key)
            shown = None if is_parameter else found[0].partition("=")[2] or "''"
            fix = f"Remove {found[0] if is_parameter else 'it'}, and {remedy}"
            findings.warning("security_check_off", where, shown, f"switches off {loss}", fix)


def refuse_owned(key: str) -> None:
    """Raise BadValueError for a security property that the collection sets or depends on."""
    name = base_name(key)
    for beginnings, fix in OWNED.items():
        if name.startswith(beginnings):
            raise BadValueError("managed by the collection", fix)
    if name in DELEGATION_KEYS:
        why = "enables delegation tokens, with which a user could still log in after state: absent"
        raise BadValueError(why, "Remove it, and give each application a login in kafka_users")


def check_mechanism(key: str, listener: str) -> None:
    """Raise BadValueError if the key of a listener's property names a mechanism under which Kafka does not look for it."""
    name = base_name(key)
    mechanisms = MECHANISMS if name == LIFETIME else (OAUTH,) if name.startswith(OF_OAUTH) else ()
    known = [format_prefix(listener, mechanism) + name for mechanism in ("", *mechanisms)]
    if key not in known and not name.startswith("sasl.kerberos."):
        meant = difflib.get_close_matches(key.lower(), known, n=1, cutoff=0)[0]
        raise BadValueError("Kafka ignores the property with this mechanism in its name", f"Use {meant}")


def check_security_value(name: str, text: str) -> None:
    """Raise BadValueError for a value of the right type with which connections or logins would fail."""
    if name == VERSIONS and not set(split_list(text)) <= {TLS_12, TLS_13}:
        raise BadValueError("has a version that Java does not offer", f"Use {TLS_12}, {TLS_13} or both")
    if name == SUITES and (unknown := [suite for suite in split_list(text) if suite not in OF_JAVA]):
        close = difflib.get_close_matches(unknown[0].upper().replace("-", "_"), sorted(OF_JAVA), n=1, cutoff=0)[0]
        fix = f"Use Java's names, such as {close}, separated by commas"
        raise BadValueError(f"Java does not offer entry {split_list(text).index(unknown[0]) + 1} of this list", fix)
    if name in CHOICES and text not in CHOICES[name]:
        raise BadValueError("the nodes could not connect with it", f"Remove it, or use {CHOICES[name][0]}")
    if name == LIFETIME and text != "0" and not SHORTEST_LOGIN <= int(text) <= LONGEST_LOGIN:
        fix = f"Use {SHORTEST_LOGIN} to {LONGEST_LOGIN} milliseconds, or 0 for no limit"
        raise BadValueError("not a usable lifetime for a login", fix)
    if name in SMALLEST and int(text) < SMALLEST[name]:
        raise BadValueError("too small: logins would fail", f"Use {SMALLEST[name]} or more")
    if name == f"{OF_OAUTH}scope.claim.name" and not text.strip():
        raise BadValueError("empty, but a listener with OAuth needs a name here", "Remove it, or name a claim")
