# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a broker needs to verify OAuth tokens with Kafka's own classes: properties, JVM options and files."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from .._base.mechanisms import LOGIN_MODULES, OAUTH
from .._base.versions import minor_of
from .._model.settings import OAuthSettings
from .jaas import PROPERTY as JAAS
from .jaas import format_entry
from .listener import find_setting, format_prefix, read_listeners
from .property_types import split_list

FOLDER = "/etc/kafka/oauth"
PACKAGE = "org.apache.kafka.common.security.oauthbearer"
HANDLER_KEY, KEYS_URL = "sasl.server.callback.handler.class", "sasl.oauthbearer.jwks.endpoint.url"
VALIDATOR_KEY = "sasl.oauthbearer.jwt.validator.class"
ISSUER, AUDIENCE = "sasl.oauthbearer.expected.issuer", "sasl.oauthbearer.expected.audience"
USER_CLAIM = "sasl.oauthbearer.sub.claim.name"
# From this version on, Kafka starts without an audience only if this property allows it.
ANY_AUDIENCE, ANY_AUDIENCE_SINCE = "sasl.oauthbearer.allow.unverified.audience", (4, 4)
# Kafka's default handler accepts unsigned tokens.
HANDLER = f"{PACKAGE}.OAuthBearerValidatorCallbackHandler"
# The default validator of Kafka 4.1.0 and 4.1.1 checks no signature (CVE-2026-33557). Kafka ignores this property if its key has the
# prefix of a mechanism.
VALIDATOR, VALIDATOR_SINCE = f"{PACKAGE}.BrokerJwtValidator", (4, 1)
ALLOWED_URLS = "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls="


def build_properties(listener: str, settings: OAuthSettings, version: str) -> dict[str, str]:
    """Return the properties of the mechanism OAUTHBEARER on one listener."""
    options = {}
    if settings["ca_path"]:
        # With any option, the broker's own login builds a token, and fails without a subject. That token is never sent.
        options = {
            "ssl.truststore.location": settings["ca_path"],
            "ssl.truststore.type": "PEM",
            "unsecuredLoginStringClaim_sub": "unused",
        }
    own = {
        JAAS: format_entry(LOGIN_MODULES[OAUTH], options),
        HANDLER_KEY: HANDLER,
        KEYS_URL: name_keys_url(settings),
        ISSUER: settings["issuer"],
        USER_CLAIM: settings["user_claim"],
    }
    if settings.get("verify_audience", True):
        own[AUDIENCE] = ",".join(settings["audience"])
    elif minor_of(version) >= ANY_AUDIENCE_SINCE:
        own[ANY_AUDIENCE] = "true"
    return {format_prefix(listener, OAUTH) + key: value for key, value in own.items()} | _choose_validator(
        listener, version
    )


def _choose_validator(listener: str, version: str) -> dict[str, str]:
    return {format_prefix(listener) + VALIDATOR_KEY: VALIDATOR} if minor_of(version) >= VALIDATOR_SINCE else {}


def name_keys_url(settings: OAuthSettings) -> str:
    """Return the URL from which a broker loads the issuer's keys."""
    return str(settings["jwks_url"] or f"file:{settings['jwks_path']}")


def name_oauth_listeners(properties: Mapping[str, str]) -> list[str]:
    """Return the listeners of a node that accept tokens."""
    return [listener.name for listener in read_listeners(properties) if OAUTH in listener.mechanisms]


def add_validators(properties: Mapping[str, str], version: str) -> dict[str, str]:
    """Return the validator for each listener of a found cluster that relies on Kafka's default."""
    validators: dict[str, str] = {}
    for name in name_oauth_listeners(properties):
        if not find_setting(properties, VALIDATOR_KEY, name):
            validators.update(_choose_validator(name, version))
    return validators


def list_key_urls(properties: Mapping[str, str]) -> list[str]:
    """Return the URLs from which a node loads the keys of token issuers when it starts."""
    urls = (find_setting(properties, KEYS_URL, name, OAUTH) for name in name_oauth_listeners(properties))
    return list(dict.fromkeys(filter(None, urls)))


def allow_urls(options: Sequence[str], urls: Sequence[str]) -> list[str]:
    """Return JVM options that also allow these URLs. From Kafka 4.0 on, a node does not start with a URL that is not allowed."""
    if not urls:
        return list(options)
    own = [option.removeprefix(ALLOWED_URLS) for option in options if option.startswith(ALLOWED_URLS)]
    allowed = dict.fromkeys([*split_list("".join(own[-1:])), *urls])
    return [*(option for option in options if not option.startswith(ALLOWED_URLS)), ALLOWED_URLS + ",".join(allowed)]


def list_files(settings: OAuthSettings) -> Iterator[tuple[str, str]]:
    """Yield the path on the host and the path on the control node of each file.

    A file is named after the digest of its content. New content therefore changes a property, and is rolled out and back like one.
    """
    pairs = ((settings["jwks_path"], settings["jwks_file"]), (settings["ca_path"], settings["ca_file"]))
    return (pair for pair in pairs if pair[0])
