"""The rules on what hosts report: every text, and what is let through."""

from __future__ import annotations

from typing import Any

import pytest

GIB = 1024**3
METADATA, DATA = "/var/lib/kafka/metadata", "/var/lib/kafka/data"
NAME = "broker-1"


def findings(fleet: Any, key: str = "problems") -> list[str]:
    """Return what the preflight says of a fleet."""
    lines: list[str] = fleet.preflight()["lines"][key]
    return lines


def test_a_fit_fleet_has_nothing_to_say(fleet: Any) -> None:
    assert findings(fleet) == []
    assert findings(fleet, "warnings") == []


SYSTEMS = [
    ("debian", "12", "", True),
    ("debian", "13", "", True),
    ("debian", "11", "Debian GNU/Linux 11 (bullseye)", False),
    ("ubuntu", "12", "Ubuntu 12", False),
    ("ubuntu", "22.04", "", True),
    ("ubuntu", "24.04", "", True),
    ("ubuntu", "26.04", "", True),
    ("ubuntu", "25.10", "Ubuntu 25.10", False),
    ("rocky", "8.9", "Rocky Linux 8.9", False),
    ("", "", "", False),
]


@pytest.mark.parametrize(("system", "version", "name", "good"), SYSTEMS)
def test_operating_system(fleet: Any, system: str, version: str, name: str, good: bool) -> None:
    fleet.reports[NAME]["os"] = {"id": system, "version": version, "name": name}
    line = (
        f"{NAME}: operating system = {name or 'unknown'}: not supported; use Debian 12 and 13, Ubuntu 22.04, 24.04 and 26.04, "
        "RHEL 9 and 10, Rocky Linux 9 and 10, AlmaLinux 9 and 10, Amazon Linux 2023. "
        "If it is compatible with one of them, name that system, as in host_system_like: rhel 9 (docs/systems.md)."
    )
    assert findings(fleet) == ([] if good else [line])


def test_an_architecture_without_programs(fleet: Any) -> None:
    fleet.reports[NAME]["machine"] = "ppc64le"
    assert findings(fleet) == [
        f"{NAME}: architecture = ppc64le: no programs are available for this architecture; the supported ones are x86_64 and aarch64. "
        "Use a host with a supported architecture."
    ]


def test_the_same_problem_of_several_hosts_is_said_once(fleet: Any) -> None:
    for name in ("broker-1", "broker-2"):
        fleet.reports[name]["os"] = {"id": "fedora", "version": "44", "name": "Fedora 44"}
    assert [line.split(":")[0] for line in findings(fleet)] == ["broker-1, broker-2"]


JAVA = [
    ("3.9.2", 16, False),
    ("3.9.2", 17, True),
    ("3.9.2", 23, True),
    ("3.9.2", 24, False),
    ("4.0.2", 23, True),
    ("4.0.2", 25, False),
    ("4.1.1", 24, False),
    ("4.2.1", 25, True),
    ("4.3.1", 16, False),
    ("4.3.1", 17, True),
    ("4.3.1", 25, True),
    ("4.3.1", 26, False),
    ("4.4.0", 16, False),
    ("4.4.0", 17, True),
    ("4.4.0", 25, True),
    ("4.4.0", 26, False),
]


@pytest.mark.parametrize(("version", "java", "good"), JAVA)
def test_java_range(fleet: Any, version: str, java: int, good: bool) -> None:
    fleet.model["clusters"]["orders"]["version"] = version
    fleet.reports[NAME].update(java_home="/opt/jdk", java=[{"home": "/opt/jdk", "version": java}])
    low, high = (17, 25) if version >= "4.2" else (17, 23)
    line = (
        f"{NAME}: kafka_java_home = /opt/jdk: is Java {java}, but Kafka {version} needs Java {low} to {high}. "
        "Use another installation, or omit kafka_java_home to use the system's Java."
    )
    assert findings(fleet) == ([] if good else [line])


def test_java_that_is_not_there(fleet: Any) -> None:
    fleet.reports[NAME]["java_home"] = "/opt/jdk"
    assert findings(fleet) == [
        f"{NAME}: kafka_java_home = /opt/jdk: no bin/java in this directory. "
        "Install Java there, or omit kafka_java_home to use the system's Java."
    ]


SYSTEM_JAVA = "/usr/lib/jvm/java-21-openjdk-amd64"
OTHER = {"home": "/usr/lib/jvm/temurin-21", "version": 21}
NO_JAVA = f"{NAME}: host_install_java = false: {SYSTEM_JAVA}, which is used unless kafka_java_home is set: "


