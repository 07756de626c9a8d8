"""The cluster has run with the inventory's TLS limits since its first start."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import ADMIN_FILE
from tests.lab.clients import CLIENTS, CONTROLLERS, NODES

OF_13, OF_12 = "-tls1_3 -ciphersuites TLS_AES_128_GCM_SHA256", "-tls1_2 -cipher ECDHE-ECDSA-AES256-GCM-SHA384"
OFFERS = (OF_13, OF_12, "-tls1_3 -ciphersuites TLS_AES_256_GCM_SHA384", "-tls1_2 -cipher ECDHE-ECDSA-AES128-GCM-SHA256")


@pytest.mark.parametrize(("port", "expected"), [(CLIENTS, OF_13), (CONTROLLERS, OF_13), (NODES, OF_12)])
def test_a_listener_accepts_only_its_version_and_suite(live, port, expected):
    client = f"openssl s_client -connect node-3:{port} -cert {ADMIN_FILE}"
    answers = {offer: live.run("node-1", f"{client} {offer} </dev/null 2>&1 || true") for offer in OFFERS}
    assert [offer for offer, answer in answers.items() if f"Cipher is {offer.split()[-1]}" in answer] == [expected]


def test_the_performance_test_of_this_version_connects(live):
    load = "--num-records 10 --record-size 10 --throughput -1 --producer-props acks=all"
    assert "10 records sent" in live.run("node-1", f"kafka-producer-perf-test --topic orders {load}")
