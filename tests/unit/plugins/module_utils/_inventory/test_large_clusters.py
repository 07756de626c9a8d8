"""From the inventory to the model: batches, plug-ins, tiered storage and garbage collectors."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import preflight_questions
from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.install import InstallError
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.source import plan_sources
from ansible_collections.kraftops.kafka.plugins.module_utils._config.endpoints import set_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.host_plugins import parse_plugins
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.uninstall import find_installed
from ansible_collections.kraftops.kafka.plugins.module_utils._steps.artifact_install import install_component
from tests.lab.plugins import pack_jar, pack_tar, publish_file

CONTROLLERS, BROKERS = ["c1", "c2", "c3"], ["b1", "b2", "b3"]
DIGEST = f"sha256:{'ab' * 32}"
PLUGIN = {"file": "core-1.tgz", "digest": DIGEST, "source": "https://mirror.example/plugins"}
TIERED = {"remote.log.storage.system.enable": True, "remote.log.storage.manager.class.name": "org.example.Storage"}
CLIENT = "rlmm.config.remote.log.metadata.common.client."
TOPIC = [{"name": "orders", "config": {"remote.storage.enable": True}}]


def check(brokers=tuple(BROKERS), **variables):
    hosts = [*CONTROLLERS, *brokers]
    groups = {"kafka": hosts, "kafka_controllers": CONTROLLERS, "kafka_brokers": list(brokers)}
    own = {host: {"kafka_node_id": number, "kafka_rack": f"r{host[1]}"} for number, host in enumerate(hosts)}
    return inventory_check(groups, {host: {"kafka_cluster_name": "orders", **own[host], **variables} for host in hosts})


def tiered(**properties):
    return {"kafka_broker_properties": {**TIERED, **properties}}


def describe(found, kind="problems"):
    return "\n".join(" ".join(map(str, item.values())) for item in found[kind])


def find_properties(found, host="b1", step=None):
    assert describe(found) == ""
    model = from_plain(found["model"])
    return complete_properties(model if step is None else set_steps(model, dict.fromkeys(model.nodes, step), []), host)[
        0
    ]


def find_client(properties):
    return {key.removeprefix(CLIENT): value for key, value in properties.items() if key.startswith(CLIENT)}


@pytest.mark.parametrize(
    ("variables", "text"),
    [
        *(
            ({"kafka_roll_batch_size": size}, "not a batch size Use 1 for one broker")
            for size in (0, -1, "all", True, 1.5)
        ),
        ({"kafka_roll_batch_size": "rack", "kafka_rack": None}, "brokers without a rack: b1, b2, b3"),
        ({"kafka_gc_options": ["-XX:+UseG1GC", "-XX:+UseZGC"]}, "-XX:+UseG1GC and -XX:+UseZGC select different"),
        ({"kafka_java_options": ["-cp", "/opt/plugins/*"]}, "list your jars in kafka_plugins"),
        ({"kafka_plugins": [{"file": "a.jar"}]}, "a.jar has no valid digest"),
        ({"kafka_plugins": [{**PLUGIN, "file": "../a.jar"}]}, "file is not the name of a jar or an archive"),
        ({"kafka_plugins": [{**PLUGIN, "url": "x"}]}, "unknown: url"),
        ({"kafka_plugins": [PLUGIN, PLUGIN]}, "core-1.tgz is listed twice"),
        ({"kafka_plugins": [{"file": "a.jar", "digest": DIGEST}]}, "a plug-in has no official address"),
        ({"kafka_plugins": [{**PLUGIN, "source": "/nowhere"}]}, "not found in /nowhere on the control node"),
        ({"kafka_plugin_dirs": ["/var/lib/kafka/data/cache"]}, "overlaps /var/lib/kafka/data"),
        ({"kafka_plugin_dirs": ["/home/ops/cache"]}, "a directory that systemd hides"),
        ({"kafka_broker_properties": {"remote.log.storage.system.enable": True}}, "no storage plug-in of its own"),
        (
            tiered(**{"remote.log.storage.manager.class.path": "/opt/a/*:/home/ops/tiered/*"}),
            "systemd hides from kafka.service",
        ),
        (tiered(**{"rsm.config.credentials.file": "/root/key"}), "systemd hides from kafka.service"),
        (tiered(**{"rsm.config.fetch.chunk.cache.path": "/data/cache"}), "Add that directory to kafka_plugin_dirs"),
        (tiered(**{f"{CLIENT}ssl.keystore.location": "/home/ops/a.jks"}), "systemd hides from kafka.service"),
        *(
            (tiered(**{"rsm.config.fetch.chunk.cache.path": path}), "a plug-in may empty its cache at every start")
            for path in ("/var/lib/kafka/data/", "/var/lib/kafka/data/a", "/srv/../var/lib/kafka", "/var/log/kafka")
        ),
        (
            {
                **tiered(**{"rsm.config.fetch.chunk.cache.path": "/srv/a", "rsm.config.storage.root": "/srv/a/remote"}),
                "kafka_plugin_dirs": ["/srv/a"],
            },
            "overlaps /srv/a/remote",
        ),
        (tiered(**{"remote.log.metadata.common.client.ssl.protocol": "TLS"}), f"Use {CLIENT}ssl.protocol"),
        (
            {
                **tiered(**{"remote.log.storage.manager.class.path": "/opt/a/*"}),
                "kafka_plugins": [{**PLUGIN, "tiered_storage": True}],
            },
            "the collection sets it",
        ),
        (
            {"kafka_topics": TOPIC},
            "orders: remote.storage.enable is true, but tiered storage is not enabled on b1, b2, b3",
        ),
    ],
)
def test_a_mistake_is_refused(variables, text):
    assert text in describe(check(**variables))


@pytest.mark.parametrize(
    "variables",
    [
        {"kafka_roll_batch_size": "5", "kafka_rack": None},
        {"kafka_gc_options": ["-XX:+UseG1GC", "-XX:-UseG1GC", "-XX:+UseZGC", "-XX:+UseMaximumCompactionOnSystemGC"]},
        {**tiered(**{"rsm.config.fetch.chunk.cache.path": "/data/cache/a"}), "kafka_plugin_dirs": ["/data/cache"]},
        {**tiered(), "kafka_topics": TOPIC},
    ],
)
def test_the_way_out_is_accepted(variables):
    assert describe(check(**variables)) == ""


def test_a_directory_that_the_plug_in_may_only_read_gets_a_warning():
    found = check(**tiered(**{"rsm.config.storage.root": "/mnt/remote"}))
    assert (describe(found), "is read-only for kafka.service" in describe(found, "warnings")) == ("", True)


@pytest.mark.parametrize("listed", [[], ["/var/cache/kafka/chunks"]])
def test_a_cache_that_no_run_creates_gets_a_warning(listed):
    found = check(
        **tiered(**{"rsm.config.fetch.chunk.cache.path": "/var/cache/kafka/chunks"}), kafka_plugin_dirs=listed
    )
    assert (describe(found), "does not create" in describe(found, "warnings")) == ("", not listed)


def test_the_metadata_client_connects_as_the_broker_does():
    found = check(**tiered())
    assert find_client(find_properties(found)) == {
        "bootstrap.servers": "b1:9096",
        "security.protocol": "SSL",
        "ssl.keystore.location": "/etc/kafka/tls/node.pem",
        "ssl.keystore.type": "PEM",
        "ssl.truststore.location": "/etc/kafka/tls/trust.pem",
        "ssl.truststore.type": "PEM",
    }
    ports = [find_client(find_properties(found, step=step))["bootstrap.servers"] for step in range(4)]
    assert ports == ["b1:9092", "b1:9092", "b1:9096", "b1:9096"]


@pytest.mark.parametrize(
    "own",
    [{f"{CLIENT}ssl.keystore.location": "/etc/own.jks"}, {"remote.log.metadata.manager.class.name": "org.example.Own"}],
)
def test_nothing_is_added_to_a_client_of_ones_own(own):
    assert find_client(find_properties(check(**tiered(**own)))).keys() <= {"ssl.keystore.location"}


def test_controllers_get_the_switch_but_not_the_plug_in():
    found = check(**tiered(), kafka_plugins=[{**PLUGIN, "tiered_storage": True}])
    assert [key for key in find_properties(found, "c1") if "remote" in key] == ["remote.log.storage.system.enable"]
    assert found["model"]["nodes"]["c1"]["plugins"] == []
    path = find_properties(found)["remote.log.storage.manager.class.path"]
    assert path == "/opt/kafka/plugin/plugin-core-1.tgz-abababababab/*"
    assert not [key for host in ("c1", "b1") for key in find_properties(check(), host) if "remote" in key]


def test_a_small_cluster_can_create_the_metadata_topic():
    found = check(
        ["b1"], **tiered(), kafka_replication_factor=1, kafka_min_insync_replicas=1, kafka_placement_policy="warn"
    )
    assert find_properties(found)["rlmm.config.remote.log.metadata.topic.replication.factor"] == "1"


def test_java_is_asked_about_options_but_not_about_properties():
    options = ["-XX:+PrintGCDateStamps", "-Dtrust.password=hunter2"]
    model = check(kafka_gc_options=["-XX:+UseZGC"], kafka_java_options=options)["model"]
    assert preflight_questions(model, "b1")["java_options"] == ["-Xmx1g", "-XX:+UseZGC", options[0]]
    assert "hunter2" not in str(model)


def install(folder, name, content, **differing):
    [plugin] = parse_plugins([{**publish_file(folder, name, content), **differing}])
    plan = plan_sources(plugin["catalogue"], "plugin", plugin["version"], plugin["source"])
    params = {"root": str(folder / "opt"), "component": "plugin", "version": plugin["version"], "plan": plan}
    first, second = (install_component({**params, "upload": str(folder / name)}, False) for _run in range(2))
    assert (first["changed"], second["changed"]) == (True, False)
    assert first["path"] == plugin["folder"].replace("/opt/kafka", params["root"])
    return sorted(first["digest"])


JAR = pack_jar({"A.class": b"code"})
JARS = {"core-1/README": b"notes", "core-1/lib/a.jar": JAR, "core-1/lib/deps/b.jar": JAR}


@pytest.mark.parametrize(
    ("name", "content", "jars"),
    [
        ("a.jar", JAR, ["a.jar"]),
        ("core.tar", pack_tar(JARS), ["a.jar", "b.jar"]),
        ("core.zip", pack_jar(JARS), ["a.jar", "b.jar"]),
    ],
    ids=["jar", "tar", "zip"],
)
def test_the_jars_of_a_plug_in_lie_in_one_folder(tmp_path, name, content, jars):
    assert install(tmp_path, name, content) == jars


@pytest.mark.parametrize(
    ("files", "differing", "why"),
    [
        (JARS, {"digest": DIGEST}, "wrong digest"),
        ({"README": b"notes"}, {}, "it has no jar"),
        ({"x/a.jar": JAR, "y/a.jar": JAR}, {}, "it has two jars named a.jar"),
    ],
)
def test_a_bad_plug_in_is_not_installed(tmp_path, files, differing, why):
    with pytest.raises(InstallError, match=why):
        install(tmp_path, "core.tar", pack_tar(files), **differing)
    assert list((tmp_path / "opt/plugin").iterdir()) == []


def test_an_uninstall_looks_for_plug_ins_below_their_root():
    steps = [{"artifact_install": {"component": "plugin", "root": "/opt/kafka"}}]
    assert find_installed({"kafka": {"steps": steps}})["programs"] == ["/opt/kafka/plugin"]
