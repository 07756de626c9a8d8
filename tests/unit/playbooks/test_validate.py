"""playbooks/validate.yml on real inventories, good and bad, without a host to talk to."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_reader import UNSET
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_table import MODEL_VARIABLES
from ansible_collections.kraftops.kafka.plugins.module_utils._run.digest_key import NAME

ROOT = Path(__file__).resolve().parents[3]
BAD = """
kafka:
  vars:
    kafka_cluster_name: my orders
    kafka_version: 5.0.0
    kafka_security: ssl
    kafka_min_insync_replicas: 3
    kafka_replication_factor: 4
    kafka_placement_policy: enforced
    kafka_log_levels: {kafka.server: LOUD, a..b: INFO}
    kafka_properties: {log.segment.bytes: 1000, zookeeper.connect: 'a:1', metric.reporters: a.B}
  hosts:
    stray: {ansible_host: 192.0.2.9}
  children:
    kafka_controllers:
      hosts:
        controller-1: {ansible_host: 192.0.2.1, kafka_node_id: 1, kafka_rack: a}
        controller-2: {ansible_host: 192.0.2.2, kafka_node_id: 2, kafka_rack: a, kafka_heap: 1gb}
        controller-3: {ansible_host: 192.0.2.3, kafka_node_id: -3, kafka_rack: b}
        controller-4: {ansible_host: 192.0.2.4, kafka_rack: c, kafka_controller_properties: {node.id: 4}}
    kafka_brokers:
      hosts:
        broker-1: {ansible_host: 192.0.2.5, kafka_node_id: 1, kafka_log_dirs: [data]}
        broker-2: {ansible_host: 192.0.2.5, kafka_node_id: twelve, kafka_log_dirs: [/d/a, /d/a/b]}
        broker-3: {ansible_host: 192.0.2.6, kafka_node_id: 13, kafka_tls_port: 9404, kafka_por: 9092, kafka_properties: {listeners: x}}
monitoring:
  hosts:
    monitor-1: {ansible_host: 192.0.2.7, prometheus_port: 9100, grafana_admin_password: Zq8vN2xLr7Tk4w}
