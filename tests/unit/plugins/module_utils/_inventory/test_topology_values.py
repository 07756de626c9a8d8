"""Every error text about a single value, or about two that do not go together."""

from __future__ import annotations

from typing import Any

import pytest

SIX = "controller-1, controller-2, controller-3 and 3 more"
NODE_ID = "Use a number from 0 to 2147483647."
PORT = "Use a number from 1 to 65535."
NAME = (
    "not a cluster name. Use up to 63 letters, digits, dots, underscores and hyphens, starting with a letter or digit."
)
TEXT = "not a string. Use a string, and quote it if YAML would read it as something else."
VERSION = (
    "not a version that this collection supports. Use one of "
    "3.9.2, 4.0.1, 4.0.2, 4.1.2, 4.2.1, 4.2.2, 4.3.1, 4.3.2, 4.4.0."
)
HEAP = "not a heap size. Use a number followed by m or g, such as 512m or 4g."
WITH_PORT = (
    "an address with a port in it. Use the name or address alone; "
    "ports have their own variables (kafka_port, kafka_controller_port, ansible_port)."
)
NUMBERS = (
    "not an IP address, and a name cannot end with a number. "
    "Use four numbers from 0 to 255, or a name whose last part has a letter."
)
LABEL = "Use letters, digits and hyphens, with dots between the parts of a name."
OTHERS = "Use the address that other hosts connect to."
OVERLAP = "Use separate directories for data, metadata and Kafka's own logs, none inside another."
DIR = "Use a dedicated directory, such as /srv/data."
DIRS = 'not a list of directories. Use a list such as ["/var/lib/kafka/data"].'
DICT = "not a mapping. Use keys and values, or {} for none."
INSTEAD = """a string, not a {0}. Write it as a {0} in YAML, or on the command line as JSON: -e '{{"{1}": {2}}}'."""
LEVEL = "not a log level. Use one of FATAL ERROR WARN INFO DEBUG TRACE."
LEVELS = "FATAL ERROR WARN INFO DEBUG TRACE"
TRUTH = f"a boolean, not a log level: YAML reads on, off, yes and no as booleans. Use one of {LEVELS}."
OFF = f"OFF cannot be set on a running node. Use one of {LEVELS}; FATAL is the quietest."
ALL = f"ALL cannot be set on a running node. Use one of {LEVELS}; TRACE includes everything."
ROOT_LEVEL = f"the root logger cannot be removed: all others inherit from it. Use one of {LEVELS}."
NO_LEVEL = f"no level. Omit the logger to inherit its level, or use one of {LEVELS}."
LOGGER = "not a logger name. Use the name of a package or class, such as kafka.server, or root for everything else."
SERVICE_PORT = "Give each service on a host its own port."
ONCE = "Set it once for the whole cluster."

