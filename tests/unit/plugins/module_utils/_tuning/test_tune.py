"""Which nodes get which values. The hosts are reports, because the tests have no machines of these sizes."""

from __future__ import annotations

from dataclasses import asdict

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import current_model
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import Worker
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._tuning.text import format_chosen

GIB = 1 << 30
THREADS = ("num.io.threads", "num.network.threads", "num.replica.fetchers", "num.recovery.threads.per.data.dir")
BUFFER = "replica.socket.receive.buffer.bytes"


def size_hosts(fleet, gibibytes, cores=4, **node):
    """The kernel keeps a few per cent of the memory."""
    for host, report in fleet.reports.items():
        report.update(memory_bytes=int(gibibytes * GIB * 0.96), cpus=cores)
        report["log_filesystem"].update(size_bytes=100 * GIB, journal_bytes=0)
        fleet.model["nodes"][host].update({"heap": "1g", "heap_bytes": GIB, "heap_declared": False, **node})


def tune(fleet, model=None):
    hostvars, others = fleet.answers()
    hostvars["controller-1"]["__kafka_other_reports"] = {"results": others}
    return current_model(model or fleet.whole_model(), hostvars)


def read_node(fleet, host="broker-3"):
    model = from_plain(tune(fleet))
    return {"heap": model.nodes[host].heap, **complete_properties(model, host)[0]}


def set_tuning(fleet, tuning):
    for node in fleet.model["nodes"].values():
        node["tuning"] = tuning


def forget_tuning(fleet):
    for report in fleet.reports.values():
        del report["manifest"]["tuning"]


def find_warnings(fleet, name):
    fleet.options["take_over"] = True
    return [line for line in fleet.preflight()["lines"]["warnings"] if line.endswith(f"[{name}]")]


@pytest.mark.parametrize(
    ("memory", "cores", "disks", "heap", "threads"),
    [
        (2, 2, 1, "1g", [None, None, None, None]),
        (8, 2, 4, "2g", [None, None, None, None]),
        (16, 4, 1, "4g", [None, None, None, "4"]),
        (32, 8, 4, "6g", [None, None, "2", None]),
        (64, 16, 1, "6g", ["16", "8", "4", "16"]),
        (128, 32, 4, "6g", ["32", "16", "8", "8"]),
        (768, 96, 12, "6g", ["96", "48", "16", "8"]),
    ],
)
def test_a_new_broker_fits_its_host(fleet, memory, cores, disks, heap, threads):
    size_hosts(fleet, memory, cores)
    for number in range(1, disks):
        fleet.add_disk("broker-3", f"/disk{number}/kafka")
    values = read_node(fleet)
    assert (values["heap"], [values.get(name) for name in THREADS], values[BUFFER]) == (heap, threads, "-1")
    controller = read_node(fleet, "controller-2")
    assert controller["heap"] == heap
    assert not {*THREADS, BUFFER} & set(controller)
    assert fleet.problems() == []
    assert not find_warnings(fleet, "small_page_cache")


@pytest.mark.parametrize("memory", [2, 4, 8, 12, 16, 24, 32])
def test_the_share_of_a_kernel_does_not_change_the_heap(fleet, memory):
    size_hosts(fleet, memory)
    heaps = set()
    for share in (0.92, 1):
        fleet.reports["broker-3"]["memory_bytes"] = int(memory * GIB * share)
        heaps.add(read_node(fleet)["heap"])
    assert len(heaps) == 1


def test_the_inventory_wins(fleet):
    declared = {"num.io.threads": "8", BUFFER: "65536"}
    size_hosts(fleet, 128, 32, heap="2g", heap_bytes=2 * GIB, heap_declared=True, properties=declared)
    values = read_node(fleet)
    assert {"heap": "2g", **declared, "num.network.threads": "16"}.items() <= values.items()
    shown = " ".join(format_chosen(from_plain(tune(fleet)).nodes.values()))
    assert "num.network.threads = 16 [chosen] half of the 32 cores" in shown
    assert not [name for name in ("kafka_heap", *declared) if name in shown]


def test_only_a_broker_with_a_rack_selects_replicas(fleet):
    size_hosts(fleet, 16, rack="a")
    fleet.model["nodes"]["broker-1"]["rack"] = None
    assert read_node(fleet)["replica.selector.class"].endswith(".RackAwareReplicaSelector")
    assert "replica.selector.class" not in read_node(fleet, "broker-1")


@pytest.mark.parametrize(
    ("brokers", "properties", "fetchers"),
    [(1, {}, None), (31, {}, "5"), (200, {}, None), (3, {"replica.fetch.response.max.bytes": str(200 << 20)}, "3")],
)
def test_the_fetches_leave_room_in_the_heap(make_fleet, brokers, properties, fetchers):
    fleet = make_fleet(brokers=brokers)
    size_hosts(fleet, 128, 64, properties=properties)
    assert read_node(fleet, "broker-1").get("num.replica.fetchers") == fetchers