"""
VERSIONS = "3.9.2, 4.0.1, 4.0.2, 4.1.2, 4.2.1, 4.2.2, 4.3.1, 4.3.2, 4.4.0"
GRAFANA = ("-e", "grafana_admin_password=Zq8vN2xLr7Tk4w")
SEVEN = "controller-1, controller-2, controller-3 and 4 more"
NUMBER = "Use a number from 0 to 2147483647"
BAD_LINES = [
    "25 problems:",
    "stray: groups: in group kafka, but neither in kafka_controllers nor in kafka_brokers. Add it to one of them, or to both for a "
    "combined node.",
    f"{SEVEN}: kafka_cluster_name = my orders: not a cluster name. Use up to 63 letters, digits, dots, "
    "underscores and hyphens, starting with a letter or digit.",
    f"{SEVEN}: kafka_version = 5.0.0: not a version that this collection supports. Use one of {VERSIONS}.",
    f"{SEVEN}: kafka_security = ssl: not a security mode. Use tls+scram (clients have passwords), "
    "tls (clients have certificates) or plaintext.",
    "controller-1, controller-2, controller-3 and 3 more: kafka_properties[log.segment.bytes] = 1000: an invalid value: Kafka would "
    "not start. Use 1048576 or more.",
    "controller-1, controller-2, controller-3 and 3 more: kafka_properties[zookeeper.connect] = a:1: a ZooKeeper property. Remove it: "
    "the cluster runs in KRaft mode.",
    "controller-1, controller-2, controller-3 and 3 more: kafka_properties[metric.reporters] = a.B: "
    "without the JmxReporter, no metrics reach the exporter. Add org.apache.kafka.common.metrics.JmxReporter to the list.",
    f"{SEVEN}: kafka_log_levels[kafka.server] = LOUD: not a log level. Use one of FATAL ERROR WARN INFO DEBUG TRACE.",
    f"{SEVEN}: kafka_log_levels[a..b] = INFO: not a logger name. Use the name of a package or class, such "
    "as kafka.server, or root for everything else.",
    "controller-2: kafka_heap = 1gb: not a heap size. Use a number followed by m or g, such as 512m or 4g.",
    f"controller-3: kafka_node_id = -3: negative. {NUMBER}.",
    "controller-4: kafka_node_id: missing. Give each node its own id, and never change it.",
    "controller-4: kafka_controller_properties[node.id] = 4: managed by the collection. Set kafka_node_id instead.",
    "broker-1: kafka_log_dirs = data: a relative path. Use an absolute path.",
    f"broker-2: kafka_node_id = twelve: not a whole number. {NUMBER}.",
    "broker-3: kafka_properties[listeners] = x: managed by the collection. Set kafka_address and the "
    "ports (kafka_tls_port, kafka_controller_tls_port) instead; add listeners with kafka_listeners.",
    "broker-1, controller-1, controller-2 and 4 more: kafka_placement_policy = enforced: not a valid value. Use enforce or warn.",
    "broker-1: kafka_node_id = 1: already the id of controller-1. Give each node its own id.",
    "broker-3: kafka_tls_port = 9404: already used by jmx_exporter_port on this host. Give each service on a host its own port.",
    "monitor-1: prometheus_port = 9100: already used by node_exporter_port on this host. Give each service on a host its own port.",
    "broker-2: kafka_address = 192.0.2.5: port 9100 on this address is already used by broker-1. Give "
    "each host its own address.",
    "broker-2: kafka_log_dirs = /d/a/b: inside one of kafka_log_dirs. Use separate directories for data, metadata and Kafka's own "
    "logs, none inside another.",
    "kafka_controllers: 4 controllers tolerate no more losses than 3. Use an odd number: 3 or 5.",
    "kafka_replication_factor = 4: more replicas than brokers (3), so no topic could be created. Add "
    "brokers, or lower kafka_replication_factor and kafka_min_insync_replicas for this cluster.",
    "kafka_rack: missing on broker-1, broker-3, broker-2, but set on other hosts of the cluster. Set it "
    "on every host of the cluster, or on none.",
    "1 warning:",
    "broker-3: kafka_por: this variable is not used. Did you mean kafka_port? Rename it, or use another prefix. [unused_variable]",
]


@pytest.fixture
def bad(tmp_path: Path) -> Path:
    """Return an inventory in which much is wrong; its hosts answer nowhere."""
    path = tmp_path / "bad.yml"
    path.write_text(BAD)
    return path


@pytest.mark.parametrize("playbook", ["playbooks/validate.yml", "site.yml"])
def test_bad_inventory(validate: Any, bad: Path, playbook: str) -> None:
    done = validate(bad, playbook=str(ROOT / playbook))
    assert done.lines == BAD_LINES
    assert (done.code, done.connected) == (2, False)
    assert (
        f"The inventory has {BAD_LINES[0].split()[0]} problem(s), listed above. No host was contacted." in done.output
    )


@pytest.mark.parametrize("arguments", [["--limit", "monitor-1"], ["--tags", "exporters"], ["--check"]])
def test_all_is_checked_whatever_is_asked(validate: Any, bad: Path, arguments: list[str]) -> None:
    assert validate(bad, *arguments).lines == BAD_LINES


def test_by_name_from_an_empty_directory(validate: Any, bad: Path) -> None:
    assert validate(bad, playbook="kraftops.kafka.validate").lines == BAD_LINES


COMBINED = (
    "small: kafka_controllers: combined nodes (node-1, node-2, node-3) are not recommended for production: both roles restart "
    "together. Use dedicated hosts for the controllers. [combined_nodes]"
)
SMALL = [
    "legacy: kafka_controllers: only 1 controller: if it is lost, so is the cluster's metadata. "
    "Use 3 controllers for anything but testing. [one_controller]",
    "legacy: kafka_replication_factor = 1: only 1 replica: if the broker is lost, so is the data. "
    "Use 3 brokers for anything but testing. [one_replica]",
    "legacy: kafka_rack: no host has a rack, so the placement cannot be checked. "
    "Set it on every host, or ignore this warning. [no_racks]",
]
ONE_HOST = [
    *(line.replace("legacy", "dev") for line in SMALL[:2]),
    COMBINED.replace("small", "dev").replace("node-1, node-2, node-3", "dev-1"),
    SMALL[2].replace("legacy", "dev"),
]
RACK = "survives the loss of any one rack, controllers:"
# folder of inventories/, warnings, first sentence, sentence about the racks of the controllers
GOOD = [
    ("example", [], "orders: tolerates the loss of 1 of 3 controllers (majority 2).", f"orders: {RACK} yes,"),
    ("combined", [COMBINED], "small: tolerates the loss of 1 of 3 controllers (majority 2).", f"small: {RACK} yes,"),
    ("five_controllers", [], "orders: tolerates the loss of 2 of 5 controllers (majority 3).", f"orders: {RACK} yes,"),
    (
        "secured",
        [COMBINED.replace("small", "payments")],
        "payments: tolerates the loss of 1 of 3 controllers (majority 2).",
        f"payments: {RACK} yes,",
    ),
    ("one_host", ONE_HOST, "dev: tolerates the loss of 0 of 1 controllers (majority 1).", f"dev: {RACK} unknown,"),
    ("kafka39", SMALL, "legacy: tolerates the loss of 0 of 1 controllers (majority 1).", f"legacy: {RACK} unknown,"),
]


@pytest.mark.parametrize(("name", "warnings", "first", "racks"), GOOD)
def test_inventories(validate: Any, name: str, warnings: list[str], first: str, racks: str) -> None:
    done = validate(ROOT / "inventories" / name, *GRAFANA)
    heading = {0: [], 1: ["1 warning:"]}.get(len(warnings), [f"{len(warnings)} warnings:"])
    start = [*heading, *warnings, first]
    assert done.lines[: len(start)] == start
    assert any(line.startswith(racks) for line in done.lines)
    assert (done.code, done.connected) == (0, False)


def test_what_a_playbook_sets_beside_the_inventory_is_refused(validate: Any, tmp_path: Path) -> None:
    """It would be ignored: the cluster would get the version of the inventory, or the default."""
    book = tmp_path / "own.yml"
    variables = {"kafka_version": "4.3.1", "kafka_cluster_name": "orders", "own": 1}
    book.write_text(yaml.safe_dump([{"import_playbook": "kraftops.kafka.validate", "vars": variables}]))
    done = validate(ROOT / "inventories" / "example", playbook=str(book))
    why = "set by a playbook (vars or vars_files), where it would be ignored. Set it in the inventory, or with -e."
    assert done.lines[:2] == ["1 problem:", f"kafka_version: {why}"]
    assert (done.code, done.connected) == (2, False)


def test_every_inventory_is_tested() -> None:
    assert {path.name for path in (ROOT / "inventories").iterdir()} == {one[0] for one in GOOD}


def test_every_variable_has_a_default() -> None:
    files = ROOT.glob("roles/*/defaults/main.yml")
    defaults = {name for file in files for name in yaml.safe_load(file.read_text()) or {}}
    assert MODEL_VARIABLES.keys() - UNSET.keys() <= defaults


FIELD = """
kafka:
  children:
    kafka_controllers:
      hosts:
        c1: {kafka_node_id: 1, kafka_rack: a}
    kafka_brokers:
      hosts:
        b1: {kafka_node_id: 11, kafka_rack: a}
  vars:
    kafka_cluster_name: orders
    kafka_quorum_sizes: [1]
    kafka_replication_factor: 1
    kafka_min_insync_replicas: 1
    kafka_log_dirs: ["/data/1/kafka", "/data 2/kafka", relative]
    kafka_address: "{{ ansible_facts['default_ipv4']['address'] }}"
    kafka_java_options: "-Dfoo=bar"
    kafka_start_timeout: ten
    host_sysctl: "vm.swappiness=1"
    kafka_properties: '{"ssl.keystore.password": "hunter2"}'