@pytest.mark.parametrize(
    ("java", "said"),
    [
        ([], "no bin/java in this directory. Install a supported Java version, and set kafka_java_home to it, or"),
        ([OTHER], f"no bin/java in this directory. Set kafka_java_home to {OTHER['home']} (Java 21), or"),
        (
            [{"home": SYSTEM_JAVA, "version": 11}],
            "is Java 11, but Kafka 4.3.1 needs Java 17 to 25. Install a supported Java version, and set kafka_java_home to it, or",
        ),
        ([{"home": SYSTEM_JAVA, "version": 21}], ""),
    ],
)
def test_java_that_is_not_installed(fleet: Any, java: list[dict[str, Any]], said: str) -> None:
    fleet.model["nodes"][NAME]["install_java"] = False
    fleet.reports[NAME]["java"] = java
    assert findings(fleet) == ([f"{NO_JAVA}{said} set host_install_java: true."] if said else [])
    fleet.model["nodes"][NAME]["install_java"] = True
    assert findings(fleet) == []


@pytest.mark.parametrize(("memory", "good"), [(7 * GIB // 4, True), (7 * GIB // 4 - 1, False)])
def test_memory(fleet: Any, memory: int, good: bool) -> None:
    fleet.reports[NAME]["memory_bytes"] = memory
    line = (
        f"{NAME}: kafka_heap = 1g: this host has 1.7 GiB of memory, and the JVM and the system need 1 GiB besides the heap. "
        "Set it to at most 768m, or give the host 2 GiB of memory."
    )
    assert findings(fleet) == ([] if good else [line])


def listener(port: int, unit: str = "", user: str = "root", pid: int = 7, command: str = "nc") -> dict[str, Any]:
    """Return one who listens."""
    return {"port": port, "unit": unit, "user": user, "pid": pid, "command": command}


HELD = [
    (listener(9092, "kafka.service", "kafka"), ""),
    (listener(9404, "kafka.service", "kafka"), ""),
    (listener(9100, "node_exporter.service", "node_exporter"), ""),
    (listener(9092, user="kafka", pid=0, command=""), ""),
    (listener(9100, user="node_exporter", pid=0, command=""), ""),
    (listener(3903, "kafka_mtail.service", "mtail"), ""),
    (listener(3903, user="mtail", pid=0, command=""), ""),
    (listener(3903, "mtail.service", "mtail"), "nc (pid 7, user mtail) of mtail.service"),
    (listener(9092, user="kafka"), "nc (pid 7, user kafka)"),
    (listener(9092), "nc (pid 7, user root)"),
    (listener(9092, "redis.service", "redis"), "nc (pid 7, user redis) of redis.service"),
    (listener(9092, "kafka-rest.service", "kafka"), "nc (pid 7, user kafka) of kafka-rest.service"),
    (listener(9092, "node_exporter.service"), "nc (pid 7, user root) of node_exporter.service"),
    (
        listener(9100, "prometheus-node-exporter.service", "prometheus"),
        "nc (pid 7, user prometheus) of prometheus-node-exporter.service",
    ),
    (listener(9100, user="prometheus", pid=0, command=""), "a process (pid unknown, user prometheus)"),
]


@pytest.mark.parametrize(("held", "by"), HELD)
def test_ports(fleet: Any, held: dict[str, Any], by: str) -> None:
    fleet.reports[NAME]["listeners"] = [held]
    line = f"{NAME}: port = {held['port']}: is in use by {by}. Stop that process, or choose another port in "
    assert [found[: len(line)] for found in findings(fleet)] == ([line] if by else [])


def test_logs_where_the_unit_does_not_see_them(fleet: Any) -> None:
    fleet.model["nodes"][NAME]["app_log_dir"] = "/home/kafka/logs"
    assert findings(fleet) == [
        f"{NAME}: kafka_app_log_dir = /home/kafka/logs: is below /home, which kafka.service cannot see (ProtectHome). Use another "
        "directory, such as /var/log/kafka or a dedicated mount."
    ]


def test_ports_that_only_root_may_have(fleet: Any) -> None:
    """Containers have 0 there, and a host may have what sysctl says."""
    fleet.settings[NAME] = {"kafka_port": 443}
    assert findings(fleet) == [
        f"{NAME}: port = 443: only root may listen on ports below 1024 on this host, and this service does not run as root. "
        "Use port 1024 or above, or lower net.ipv4.ip_unprivileged_port_start on the host first."
    ]
    fleet.reports[NAME]["unprivileged_port"] = 0
    assert findings(fleet) == []


def test_a_node_exporter_that_is_there_already_may_hold_its_port(fleet: Any) -> None:
    fleet.reports[NAME]["listeners"] = [listener(9100, "prometheus-node-exporter.service", "prometheus")]
    assert len(findings(fleet)) == 1
    fleet.settings[NAME] = {"node_exporter_install": False}
    assert findings(fleet) == []


def test_a_silent_node_is_a_warning_and_left_out(running: Any) -> None:
    running.silent = {NAME}
    assert findings(running) == []
    assert findings(running, "warnings") == [
        f"{NAME}: did not answer: no route to host. Make it reachable and run again; this run skips it. [host_unreachable]"
    ]


CLOCKS = [
    # the other hosts read 1000.5 between 1000.0 and 1001.0: at most 0.5 s ahead of the control node, at least 0.5 s behind
    (1000.5, 1000.0, 1001.0, ""),
    (1002.5, 1000.0, 1001.0, ""),
    (1002.6, 1000.0, 1001.0, "is at least 1.1 s ahead of controller-1"),
    (2000.5, 2000.0, 2001.0, ""),
    (1012.5, 1000.0, 1011.0, ""),
    # a right clock behind a slow connection, read at the start or at the end of the call
    (1000.0, 1000.0, 1060.0, ""),
    (1060.0, 1000.0, 1060.0, ""),
]


@pytest.mark.parametrize(("time", "asked", "answered", "why"), CLOCKS)
def test_clocks(fleet: Any, time: float, asked: float, answered: float, why: str) -> None:
    fleet.reports[NAME]["clock"].update(time=time, asked=asked, answered=answered)
    assert [line.partition(",")[0] for line in findings(fleet)] == ([f"{NAME}: clock: {why}"] if why else [])


def test_a_slow_clock_is_refused_with_what_was_measured_and_a_way_out(fleet: Any) -> None:
    fleet.reports[NAME]["clock"]["time"] = 990.0
    assert findings(fleet) == [
        "controller-1: clock: is at least 9.5 s ahead of broker-1, but kafka_clock_tolerance is 1 "
        "(against the control node: controller-1 at -0.5 to +0.5 s, broker-1 at -11.0 to -10.0 s). "
        "Correct the wrong clock, for example with `chronyc makestep`. If that must wait, run again with -e kafka_clock_tolerance=12."
    ]
    fleet.model["clock_tolerance"] = 12
    fleet.reports[NAME]["clock"].update(time=989.0, answered=1000.0)
    assert findings(fleet) == []


def test_clocks_of_different_clusters_are_not_compared(fleet: Any) -> None:
    fleet.add("other-1", 1, "combined", "billing")
    fleet.reports["other-1"]["clock"]["time"] = 5000.0
    assert findings(fleet) == []


@pytest.mark.parametrize("container", ["", "docker"])
def test_an_unsynchronised_clock(fleet: Any, container: str) -> None:
    fleet.reports[NAME]["clock"]["synchronized"] = False
    fleet.reports[NAME]["container"] = container
    line = (
        f"{NAME}: clock: is not synchronised, so it drifts: either no time service runs, or the service reaches no time server. "
        "Start chrony or systemd-timesyncd, or check its servers with `chronyc sources` or `timedatectl timesync-status`. "
        "[clock_not_synchronised]"
    )
    assert (findings(fleet), findings(fleet, "warnings")) == ([], [] if container else [line])


DISKS: list[tuple[str, str, dict[str, Any], str]] = [
    (
        NAME,
        DATA,
        {"fstype": "nfs4"},
        "is on nfs4, a network file system. Use a local disk with XFS or ext4. [network_file_system]",
    ),
    (
        NAME,
        DATA,
        {"fstype": "btrfs"},
        "is on btrfs. Prefer XFS, on which Kafka is tested most, or ext4. [file_system_type]",
    ),
    (NAME, DATA, {"fstype": "ext4"}, ""),
    (
        NAME,
        DATA,
        {"options": ["rw"]},
        "is mounted with neither noatime nor relatime, so every read causes a write. Add noatime to its line in /etc/fstab. [access_times]",
    ),
    (
        NAME,
        DATA,
        {"mountpoint": "/"},
        "is on the root file system. Use a dedicated disk, so that a full disk stops only Kafka. [root_file_system]",
    ),
    (NAME, DATA, {"rotational": True}, ""),
    (NAME, METADATA, {"rotational": True}, ""),
    (
        "controller-1",
        METADATA,
        {"rotational": True},
        "is on a spinning disk, and a controller flushes every change. Use an SSD. [spinning_disk]",
    ),
    ("controller-1", METADATA, {"rotational": None}, ""),
]


@pytest.mark.parametrize(("name", "path", "change", "text"), DISKS)
def test_advice_on_disks(fleet: Any, name: str, path: str, change: dict[str, Any], text: str) -> None:
    fleet.disk(name, path).update(change)
    variable = "kafka_log_dirs" if path == DATA else "kafka_metadata_log_dir"
    assert findings(fleet, "warnings") == ([f"{name}: {variable} = {path}: {text}"] if text else [])
    assert findings(fleet) == []


HARDWARE: list[tuple[str, dict[str, Any], str]] = [
    (NAME, {"cpus": 4}, ""),
    (
        NAME,
        {"cpus": 3},
        "hardware: has 3 cores; compression and TLS need 4 or more. Use a larger host for production load",
    ),
    ("controller-1", {"cpus": 2}, ""),
    ("controller-1", {"cpus": 1}, "hardware: has 1 core. Use a larger host for production load"),
    (NAME, {"memory_bytes": 2 * GIB}, ""),
]


@pytest.mark.parametrize(("name", "change", "text"), HARDWARE)
def test_advice_on_hardware(fleet: Any, name: str, change: dict[str, Any], text: str) -> None:
    fleet.reports[name].update(change)
    assert findings(fleet, "warnings") == ([f"{name}: {text}. [few_cores]"] if text else [])


@pytest.mark.parametrize(("name", "warned"), [(NAME, True), ("controller-1", False)])
def test_advice_on_the_page_cache(fleet: Any, name: str, warned: bool) -> None:
    fleet.model["nodes"][name].update(heap="5g", heap_bytes=5 * GIB)
    fleet.reports[name]["memory_bytes"] = 8 * GIB
    line = (
        f"{name}: kafka_heap = 5g: more than half of 8 GiB of memory; Kafka reads and writes through the page cache. "
        "Leave at least half of the memory to the page cache. [small_page_cache]"
    )
    assert findings(fleet, "warnings") == ([line] if warned else [])


def test_no_advice_in_containers_but_on_network_file_systems(fleet: Any) -> None:
    fleet.reports[NAME].update(container="docker", cpus=1, memory_bytes=2 * GIB)
    fleet.disk(NAME, DATA).update(fstype="overlay", options=["rw"], mountpoint="/", rotational=True)
    fleet.disk(NAME, METADATA).update(fstype="nfs", options=["rw"], mountpoint="/", rotational=True)
    assert findings(fleet, "warnings") == [
        f"{NAME}: kafka_metadata_log_dir = {METADATA}: is on nfs, a network file system. "
        "Use a local disk with XFS or ext4. [network_file_system]"
    ]


@pytest.mark.parametrize(("version", "count"), [("22.04", 1), ("24.04", 0)])
def test_log_shipping_needs_a_recent_rsyslog(fleet: Any, version: str, count: int) -> None:
    fleet.reports[NAME]["os"] = {"id": "ubuntu", "version": version, "name": ""}
    assert findings(fleet) == []
    fleet.settings[NAME] = {"log_shipper_enabled": True}
    assert [line.startswith(f"{NAME}: log_shipper_enabled = true: the rsyslog of") for line in findings(fleet)] == [
        True
    ] * count


# The heap, and what machines with twice that memory report, in MiB.
@pytest.mark.parametrize(("heap", "memory", "kdump"), [(1, 1900, 0), (1, 1700, 192), (4, 7700, 0), (8, 15400, 256)])
def test_a_stock_cloud_machine_gets_only_the_true_warning(fleet: Any, heap: int, memory: int, kdump: int) -> None:
    for name, node in fleet.model["nodes"].items():
        node.update(heap=f"{heap}g", heap_bytes=heap * GIB)
        fleet.reports[name].update(memory_bytes=memory << 20, crash_kernel_bytes=kdump << 20)
        for disk in fleet.reports[name]["directories"]:
            disk.update(fstype="ext4", options=["rw", "relatime", "discard"], mountpoint="/", rotational=None)
    assert (findings(fleet), {item["name"] for item in fleet.preflight()["warnings"]}) == ([], {"root_file_system"})


def test_the_kdump_of_a_containers_host_does_not_count(fleet: Any) -> None:
    fleet.reports[NAME].update(container="docker", memory_bytes=1700 << 20, crash_kernel_bytes=192 << 20)
    assert [problem["variable"] for problem in fleet.preflight()["problems"]] == ["kafka_heap"]


@pytest.mark.parametrize(("system", "version", "family"), [("ubuntu", "24.04", "debian"), ("rocky", "9.4", "redhat")])
def test_names_that_cloud_init_erases(fleet: Any, system: str, version: str, family: str) -> None:
    fleet.reports[NAME].update(cloud_init_names=["broker-2"], os={"id": system, "version": version, "name": ""})
    assert findings(fleet, "warnings")[-1] == (
        f"{NAME}: /etc/hosts: cloud-init rewrites this file at every boot, which erases broker-2. "
        f"Add those lines to /etc/cloud/templates/hosts.{family}.tmpl too, or use DNS. [cloud_init_hosts]"
    )