def test_other_programs_on_the_host_keep_their_memory(fleet):
    size_hosts(fleet, 16)
    fleet.add_monitor("broker-1")
    worker = Worker("broker-2", "orders", "broker-2", "", 8083, 9405, "7g", "/opt/kafka")
    fleet.model["workers"] = {"broker-2": worker}
    assert [read_node(fleet, f"broker-{number}")["heap"] for number in (1, 2, 3)] == ["3g", "2g", "4g"]


def test_a_container_without_a_limit_takes_no_share_of_its_machine(fleet):
    size_hosts(fleet, 128, 32)
    fleet.reports["broker-3"].update(container="docker", is_shared=True)
    values = read_node(fleet)
    assert (values["heap"], values.get("num.io.threads"), values[BUFFER]) == ("1g", None, "-1")


@pytest.mark.parametrize(("disk", "is_declared", "heap"), [(4, False, "1g"), (10, False, "3g"), (20, True, "3g")])
def test_a_disk_that_had_room_for_the_logs_still_has(fleet, disk, is_declared, heap):
    size_hosts(fleet, 128, log_sizes_declared=is_declared)
    fleet.reports["broker-3"]["log_filesystem"]["size_bytes"] = disk * GIB
    assert fleet.problems() == []
    once = tune(fleet)
    node = asdict(from_plain(once).nodes["broker-3"])
    assert node["heap"] == heap
    assert asdict(from_plain(tune(fleet, once)).nodes["broker-3"]) == node


def test_a_cluster_of_an_earlier_release_keeps_its_values_until_it_follows_the_advice(running):
    size_hosts(running, 64, 16)
    forget_tuning(running)
    values = read_node(running)
    assert (values["heap"], {*THREADS, BUFFER} & set(values)) == ("1g", set())
    assert all(item["manifest"] == running.reports[name]["manifest"] for name, item in running.decide().items())
    of_controllers, of_brokers = find_warnings(running, "not_tuned")
    assert "would bring a heap of 6 GiB instead of 1. Set it to fit" in of_controllers
    assert "threads for all 16 cores" in of_brokers
    set_tuning(running, "fit")
    assert (read_node(running)["heap"], find_warnings(running, "not_tuned")) == ("6g", [])


@pytest.mark.parametrize(("tuning", "heap"), [("fit", "4g"), ("none", "1g")])
def test_a_node_keeps_its_tuning_when_the_variable_is_removed(running, tuning, heap):
    size_hosts(running, 16)
    if tuning == "fit":
        forget_tuning(running)
    set_tuning(running, tuning)
    running.decide()
    running.record()
    set_tuning(running, "auto")
    assert (read_node(running)["heap"], find_warnings(running, "not_tuned")) == (heap, [])


def test_a_trial_on_one_node_does_not_spread(running):
    size_hosts(running, 16)
    forget_tuning(running)
    running.reports["broker-1"]["manifest"]["tuning"] = "fit"
    assert [read_node(running, host)["heap"] for host in ("broker-1", "broker-3")] == ["4g", "1g"]


@pytest.mark.parametrize(("is_old", "heap"), [(False, "4g"), (True, "1g")])
def test_a_new_or_replaced_host_follows_its_cluster_even_under_a_limit(running, is_old, heap):
    if is_old:
        forget_tuning(running)
    running.add("broker-4", 14, "broker")
    size_hosts(running, 16)
    running.limit = {"broker-4"}
    assert read_node(running, "broker-4")["heap"] == heap


def test_a_cluster_of_another_installation_is_not_new(fleet):
    size_hosts(fleet, 16)
    fleet.fill("controller-3")
    assert BUFFER not in read_node(fleet)


def test_the_heap_follows_the_memory(running):
    size_hosts(running, 64)
    assert read_node(running)["heap"] == "6g"
    size_hosts(running, 4)
    assert (read_node(running)["heap"], running.problems()) == ("1g", [])


@pytest.mark.parametrize(("memory", "heap"), [(1.5, "512m"), (1.1, "256m"), (1, None)])
def test_a_host_that_is_too_small_is_refused_with_a_heap_that_fits(fleet, memory, heap):
    size_hosts(fleet, 16)
    fleet.reports["broker-3"]["memory_bytes"] = int(memory * GIB * 0.96)
    [problem] = fleet.problems()
    assert problem.startswith("broker-3: kafka_heap = 1g")
    assert (f"Set it to at most {heap}, or" if heap else "No heap fits") in problem
    if heap:
        fleet.model["nodes"]["broker-3"].update(heap=heap, heap_bytes=int(heap[:-1]) << 20, heap_declared=True)
    else:
        assert "give the host 2 GiB" in problem
        size_hosts(fleet, 2)
    assert fleet.problems() == []