monitoring:
  hosts: {m1: }
  vars:
    alertmanager_receivers: {name: x, webhook_configs: [{url: "https://hooks.example.com/hunter2"}]}
    prometheus_arguments: "--web.enable-lifecycle"
    alertmanager_receiver: []
    prometheus_anything: 1
"""
FACTS = "needs host facts, which are not available: the inventory is checked before any host is contacted"
FIELD_LINES = [
    "11 problems:",
    f"c1, b1: kafka_address: {FACTS}. Set the value directly, or use inventory variables only.",
    """c1, b1: kafka_properties = (hidden): a string, not a mapping. Write it as a mapping in YAML, or on the command line as JSON: -e """
    """'{"kafka_properties": {"key": "value"}}'.""",
    """c1, b1: kafka_java_options = -Dfoo=bar: a string, not a list. Write it as a list in YAML, or on the command line as JSON: -e """
    """'{"kafka_java_options": ["-Dname=value"]}'.""",
    """c1, b1: host_sysctl = vm.swappiness=1: a string, not a mapping. Write it as a mapping in YAML, or on the command line as JSON: -e """
    """'{"host_sysctl": {"key": "value"}}'.""",
    "b1, c1: kafka_log_dirs = /data 2/kafka: a path with characters that Kafka or systemd would read as separators. "
    "Use letters, digits and . _ - @ +.",
    "b1, c1: kafka_log_dirs = relative: a relative path. Use an absolute path.",
    "m1, c1, b1: grafana_install = perhaps: neither true nor false. Use true or false.",
    "c1, b1: kafka_start_timeout = ten: not a whole number. Use a number from 1 to 2147483647.",
    """c1, b1, m1: log_shipper_urls = https://search-1:9200: a string, not a list. Write it as a list in YAML, or on the command line """
    """as JSON: -e '{"log_shipper_urls": ["https://search-1:9200"]}'.""",
    """m1: alertmanager_receivers = (hidden): not a list of mappings. Use a list such as [{"name": "a"}].""",
    "m1: prometheus_arguments = --web.enable-lifecycle: a string, not a list. Write it as a list in YAML, or on the command line "
    """as JSON: -e '{"prometheus_arguments": ["--log.level=debug"]}'.""",
]
FIELD_WARNINGS = [
    "m1: alertmanager_receiver: this variable is not used, so alerts reach no one. Did you mean alertmanager_receivers? "
    "Rename it, or use another prefix. [unused_variable]",
    "m1: prometheus_anything: this variable is not used by this collection. Check its name in the roles' documentation, or use "
    "another prefix. [unused_variable]",
]


