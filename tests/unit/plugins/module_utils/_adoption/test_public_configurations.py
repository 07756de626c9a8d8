"""The adoption's checks on 20 configurations of secured KRaft clusters from public repositories (docs/testing.md has the method).

Each becomes the smallest cluster that it describes, with real stores. The expected reasons are model-labelled.
"""

from __future__ import annotations

import re
from functools import cache
from pathlib import Path

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._config.listener import read_listeners
from tests.lab.stores import Identity
from tests.unit.plugins.module_utils._adoption.found import KEYTOOL, hide_secrets, make_process, read_security
from tests.unit.plugins.module_utils._adoption.test_plan import adopt, render

FOLDER = Path(__file__).parents[4] / "fixtures/secured"
SECRET = "planted-secret"
AUTHORITY = Identity("CN=Example CA")
REFUSED = {
    "01": "sasl.enabled.mechanisms = SASL_PLAINTEXT: is enabled on SASL_SSL, but Apache Kafka has no such mechanism",
    "03": "GSSAPI: is enabled on BROKER, but Kerberos is not supported",
    # These two run all nodes on one machine.
    "04": "kafka_address = localhost: a loopback address",
    "08": "kafka_address = localhost: a loopback address",
    "05": "ConfluentServerAuthorizer: is not one of the classes of Apache Kafka",
    # Its repository does not have the JAAS file.
    "11": "the JAAS settings of SASL_PLAINTEXT have no username and password",
    "13": "GSSAPI: is enabled on SASL_SSL, but Kerberos is not supported",
    "15": "Separate the users with semicolons",
}

pytestmark = pytest.mark.skipif(not KEYTOOL, reason="needs Java's keytool")


@cache
def make_store(is_pem, is_trust, subject):
    if is_trust:
        return AUTHORITY.chain.encode() if is_pem else AUTHORITY.format_trust_store("JKS", SECRET)
    identity = Identity(subject, AUTHORITY)
    return (identity.format_key() + identity.chain).encode() if is_pem else identity.format_pkcs12(SECRET)


def make_node(given, jaas, subject, folder):
    """Return the process of a node, whose files are written to a folder."""
    folder.mkdir()
    properties = {key: value.replace("/srv/kafka", str(folder)) for key, value in given.items()}
    for key, path in properties.items():
        if match := re.fullmatch(r"(.*)(ssl\.(key|trust)store\.)location", key):
            kind = properties.get(f"{match[1]}{match[2]}type") or properties.get(f"{match[2]}type")
            Path(path).write_bytes(make_store(kind == "PEM", match[3] == "trust", subject))
    process = make_process(int(properties["node.id"]), properties["process.roles"], "/srv/data")
    process["properties"] = {**properties, "log.dirs": "/srv/data"}
    if jaas:
        (folder / "jaas.conf").write_text(jaas, encoding="utf-8")
        process["jvm_options"].append(f"-Djava.security.auth.login.config={folder}/jaas.conf")
    return process


def make_cluster(case, folder):
    """Return the broker, and its controller if that is another node; the quorum has only this one voter."""
    nodes = {"node-1": (case["properties"], case.get("jaas"))}
    if "controller" in case:
        nodes["node-2"] = case["controller"], case.get("controller_jaas")
    host, (controller, _jaas) = list(nodes.items())[-1]
    port = next(item.bound.port for item in read_listeners(controller) if item.audience == "controllers")
    found = {}
    for name, (given, jaas) in nodes.items():
        own = {key: value for key, value in given.items() if not key.startswith("controller.quorum.")}
        own["controller.quorum.voters"] = f"{controller['node.id']}@{host}:{port}"
        found[name] = hide_secrets(read_security(make_node(own, jaas, case.get("subject", "CN=node"), folder / name)))
    return found


@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.yml")), ids=lambda path: path.stem)
def test_a_cluster_is_taken_over_as_it_is_or_gets_its_reason(path, tmp_path):
    case = yaml.safe_load(path.read_text(encoding="utf-8"))
    plan = adopt(make_cluster(case, tmp_path))
    assert SECRET not in str(plan)
    if path.stem in REFUSED:
        assert REFUSED[path.stem] in " ".join(plan.problems or plan.lines)
        return
    assert plan.problems == []
    rendered = render(plan.files)["node-1"]
    kept = [
        key for key in case["properties"] if re.match(r"(advertised\.)?listener|sasl|ssl|super|allow|authorizer", key)
    ]
    assert set(kept) <= rendered.keys()
    assert read_listeners(rendered)[0].advertised == read_listeners(case["properties"])[0].advertised