REFUSED: list[tuple[str, dict[str, Any], list[str]]] = [
    # identity
    (
        "broker-2",
        {"kafka_node_id": None},
        ["kafka_node_id: missing. Give each node its own id, and never change it."],
    ),
    ("broker-2", {"kafka_node_id": "twelve"}, [f"kafka_node_id = twelve: not a whole number. {NODE_ID}"]),
    ("broker-2", {"kafka_node_id": -1}, [f"kafka_node_id = -1: negative. {NODE_ID}"]),
    ("broker-2", {"kafka_node_id": "-1"}, [f"kafka_node_id = -1: negative. {NODE_ID}"]),
    ("broker-2", {"kafka_node_id": True}, [f"kafka_node_id = true: not a whole number. {NODE_ID}"]),
    ("broker-2", {"kafka_node_id": 1.5}, [f"kafka_node_id = 1.5: not a whole number. {NODE_ID}"]),
    ("broker-2", {"kafka_node_id": 2**31}, [f"kafka_node_id = 2147483648: out of range. {NODE_ID}"]),
    ("broker-2", {"kafka_node_id": 11}, ["kafka_node_id = 11: already the id of broker-1. Give each node its own id."]),
    (
        "broker-2",
        {"kafka_node_id": "11"},
        ["kafka_node_id = 11: already the id of broker-1. Give each node its own id."],
    ),
    (
        "broker-2",
        {"kafka_node_id": 1},
        ["kafka_node_id = 1: already the id of controller-1. Give each node its own id."],
    ),
    (
        "broker-2",
        {"kafka_cluster_name": None},
        ["kafka_cluster_name: missing. Name the cluster, with the same name on all its hosts."],
    ),
    ("all", {"kafka_cluster_name": "my cluster"}, [f"kafka_cluster_name = my cluster: {NAME}"]),
    ("all", {"kafka_cluster_name": "-a"}, [f"kafka_cluster_name = -a: {NAME}"]),
    ("all", {"kafka_cluster_name": "a" * 64}, [f"kafka_cluster_name = {'a' * 64}: {NAME}"]),
    (
        "all",
        {"kafka_cluster_name": 1.1},
        [
            "kafka_cluster_name = 1.1: a decimal number, which YAML may have changed: 1.0 and 1.00 become the same value. "
            "Quote the name."
        ],
    ),
    ("all", {"kafka_cluster_name": True}, [f"kafka_cluster_name = true: {TEXT}"]),
    ("all", {"kafka_version": "5.0.0"}, [f"kafka_version = 5.0.0: {VERSION}"]),
    ("all", {"kafka_version": 4.3}, [f"kafka_version = 4.3: {VERSION}"]),
    (
        "all",
        {"kafka_security": "ssl"},
        [
            "kafka_security = ssl: not a security mode. Use tls+scram (clients have passwords), "
            "tls (clients have certificates) or plaintext."
        ],
    ),
    (
        "all",
        {"kafka_placement_policy": "warm"},
        ["kafka_placement_policy = warm: not a valid value. Use enforce or warn."],
    ),
    (
        "all",
        {"kafka_replication_factor": 0},
        ["kafka_replication_factor = 0: out of range. Use a number from 1 to 32767."],
    ),
    (
        "all",
        {"kafka_min_insync_replicas": "x"},
        ["kafka_min_insync_replicas = x: not a whole number. Use a number from 1 to 32767."],
    ),
    (
        "all",
        {"kafka_quorum_sizes": "3"},
        ["kafka_quorum_sizes = 3: " + INSTEAD.format("list", "kafka_quorum_sizes", "[3, 5]")],
    ),
    (
        "all",
        {"kafka_quorum_sizes": ["x"]},
        ["kafka_quorum_sizes = x: not a whole number. Use a number from 1 to 2147483647."],
    ),
    (
        "all",
        {"kafka_quorum_sizes": [3, 4]},
        [
            "kafka_quorum_sizes = 4: an even number of controllers tolerates no more failures than the odd number below it. "
            "List odd numbers only."
        ],
    ),
    (
        "broker-1",
        {"kafka_rack": "a b"},
        ["kafka_rack = a b: not a rack name. Use letters, digits and . _ - : / only."],
    ),
    ("broker-1", {"kafka_rack": False}, [f"kafka_rack = false: {TEXT}"]),
    # heap, addresses and ports
    (
        "broker-1",
        {"kafka_super_users": ["User:ANONYMOUS", "a;b"]},
        [
            "kafka_super_users = User:ANONYMOUS: would include everyone. Name one user, or the subject of one certificate.",
            "kafka_super_users = a;b: has a semicolon, which separates names in Kafka's super.users. Use a list in YAML.",
        ],
    ),
    ("broker-1", {"kafka_heap": "1"}, [f"kafka_heap = 1: {HEAP}"]),
    ("broker-1", {"kafka_heap": 1}, [f"kafka_heap = 1: {HEAP}"]),
    ("broker-1", {"kafka_heap": "1gb"}, [f"kafka_heap = 1gb: {HEAP}"]),
    ("broker-1", {"kafka_heap": "64m"}, ["kafka_heap = 64m: too small for Kafka. Use 256m or more."]),
    ("broker-1", {"kafka_port": 70000}, [f"kafka_port = 70000: out of range. {PORT}"]),
    ("broker-1", {"kafka_port": "abc"}, [f"kafka_port = abc: not a whole number. {PORT}"]),
    (
        "broker-1",
        {"kafka_port": 9404},
        [f"kafka_port = 9404: already used by jmx_exporter_port on this host. {SERVICE_PORT}"],
    ),
    (
        "monitor-1",
        {"prometheus_port": 9100},
        [f"prometheus_port = 9100: already used by node_exporter_port on this host. {SERVICE_PORT}"],
    ),
    (
        "monitor-1",
        {"grafana_port": 9308},
        [f"kafka_exporter_port = 9308: already used by grafana_port on this host. {SERVICE_PORT}"],
    ),
    (
        "monitor-1",
        {"alertmanager_install": "maybe"},
        ["alertmanager_install = maybe: neither true nor false. Use true or false."],
    ),
    (
        "monitor-1",
        {"alertmanager_urls": "http://a:9093"},
        [
            "alertmanager_urls = http://a:9093: "
            + INSTEAD.format("list", "alertmanager_urls", '["http://monitor-1:9093"]')
        ],
    ),
    (
        "monitor-1",
        {"alertmanager_urls": ["http://a:9093", "b:9093"]},
        [
            "alertmanager_urls = ['http://a:9093', 'b:9093']: element 2 is not a web address. "
            "Start it with http:// or https:// and a host."
        ],
    ),
    (
        "monitor-1",
        {"alertmanager_urls": ["http://me:pw@a:9093"]},
        ["alertmanager_urls = (hidden): an address that contains a name or password. Use an address without them."],
    ),
    (
        "broker-1",
        {"kafka_address": "http://x"},
        [
            "kafka_address = http://x: an address with a scheme. "
            "Use the name or address alone, without the part before ://."
        ],
    ),
    (
        "broker-1",
        {"kafka_address": "10.0.0.11:9093"},
        [f"kafka_address = 10.0.0.11:9093: {WITH_PORT}"],
    ),
    (
        "broker-1",
        {"ansible_host": "[fd00::21]:22"},
        [f"ansible_host = [fd00::21]:22: {WITH_PORT}"],
    ),
    (
        "broker-1",
        {"ansible_host": "a b"},
        ["ansible_host = a b: not a single address. Use one name or address, without spaces or commas."],
    ),
    ("broker-1", {"kafka_address": "10.0.0.256"}, [f"kafka_address = 10.0.0.256: {NUMBERS}"]),
    ("broker-1", {"kafka_address": 10.1}, [f"kafka_address = 10.1: {NUMBERS}"]),
    (
        "broker-1",
        {"kafka_address": "b\u200b1"},
        ["kafka_address = b<U+200B>1: an address with an invisible character. Type it instead of copying it."],
    ),
    (
        "broker-1",
        {"kafka_address": "-a"},
        [f"kafka_address = -a: a name with a part that starts or ends with a hyphen. {LABEL}"],
    ),
    (
        "broker-1",
        {"kafka_address": "::"},
        [f"kafka_address = ::: an address that no other host can reach. {OTHERS}"],
    ),
    (
        "broker-1",
        {"kafka_address": "127.0.1.1"},
        [f"kafka_address = 127.0.1.1: a loopback address, which means a different host on every node. {OTHERS}"],
    ),
    (
        "broker-1",
        {"kafka_address": "localhost"},
        [f"kafka_address = localhost: a loopback address, which means a different host on every node. {OTHERS}"],
    ),
    (
        "broker-2",
        {"kafka_address": "broker-1"},
        [
            "kafka_address = broker-1: port 9100 on this address is already used by broker-1. Give each host its own address."
        ],
    ),
    (
        "monitor-1",
        {"ansible_host": "broker-1"},
        [
            "kafka_address = broker-1: port 9100 on this address is already used by broker-1. Give each host its own address."
        ],
    ),
    (
        "broker-2",
        {"kafka_address": "Broker-1."},
        [
            "kafka_address = Broker-1.: port 9100 on this address is already used by broker-1. Give each host its own address."
        ],
    ),
    # directories
    (
        "broker-1",
        {"kafka_log_dirs": "/data"},
        ["kafka_log_dirs = /data: " + INSTEAD.format("list", "kafka_log_dirs", '["/var/lib/kafka/data"]')],
    ),
    ("broker-1", {"kafka_log_dirs": []}, [f"kafka_log_dirs = []: {DIRS}"]),
    ("broker-1", {"kafka_log_dirs": [1]}, ["kafka_log_dirs = 1: not a directory. Use an absolute path."]),
    ("broker-1", {"kafka_log_dirs": ["data"]}, ["kafka_log_dirs = data: a relative path. Use an absolute path."]),
    (
        "broker-1",
        {"kafka_log_dirs": ["/my data"]},
        [
            "kafka_log_dirs = /my data: a path with characters that Kafka or systemd would read as separators. "
            "Use letters, digits and . _ - @ +."
        ],
    ),
    (
        "broker-1",
        {"kafka_log_dirs": ["/a/../b"]},
        ["kafka_log_dirs = /a/../b: a path with .. in it. Use the path that it resolves to."],
    ),
    (
        "broker-1",
        {"kafka_metadata_log_dir": "/"},
        [f"kafka_metadata_log_dir = /: a system directory. {DIR}"],
    ),
    (
        "broker-1",
        {"kafka_metadata_log_dir": "/var"},
        [f"kafka_metadata_log_dir = /var: a system directory. {DIR}"],
    ),
    (
        "broker-1",
        {"kafka_metadata_log_dir": "/tmp/m"},
        [f"kafka_metadata_log_dir = /tmp/m: a directory that is emptied at boot. {DIR}"],
    ),
    *(
        (
            "monitor-1",
            {"prometheus_data_dir": path},
            [f"prometheus_data_dir = {path}: a directory that systemd hides from services. {DIR}"],
        )
        for path in ("/home/kafka/m", "/root/m", "/var/tmp/m")
    ),
    (
        "broker-1",
        {"kafka_log_dirs": ["/d/a", "/d/a/b"]},
        [f"kafka_log_dirs = /d/a/b: inside one of kafka_log_dirs. {OVERLAP}"],
    ),
    (
        "broker-1",
        {"kafka_log_dirs": ["/d/a", "/d//a/"]},
        [f"kafka_log_dirs = /d/a: the same directory as one of kafka_log_dirs. {OVERLAP}"],
    ),
    (
        "broker-1",
        {"kafka_metadata_log_dir": "/var/lib/kafka/data/m"},
        [f"kafka_metadata_log_dir = /var/lib/kafka/data/m: inside one of kafka_log_dirs. {OVERLAP}"],
    ),
    (
        "broker-1",
        {"kafka_metadata_log_dir": "/var/lib"},
        [f"kafka_metadata_log_dir = /var/lib: a parent of one of kafka_log_dirs. {OVERLAP}"],
    ),
    (
        "controller-1",
        {"kafka_app_log_dir": "/var/lib/kafka/metadata"},
        [f"kafka_app_log_dir = /var/lib/kafka/metadata: the same directory as kafka_metadata_log_dir. {OVERLAP}"],
    ),
    *(
        (
            "broker-1",
            {"kafka_log_dirs": [path]},
            [
                f"kafka_log_dirs = {path}: {relation}, which the collection manages. "
                "Use a separate directory, such as /var/lib/kafka/data."
            ],
        )
        for path, relation in (
            ("/opt/kafka", "the same directory as /opt/kafka"),
            ("/opt/kafka/kafka-4.3.1/data", "inside /opt/kafka"),
            ("/var/cache/kafka/data", "inside /var/cache/kafka"),
        )
    ),
    ("broker-1", {"kafka_log_dirs": ["/opt/kafka/data"]}, []),
    # logs
    (
        "broker-1",
        {"kafka_log_levels": "DEBUG"},
        ["kafka_log_levels = DEBUG: " + INSTEAD.format("mapping", "kafka_log_levels", '{"key": "value"}')],
    ),
    (
        "broker-1",
        {"kafka_log_levels": {"kafka.server": "VERBOSE"}},
        [f"kafka_log_levels[kafka.server] = VERBOSE: {LEVEL}"],
    ),
    (
        "broker-1",
        {"kafka_log_levels_host": {"kafka.server": False}},
        [f"kafka_log_levels_host[kafka.server] = false: {TRUTH}"],
    ),
    (
        "broker-1",
        {"kafka_log_levels_brokers": {"kafka.server": "OFF"}},
        [f"kafka_log_levels_brokers[kafka.server] = OFF: {OFF}"],
    ),
    ("broker-1", {"kafka_log_levels": {"a": "all"}}, [f"kafka_log_levels[a] = all: {ALL}"]),
    ("broker-1", {"kafka_log_levels": {"Root": None}}, [f"kafka_log_levels[Root]: {ROOT_LEVEL}"]),
    ("broker-1", {"kafka_log_levels": {"root": ""}}, [f"kafka_log_levels[root]: {ROOT_LEVEL}"]),
    ("broker-1", {"kafka_log_levels": {"a": None}}, [f"kafka_log_levels[a]: {NO_LEVEL}"]),
    ("broker-1", {"kafka_log_levels": {"a;rm -rf": "INFO"}}, [f"kafka_log_levels[a;rm -rf] = INFO: {LOGGER}"]),
    (
        "broker-1",
        {"kafka_log_levels": {"kafka..server": "INFO"}},
        [f"kafka_log_levels[kafka..server] = INFO: {LOGGER}"],
    ),
    ("broker-1", {"kafka_log_levels": {"kafka server": "INFO"}}, [f"kafka_log_levels[kafka server] = INFO: {LOGGER}"]),
    (
        "broker-1",
        {"kafka_log_file_size": "100"},
        [
            "kafka_log_file_size = 100: not a size. Use a number and KB, MB, GB (powers of 1000) or KiB, MiB, GiB "
            "(powers of 1024), such as 100MiB."
        ],
    ),
    (
        "broker-1",
        {"kafka_log_file_size": "1KB"},
        ["kafka_log_file_size = 1KB: too small or too large for a log file. Use 10KiB to 1GiB."],
    ),
    (
        "broker-1",
        {"kafka_log_filesystem_share": "half"},
        ["kafka_log_filesystem_share = half: not a fraction. Use a number above 0 and up to 1, such as 0.5."],
    ),
    (
        "broker-1",
        {"kafka_log_filesystem_share": 50},
        ["kafka_log_filesystem_share = 50: not a fraction. Use a number above 0 and up to 1, such as 0.5."],
    ),
    ("broker-1", {"kafka_log_file_count": 0}, ["kafka_log_file_count = 0: out of range. Use a number from 1 to 1000."]),
    # properties
    (
        "broker-1",
        {"kafka_properties": "a=b"},
        ["kafka_properties = a=b: " + INSTEAD.format("mapping", "kafka_properties", '{"key": "value"}')],
    ),
    ("broker-1", {"kafka_broker_properties": ["a=b"]}, [f"kafka_broker_properties = ['a=b']: {DICT}"]),
]
MERGED = [
    (
        "broker-1",
        {"kafka_replication_factor": 2},
        "kafka_replication_factor",
        "3 on controller-1, controller-2, controller-3 and 2 more; 2 on broker-1",
    ),
    (
        "broker-1",
        {"kafka_version": "4.2.1"},
        "kafka_version",
        "4.3.1 on controller-1, controller-2, controller-3 and 2 more; 4.2.1 on broker-1",
    ),
    (
        "brokers",
        {"kafka_quorum_sizes": [3]},
        "kafka_quorum_sizes",
        "[3, 5] on controller-1, controller-2, controller-3; [3] on broker-1, broker-2, broker-3",
    ),
]