def test_inputs_from_the_field(validate: Any, tmp_path: Path) -> None:
    """Variables of every role, whatever the model needs: each wrong type with its host, no secret, and what nobody reads."""
    inventory = tmp_path / "hosts.yml"
    inventory.write_text(FIELD)
    done = validate(inventory, "-e", "grafana_install=perhaps", "-e", "log_shipper_urls=https://search-1:9200")
    assert (done.code, done.connected) == (2, False)
    assert done.lines[: len(FIELD_LINES)] == FIELD_LINES
    assert done.lines[-2:] == FIELD_WARNINGS
    assert "hunter2" not in done.output


def test_filters_in_a_playbook_of_the_readers_own(validate: Any, tmp_path: Path) -> None:
    """The example of docs/kraft.md, as it stands there."""
    text = (ROOT / "docs/kraft.md").read_text(encoding="utf-8")
    example = next(part for part in text.split("```yaml\n")[1:] if "import_playbook" in part).partition("```")[0]
    (tmp_path / "own.yml").write_text(example)
    done = validate(ROOT / "inventories" / "five_controllers", playbook=str(tmp_path / "own.yml"))
    assert done.code == 0
    assert '"msg": 2' in done.output or '"msg": "2"' in done.output
    assert (
        "orders: survives the loss of any one rack, controllers: yes"
        in done.output.partition("each cluster survives")[2]
    )


SWITCHES = ["-e", "grafana_install=false", "-e", "alertmanager_install=false", "-e", "prometheus_install=no"]


