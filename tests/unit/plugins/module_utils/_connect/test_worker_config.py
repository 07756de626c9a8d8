"""The files of a worker, and the script that prepares its start."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from cryptography.hazmat.primitives.serialization import pkcs12

from ansible_collections.kraftops.kafka.plugins.module_utils._connect.worker_config import (
    DEFAULTS,
    describe_files,
    is_managed,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._files.java_properties import parse_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.host_artifacts import KAFKA_PYTHON
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import ConnectGroup, Connection, Worker

ROLE = Path(__file__).resolve().parents[5] / "roles/kafka_connect"
LOGIN = {"security.protocol": "SASL_SSL", "sasl.jaas.config": "reference", "ssl.keystore.location": "/key"}


def describe(**settings):
    worker = Worker(
        "a", "orders", "2001:db8::1", "https://[2001:db8::1]:8083", 8083, 9406, "1g", "/opt/kafka", **settings
    )
    return describe_files(ConnectGroup("orders", ["a"], Connection(["b:9093"]), 3), {"a": worker}, "a", "4.3.2", LOGIN)


def test_users_can_set_only_the_defaults():
    files = describe(properties={"key.converter": "Mine"}, plugins=[{"plugin_path": "/p/1/plugin"}])
    properties = parse_properties(files["properties"] + files["login"])
    assert {key for key in properties if not is_managed(key)} == set(DEFAULTS)
    assert (properties["key.converter"], properties["plugin.path"]) == ("Mine", "/p/1/plugin")
    assert properties["rest.advertised.host.name"] == "[2001:db8::1]"


def test_neither_a_rollback_nor_a_connector_gets_the_login():
    files = describe()
    assert parse_properties(files["login"]) == {"sasl.jaas.config": "reference"}
    keys = [key for key in parse_properties(files["properties"]) if key.startswith(("sasl.", "producer."))]
    assert keys == ["producer.security.protocol"]


def test_workers_get_the_admin_library_of_the_nodes():
    assert yaml.safe_load((ROLE / "vars/main.yml").read_text("utf-8"))["__kafka_connect_python_version"] == KAFKA_PYTHON


@pytest.mark.skipif(not shutil.which("keytool"), reason="needs Java")
def test_a_start_derives_stores_that_its_properties_open(tmp_path):
    (tmp_path / "tls").mkdir()
    for name in ("connect.properties", "login.properties", "jvm.options", "unit"):
        (tmp_path / name).write_text(f"{name}=1\n")
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key -out tls/trust.pem"
    subprocess.run(request.split(), cwd=tmp_path, check=True)
    (tmp_path / "tls/worker.pem").write_text((tmp_path / "key").read_text() + (tmp_path / "tls/trust.pem").read_text())
    command = [
        "sh",
        ROLE / "files/prepare-start",
        tmp_path,
        Path(shutil.which("keytool")).parents[1],
        tmp_path / "unit",
    ]
    subprocess.run(command, env={**os.environ, "RUNTIME_DIRECTORY": str(tmp_path)}, check=True)
    loaded = parse_properties((tmp_path / "worker.properties").read_text())
    own, trusted = (
        pkcs12.load_pkcs12(Path(loaded[f"{store}.location"]).read_bytes(), loaded[f"{store}.password"].encode())
        for store in ("listeners.https.ssl.keystore", "listeners.https.ssl.truststore")
    )
    assert own.key
    assert [item.certificate for item in trusted.additional_certs] == [own.cert.certificate]
    assert {"connect.properties", "login.properties"} <= loaded.keys()
    assert "tls/worker.pem" in (tmp_path / "loaded").read_text()