@pytest.mark.parametrize(("host", "variables", "expected"), REFUSED)
def test_refused(inventory: Any, host: str, variables: dict[str, Any], expected: list[str]) -> None:
    inventory.set("all", kafka_placement_policy="warn").set(host, **variables)
    assert inventory.problems() == [f"{SIX if host == 'all' else host}: {one}" for one in expected]


@pytest.mark.parametrize(("host", "variables", "variable", "told"), MERGED)
def test_cluster_wide(inventory: Any, host: str, variables: dict[str, Any], variable: str, told: str) -> None:
    expected = f"{variable}: differs between nodes of cluster orders: {told}. {ONCE}"
    assert inventory.set(host, **variables).problems() == [expected]


def test_the_same_ipv6_address_in_two_forms(inventory: Any) -> None:
    inventory.set("broker-1", kafka_address="FD00::1").set("broker-2", kafka_address="fd00:0:0::1")
    assert inventory.problems() == [
        "broker-2: kafka_address = fd00::1: port 9100 on this address is already used by broker-1. "
        "Give each host its own address."
    ]


def test_an_inventory_name_that_is_no_address_needs_one(inventory: Any) -> None:
    name = "orders broker/4"
    inventory.add(name, "kafka_brokers", kafka_node_id=14, kafka_rack="a")
    assert inventory.set("all", kafka_placement_policy="warn").problems() == [
        f"{name}: kafka_address: missing, and the inventory name cannot be used as an address: not a single address. "
        "Set it to the name or address that other hosts connect to, or use that as the inventory name."
    ]
    inventory.set(name, kafka_address="10.0.0.4")
    assert inventory.problems() == []


