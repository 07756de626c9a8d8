# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The SASL mechanisms with which clients log in."""

from __future__ import annotations

SCRAM_512, SCRAM_256, PLAIN, OAUTH = MECHANISMS = ("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER")
SCRAM = (SCRAM_512, SCRAM_256)
WITH_PASSWORD = (*SCRAM, PLAIN)
# Kafka's default wherever a mechanism is not named.
KERBEROS = "GSSAPI"
_PACKAGE = "org.apache.kafka.common.security"
LOGIN_MODULES = {
    **dict.fromkeys(SCRAM, f"{_PACKAGE}.scram.ScramLoginModule"),
    PLAIN: f"{_PACKAGE}.plain.PlainLoginModule",
    OAUTH: f"{_PACKAGE}.oauthbearer.OAuthBearerLoginModule",
}


def name_hash(mechanism: str) -> str:
    """Return the hash function of a SCRAM mechanism, as hashlib names it."""
    return f"sha{mechanism.rpartition('-')[2]}"