def test_switches_given_as_text(validate: Any, tmp_path: Path) -> None:
    """On the command line and in an INI inventory."""
    assert validate(ROOT / "inventories" / "example", *SWITCHES, "-e", "kafka_port=9192").code == 0
    ini = tmp_path / "hosts.ini"
    lines = [
        "[kafka_controllers]",
        "c1 kafka_node_id=1",
        "[kafka_brokers]",
        "b1 kafka_node_id=11",
        "[monitoring]",
        "m1",
    ]
    lines += ["[kafka:children]", "kafka_controllers", "kafka_brokers", "[all:vars]", "kafka_cluster_name=orders"]
    lines += ["kafka_quorum_sizes=[1]", "kafka_replication_factor=1", "kafka_min_insync_replicas=1", "mtail_enabled=no"]
    lines += ["prometheus_install=false", "kafka_log_dirs=['/d/1', '/d/2']", "kafka_java_options=['-Da=b']"]
    ini.write_text("\n".join(lines) + "\n")
    assert validate(ini).code == 0


EMPTY = "No host in group kafka. Add hosts to kafka_controllers and kafka_brokers, both children of kafka."


@pytest.mark.parametrize("arguments", [[], ["--limit", "stranger"]])
def test_no_kafka_host(validate: Any, tmp_path: Path, arguments: list[str]) -> None:
    inventory = tmp_path / "hosts.yml"
    inventory.write_text("all: {hosts: {stranger: {}}}\n")
    done = validate(inventory, *arguments)
    assert (done.code, done.connected, done.lines) == (2, False, [])
    assert EMPTY in done.output


def test_settings_of_alerts(validate: Any) -> None:
    """They are read with the rules, so they have a list of their own."""
    done = validate(ROOT / "inventories" / "example", "-e", "prometheus_scrape_timeout=1m")
    assert (done.code, done.connected) == (2, False)
    assert "\nprometheus_scrape_timeout = 1m: must not be above the scrape interval. Lower it to" in done.output
    assert "The alert settings have 1 problem(s), listed above. No host was contacted." in done.output


def test_inventory_that_ansible_cannot_read(validate: Any, tmp_path: Path) -> None:
    """It only warns and goes on without hosts."""
    inventory = tmp_path / "hosts.yml"
    inventory.write_text("kafka:\n\thosts: {a: {}}\n")
    done = validate(inventory)
    assert done.code == 2
    assert "The inventory has no hosts at all: check -i and the warnings above." in " ".join(done.output.split())


def test_no_inventory(validate: Any) -> None:
    done = validate(None)
    assert done.code == 2
    assert EMPTY in done.output


def test_the_model_is_a_fact_of_every_host(validate: Any, tmp_path: Path) -> None:
    playbook = tmp_path / "site.yml"
    playbook.write_text(
        "- import_playbook: kraftops.kafka.validate\n"
        "- hosts: kafka:monitoring\n"
        "  gather_facts: false\n"
        "  tasks:\n"
        "    - ansible.builtin.assert: {that: \"__kafka_model.nodes['broker-1'].broker == 'SSL://broker-1:9096'\"}\n"
    )
    done = validate(ROOT / "inventories" / "example", playbook=str(playbook))
    assert (done.code, done.output.count("All assertions passed")) == (0, 7)


def vaulted(password_file: Path, value: str, name: str) -> str:
    """Return a line of YAML with an encrypted value."""
    command = [str(Path(sys.executable).parent / "ansible-vault"), "encrypt_string"]
    command += ["--vault-password-file", str(password_file), value, "--name", name]
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout + "\n"


def vaulted_inventory(tmp_path: Path) -> tuple[Path, Path]:
    """Return an inventory with group_vars, and a password that opens some of them."""
    inventory, password, other = tmp_path / "inventory", tmp_path / "password", tmp_path / "other"
    (inventory / "group_vars").mkdir(parents=True)
    (inventory / "hosts.yml").write_text((ROOT / "inventories/example/hosts.yml").read_text())
    password.write_text("first-password\n")  # ansible-core 2.22 would hide an ordinary word in all output
    other.write_text("two\n")
    (inventory / "group_vars" / "kafka.yml").write_text(
        "kafka_heap: '{{ nowhere }}'\n"
        "kafka_version: '{{ wanted }}'\n"
        "wanted: 4.2.1\n"
        "kafka_address: '{{ host_secret }}'\n"
        "kafka_broker_properties: {node.id: '{{ host_secret }}'}\n"
        + vaulted(password, "hunter2 x", "host_secret")
        + vaulted(password, "9194", "kafka_tls_port")
        + vaulted(other, "1", "kafka_controller_tls_port")
    )
    return inventory, password


