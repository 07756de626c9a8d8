"""What stands for a secret."""

from __future__ import annotations

import hashlib
import re

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import secrets as _secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import (
    Reference,
    digest_secret,
    reference_of,
    use_key,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._config.secret_values import is_secret

NAME = "ssl.keystore.password"


def test_a_guess_is_not_confirmed_without_the_key() -> None:
    use_key("a" * 64)
    first = digest_secret(NAME, "changeit")
    assert re.fullmatch("digest [0-9a-f]{16}", first)
    assert hashlib.sha256(f"{NAME}\0changeit".encode()).hexdigest()[:16] not in first
    use_key("b" * 64)
    assert digest_secret(NAME, "changeit") != first
    use_key("a" * 64)
    assert digest_secret(NAME, "changeit") == first


@pytest.mark.parametrize("nothing", [None, ""])
def test_a_process_without_the_key_of_the_run_has_one_of_its_own(nothing: str | None) -> None:
    before = digest_secret(NAME, "changeit")
    use_key(nothing)
    assert digest_secret(NAME, "changeit") == before
    assert re.fullmatch("[0-9a-f]{64}", _secrets._Key.value)


def test_equal_values_of_two_names_cannot_be_told() -> None:
    assert digest_secret(NAME, "x") != digest_secret("ssl.key.password", "x")


@pytest.mark.parametrize("host", ["broker-1", "a b, c", "1"])
def test_a_reference_stands_for_the_secret_in_every_comparison(host: str) -> None:
    text = Reference("kafka_properties", NAME, host, digest_secret(NAME, "planted")).as_text()
    assert text == f"SECRET kafka_properties[{NAME}] of {host}, {digest_secret(NAME, 'planted')}"
    assert reference_of(text) == Reference("kafka_properties", NAME, host, digest_secret(NAME, "planted"))
    assert digest_secret(NAME, text) == digest_secret(NAME, "planted")
    assert is_secret("log.dirs", (text,), None)


@pytest.mark.parametrize("value", [None, "", "SECRET", "SECRET x", "SECRET a[b] of c, digest 0"])
def test_other_values_are_no_reference(value: str | None) -> None:
    assert reference_of(value) is None
