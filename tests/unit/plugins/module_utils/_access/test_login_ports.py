"""The listeners on which passwords are tried."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._access.apply import find_login_ports
from ansible_collections.kraftops.kafka.plugins.module_utils._admin import tls
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint


def test_a_host_without_certificates_is_sent_to_site(monkeypatch, tmp_path):
    monkeypatch.setattr(tls, "TRUST_FILE", str(tmp_path / "trust.pem"))
    tls.make_context.cache_clear()
    module = SimpleNamespace(
        params={"clients": ["broker-1:9094"], "logins": []},
        parse_endpoint=lambda _option, text: Endpoint.parse(text),
    )
    with pytest.raises(
        AdminError, match=r"cannot be tried with this host's certificates: .*No such file.*Run kraftops\.kafka\.site"
    ):
        find_login_ports(module, Endpoint.parse("SSL://broker-1:9096"))