def test_group_vars_templates_and_vaults(validate: Any, tmp_path: Path) -> None:
    inventory, password = vaulted_inventory(tmp_path)
    done = validate(inventory, "--vault-password-file", str(password), *GRAFANA)
    six = "controller-1, controller-2, controller-3 and 3 more"
    needs = "Define the variables that it uses, or set the value directly."
    three = [line for line in done.lines if "kafka_heap" not in line]
    assert any(line.startswith(f"{six}: kafka_heap: refers to ") and needs in line for line in done.lines)
    assert three == [
        "4 problems:",
        f"{six}: kafka_address = (hidden): not a single address. Use one name or address, without spaces or commas.",
        f"{six}: kafka_controller_tls_port: encrypted, but no matching vault password was given. "
        "Provide it with --ask-vault-pass or --vault-password-file.",
        "broker-1, broker-2, broker-3: kafka_broker_properties[node.id] = (hidden): managed by the collection. "
        "Set kafka_node_id instead.",
    ]
    assert "hunter2" not in done.output


def test_two_hundred_hosts(validate: Any, environment: dict[str, str], tmp_path: Path) -> None:
    """The check costs little beside what Ansible itself takes for as many plays and tasks that do nothing (5 times the function calls)."""
    inventory, bare = tmp_path / "hosts.ini", tmp_path / "bare.yml"
    lines = ["[kafka_controllers]", *(f"c{n} kafka_node_id={n} kafka_rack=r{n}" for n in range(3)), "[kafka_brokers]"]
    lines += [f"b{n} kafka_node_id={n + 10} kafka_rack=r{n % 3}" for n in range(197)]
    lines += ["[kafka:children]", "kafka_controllers", "kafka_brokers", "[kafka:vars]", "kafka_cluster_name=big"]
    inventory.write_text(
        "\n".join([*lines, "kafka_properties={'metrics.context.host': '{{ inventory_hostname }}'}"]) + "\n"
    )
    plays = yaml.safe_load((ROOT / "playbooks/stages/check_inventory.yml").read_text())
    plays += yaml.safe_load((ROOT / "playbooks/validate.yml").read_text())[1:]
    nothing = {"ansible.builtin.debug": {"msg": "nothing"}, "run_once": True}
    keywords = {"hosts": "all", "gather_facts": False}
    bare.write_text(yaml.safe_dump([{**keywords, "tasks": [nothing] * len(play["tasks"])} for play in plays]))
    calls = {}
    for name, playbook in (("check", ""), ("least", str(bare))):
        environment["COUNT_CALLS_IN"] = str(tmp_path / name)
        done = validate(inventory, playbook=playbook)
        assert (done.code, done.connected) == (0, False)
        calls[name] = sum(map(int, (tmp_path / name).read_text().split()))
    assert 0 < calls["check"] <= 7 * calls["least"]


def test_a_check_that_fails_says_why(validate: Any, tmp_path: Path) -> None:
    """Its result is shown to nobody; its error must be."""
    inventory = tmp_path / "hosts.ini"
    inventory.write_text("[kafka_brokers]\nb1 kafka_node_id=1 kafka_rack=a\n[kafka:children]\nkafka_brokers\n")
    (tmp_path / NAME).write_text("a" * 64)
    (tmp_path / NAME).chmod(0o644)
    done = validate(inventory, "--extra-vars", f"kafka_plan_file={tmp_path}/plan.json")
    assert (done.code, done.connected) == (2, False)
    said = done.output.partition("TASK [Validate | Show why the inventory cannot be checked]")[2]
    assert "other users can read this digest key" in said
