# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The security settings that a found cluster cannot have, as far as its properties tell."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from .._base.mechanisms import KERBEROS, MECHANISMS, OAUTH, WITH_PASSWORD
from .._base.versions import minor_of
from . import oauth
from .foreign_listeners import Loss
from .found import AUTHORIZER, PROVIDERS
from .links import MECHANISM_KEYS, read_links
from .listener import ENABLED, find_setting, format_prefix, read_listeners
from .property_types import base_name, split_list
from .security import AUTHORIZER as STANDARD_AUTHORIZER

ONLY_MONITOR = "Otherwise, the collection can still monitor the cluster (docs/monitor_existing_cluster.md)"
NO_KERBEROS = "Kerberos is not supported: the collection manages no keytabs, and its tools cannot log in with one"
_SECURITY = "org.apache.kafka.common.security"
# Kafka 4.0 has removed this package.
_OLD_PACKAGE = f"{oauth.PACKAGE}.secured"
_OLD_HANDLER = f"{_OLD_PACKAGE}.OAuthBearerValidatorCallbackHandler"
_UNSECURED = f"{oauth.PACKAGE}.internals.unsecured"
# The classes of Apache Kafka that each property may name. Other vendors also use names that begin with org.apache.kafka.
CLASSES = {
    AUTHORIZER: (STANDARD_AUTHORIZER,),
    "principal.builder.class": (f"{_SECURITY}.authenticator.DefaultKafkaPrincipalBuilder",),
    "sasl.client.callback.handler.class": (
        f"{_SECURITY}.authenticator.SaslClientCallbackHandler",
        f"{oauth.PACKAGE}.internals.OAuthBearerSaslClientCallbackHandler",
    ),
    "sasl.login.callback.handler.class": (
        f"{oauth.PACKAGE}.OAuthBearerLoginCallbackHandler",
        f"{_OLD_PACKAGE}.OAuthBearerLoginCallbackHandler",
        f"{_UNSECURED}.OAuthBearerUnsecuredLoginCallbackHandler",
    ),
    "sasl.login.class": (
        f"{_SECURITY}.authenticator.DefaultLogin",
        f"{oauth.PACKAGE}.internals.OAuthBearerRefreshingLogin",
    ),
    "sasl.oauthbearer.jwt.retriever.class": tuple(
        f"{oauth.PACKAGE}.{kind}JwtRetriever" for kind in ("ClientCredentials", "Default", "File", "JwtBearer")
    ),
    oauth.VALIDATOR_KEY: (oauth.VALIDATOR,),
    oauth.HANDLER_KEY: (
        f"{_SECURITY}.plain.internals.PlainServerCallbackHandler",
        f"{_SECURITY}.scram.internals.ScramServerCallbackHandler",
        oauth.HANDLER,
        _OLD_HANDLER,
        f"{_UNSECURED}.OAuthBearerUnsecuredValidatorCallbackHandler",
    ),
    "security.providers": (),
    "ssl.engine.factory.class": (
        f"{_SECURITY}.ssl.DefaultSslEngineFactory",
        f"{_SECURITY}.ssl.CommonNameLoggingSslEngineFactory",
    ),
}
CONFIG_PROVIDERS = tuple(f"{PROVIDERS}.{kind}ConfigProvider" for kind in ("File", "Directory", "EnvVar"))
STORE_TYPES = ("JKS", "PKCS12", "PEM", "JCEKS")
# Kafka 4.4 does not start without issuer and audience, unless these properties allow it.
_UNVERIFIED = {
    oauth.ISSUER: "sasl.oauthbearer.allow.unverified.issuer",
    oauth.AUDIENCE: "sasl.oauthbearer.allow.unverified.audience",
}


def find_limits(properties: Mapping[str, str], is_broker: bool, version: str) -> Iterator[Loss]:
    """Yield the properties that the collection cannot run a node of this Kafka version with."""
    yield from _check_classes(properties, version)
    for listener in read_listeners(properties):
        key = (
            format_prefix(listener.name) + ENABLED if format_prefix(listener.name) + ENABLED in properties else ENABLED
        )
        for mechanism in (name for name in listener.mechanisms if name not in MECHANISMS):
            why = NO_KERBEROS if mechanism == KERBEROS else "Apache Kafka has no such mechanism"
            fix = f"Move its clients to SCRAM or {OAUTH}, and list only those mechanisms. {ONLY_MONITOR}"
            yield Loss(key, mechanism, f"is enabled on {listener.name}, but {why}", fix)
        if OAUTH in listener.mechanisms:
            yield from _check_oauth(properties, listener.name, version)
    for link in read_links(properties, is_broker).values():
        if link.mechanism and link.mechanism not in WITH_PASSWORD:
            why = (
                NO_KERBEROS
                if link.mechanism == KERBEROS
                else "the tools log in as the nodes do, and they cannot get a token"
            )
            fix = f"Let the nodes log in to each other with a password or a certificate. {ONLY_MONITOR}"
            yield Loss(MECHANISM_KEYS[link.role], link.mechanism, why, fix)


def _check_classes(properties: Mapping[str, str], version: str) -> Iterator[Loss]:
    used = [f"config.providers.{name}.class" for name in split_list(properties.get("config.providers", ""))]
    for key, text in properties.items():
        name, value = base_name(key), text.strip()
        allowed = CONFIG_PROVIDERS if key in used else CLASSES.get(name)
        if value and allowed is not None and value not in allowed:
            why = "is not one of the classes of Apache Kafka that the collection can take over"
            fix = (
                f"Use {allowed[0]} on the nodes" if allowed and name != oauth.HANDLER_KEY else "Remove it on the nodes"
            )
            yield Loss(key, value, why, f"{fix}, if clients keep their names and rights without it. {ONLY_MONITOR}")
        elif value.startswith(_OLD_PACKAGE) and minor_of(version) >= (4, 0):
            yield Loss(key, value, "Kafka 4.0 has removed this class", f"Use {value.replace('.secured', '')}")
        elif name in ("ssl.keystore.type", "ssl.truststore.type") and value and value.upper() not in STORE_TYPES:
            fix = f"Use a store of the type JKS, PKCS12 or PEM. {ONLY_MONITOR}"
            yield Loss(key, value, "is a type of store that cannot be copied and read as a file", fix)


def _check_oauth(properties: Mapping[str, str], listener: str, version: str) -> Iterator[Loss]:
    prefix = format_prefix(listener, OAUTH)
    handler = properties.get(prefix + oauth.HANDLER_KEY, "").strip()
    if not handler or handler.startswith(_UNSECURED):
        why = f"{listener} accepts tokens without a signature, so anyone can log in as any user"
        fix = f"Set it to {oauth.HANDLER}, together with {oauth.KEYS_URL}, or remove the mechanism {OAUTH}"
        yield Loss(prefix + oauth.HANDLER_KEY, handler, why, fix)
    elif handler == oauth.HANDLER and minor_of(version) >= (4, 4):
        for key, waiver in _UNVERIFIED.items():
            if not any(find_setting(properties, name, listener, OAUTH) for name in (key, waiver)):
                yield Loss(
                    prefix + key,
                    "",
                    f"missing, so Kafka {version} would not start",
                    "Set it to the value in the tokens",
                )