def test_alertmanagers_that_are_the_same_count_once(inventory: Any) -> None:
    urls = ["http://Alerts:9093/", "HTTP://alerts:9093", "http://[FD00:0::9]:9093"]
    assert inventory.set("monitor-1", alertmanager_urls=urls).model()["alertmanagers"] == [
        "http://alerts:9093",
        "http://[fd00::9]:9093",
    ]


@pytest.mark.parametrize(
    ("variable", "value", "said"),
    [
        ("prometheus_bind_address", "[::]", "an IPv6 address in brackets. Remove the brackets."),
        ("grafana_bind_address", "10.0.0.256", NUMBERS),
        (
            "node_exporter_bind_address",
            "0.0.0.0:9100",
            "an address with a port in it. Use the address alone; the port has its own variable.",
        ),
        (
            "alertmanager_bind_address",
            "localhost",
            "a name, but this program binds to IP addresses only. Use an IP address of the host.",
        ),
        ("alertmanager_external_url", "alerts", "not a web address. Start it with http:// or https:// and a host."),
        (
            "grafana_prometheus_url",
            "http://a:99999",
            f"a web address with an invalid port. {PORT.replace('number', 'port')}",
        ),
        ("grafana_logs_url", "logs.example.com", "not a link. Start it with http://, https:// or /."),
        (
            "kafka_artifacts",
            "file://srv/artifacts",
            "not a directory on the hosts. Use file:// and an absolute path: file:///srv/artifacts.",
        ),
        (
            "kafka_artifacts",
            "mirror",
            "not a source of artifacts. Use official, an https:// mirror, file:/// with a directory on each host, or a directory on "
            "the control node.",
        ),
    ],
)
def test_addresses_that_roles_need(inventory: Any, variable: str, value: str, said: str) -> None:
    assert inventory.set("monitor-1", **{variable: value}).problems() == [f"monitor-1: {variable} = {value}: {said}"]


