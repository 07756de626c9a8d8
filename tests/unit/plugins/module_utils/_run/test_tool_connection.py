"""What operators type, and the address and the login with which a shell then starts Java."""

from __future__ import annotations

import subprocess

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import tools
from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import ADMIN_FILE, CLIENT_FILE

FILES = {
    "admin": f"security.protocol=SSL\nssl.keystore.location={ADMIN_FILE}\n",
    "shop": "#security.protocol=SSL\r\n security.protocol = sasl_ssl \r\nsasl.mechanism: SCRAM-SHA-512",
    "old shop": "security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256\n",
    "partner": "security.protocol=SSL\n",
    "tuning": "isolation.level=read_committed\n",
    "elsewhere": "bootstrap.servers=other\\:1\n",
}
LISTENERS = {"old": {"port": 9097, "mechanisms": ["SCRAM-SHA-256"]}, "partners": {"port": 9098, "protocol": "SSL"}}


def brokers(port):
    return ",".join(f"broker-{number}:{port}" for number in (1, 2, 3))


def connect(port, file):
    return f"--bootstrap-server {brokers(port)} --command-config {file}"


@pytest.fixture(params=["sh", "bash"])
def call(request, inventory, tmp_path):
    """Return a function that runs a command with echo in place of Java, and returns the arguments for the class, and the errors."""
    inventory.set("all", kafka_security="tls+scram").set("brokers", kafka_listeners=LISTENERS)
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)

    def run(command, host="broker-1"):
        name = command.split()[0]
        [script] = [
            file["content"] for file in tools(inventory.model(), host, "echo")["files"] if file["path"].endswith(name)
        ]
        (tmp_path / name).write_text(script.replace(CLIENT_FILE, "admin"))
        environment = {"PATH": "/usr/bin:/bin", "HOME": str(tmp_path)}
        done = subprocess.run(
            ["/bin/bash", "-c", f"{request.param} ./{command}"],
            cwd=tmp_path,
            env=environment,
            capture_output=True,
            text=True,
            check=False,
        )
        assert (done.returncode == 0) == bool(done.stdout)
        return done.stdout.partition("libs/* ")[2].partition(" ")[2].strip(), done.stderr

    return run


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("kafka-console-consumer --consumer.config shop", connect(9094, "shop")),
        ("kafka-console-producer --producer.config=shop", connect(9094, "shop")),
        ("kafka-leader-election --admin.config 'old shop'", connect(9097, "old shop")),
        ("kafka-topics --command-config partner", connect(9098, "partner")),
        ("kafka-topics --command-config admin", connect(9096, "admin")),
        ("kafka-topics --config a=b", f"--config a=b {connect(9096, 'admin')}"),
        ("kafka-log-dirs --broker-list 1,2", f"--broker-list 1,2 {connect(9096, 'admin')}"),
        ("kafka-get-offsets --broker-list x:1", "--bootstrap-server x:1 --command-config admin"),
        ("kafka-cluster cluster-id -C x:1 -c shop", "cluster-id --bootstrap-controller x:1 --command-config shop"),
        ("kafka-features describe --command-config shop", f"{connect(9094, 'shop')} describe"),
        (
            "kafka-console-consumer --consumer-property=security.protocol=SSL",
            f"--consumer-property=security.protocol=SSL --bootstrap-server {brokers(9098)}",
        ),
        ("kafka-delete-records", connect(9096, "admin")),
        ("kafka-consumer-perf-test", connect(9096, "admin")),
        ("kafka-producer-perf-test", connect(9096, "admin")),
        (
            "kafka-producer-perf-test --producer.config elsewhere",
            "--bootstrap-server other:1 --command-config elsewhere",
        ),
    ],
)
def test_the_address_fits_the_login(call, command, expected):
    assert call(command) == (expected, "")


def test_an_own_login_needs_no_administrator_even_on_a_controller(call, tmp_path):
    (tmp_path / "admin").unlink()
    assert call("kafka-cluster --config shop", "controller-1") == (connect(9094, "shop"), "")


@pytest.mark.parametrize("address", ["localhost:9094", "broker-3:9097,broker-1:9097"])
def test_the_administrator_is_not_sent_to_a_listener_for_passwords(call, address):
    arguments, note = call(f"kafka-topics --bootstrap-server {address}")
    assert arguments == connect(9096, "admin")
    assert "the administrator's listener is used instead" in note


@pytest.mark.parametrize(
    ("options", "said"),
    [
        ("--bootstrap-server another-cluster:9094", "needs the login of an application"),
        ("--bootstrap-server localhost:9092", "has no listener at localhost:9092"),
        ("--command-config tuning", "ask for PLAINTEXT"),
        ("--command-config <(cat shop)", "Add --bootstrap-server"),
        ("--command-config missing", "cannot read missing"),
        ("--command-config ''", "needs a value"),
        ("--bootstrap-server", "needs a value"),
    ],
)
def test_a_call_that_cannot_work_ends_at_once(call, options, said):
    arguments, error = call(f"kafka-topics --list {options}")
    assert arguments == ""
    assert said in error


def test_an_older_kafka_gets_its_own_spelling(call, inventory):
    inventory.set("all", kafka_version="3.9.2")
    assert call("kafka-console-consumer --command-config shop")[0].endswith(":9094 --consumer.config shop")
    address = f"--producer-props bootstrap.servers={brokers(9096)}"
    assert call("kafka-producer-perf-test --topic a")[0] == f"{address} --topic a --producer.config admin"
    assert call("kafka-producer-perf-test --producer-props acks=1")[0].endswith(
        f"{address} acks=1 --producer.config admin"
    )


def test_a_plaintext_cluster_needs_no_login(call, inventory):
    inventory.set("all", kafka_security="plaintext", kafka_listeners=None)
    assert call("kafka-topics --command-config tuning") == (connect(9092, "tuning"), "")
    assert call("kafka-topics --bootstrap-server localhost:9092") == ("--bootstrap-server localhost:9092", "")