def test_a_mirror_with_a_password_is_refused_and_not_shown(inventory: Any) -> None:
    assert inventory.set("monitor-1", kafka_artifacts="https://me:words@mirror/kafka").problems() == [
        "monitor-1: kafka_artifacts = (hidden): an address that contains a name or password. Use an address without them, and set "
        "username and password in a plug-in's entry, or kafka_artifacts_username and kafka_artifacts_password "
        "for the mirror in kafka_artifacts."
    ]


@pytest.mark.parametrize(
    "variables",
    [
        {"prometheus_bind_address": "::", "grafana_bind_address": "localhost", "kafka_exporter_bind_address": ""},
        {"grafana_root_url": "%(protocol)s://%(domain)s:%(http_port)s/grafana/", "grafana_logs_url": "/explore?a=b"},
        {"kafka_artifacts": "~/artifacts", "prometheus_dashboard_url": ""},
        {
            "kafka_artifacts": "https://mirror.example/kafka",
            "alertmanager_external_url": "https://alerts.example/team/",
        },
        {"kafka_artifacts": "file:///srv/artifacts", "alertmanager_bind_address": "fd00::9"},
    ],
)
def test_addresses_that_are_taken(inventory: Any, variables: dict[str, Any]) -> None:
    assert inventory.set("monitor-1", **variables).problems() == []


def test_a_jvm_without_ipv6_in_a_cluster_with_it(inventory: Any) -> None:
    option = "-Djava.net.preferIPv4Stack=true"
    assert inventory.set("broker-2", kafka_java_options=[option]).problems() == []
    inventory.set("broker-1", kafka_address="fd00::11")
    assert inventory.problems() == [
        f"broker-2: kafka_java_options = ['{option}']: {option} disables IPv6, but the cluster has IPv6 addresses. "
        "Remove that option, or use IPv4 addresses."
    ]
