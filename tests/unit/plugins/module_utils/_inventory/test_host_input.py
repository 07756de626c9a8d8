"""What the inventory check says about heaps, kernel settings and clocks."""

from __future__ import annotations

from typing import Any

import pytest

BUFFER = "log.cleaner.dedupe.buffer.size"


def test_the_advice_for_a_heap_that_cannot_start_works(inventory: Any) -> None:
    assert inventory.set("all", kafka_heap="128m").problems() == [
        f"broker-1, broker-2, broker-3: kafka_heap = 128m: a broker allocates 128.5 MiB of it at its start, for {BUFFER} and "
        "log.cleaner.io.buffer.size: Kafka would not start. Use 256m or more, or lower those properties."
    ]
    inventory.set("brokers", kafka_heap="256m")
    assert (inventory.problems(), inventory.warnings()) == ([], [])


@pytest.mark.parametrize("version", ["3.9.2", "4.3.1"])
@pytest.mark.parametrize(
    ("heap", "properties", "problems", "warnings"),
    [
        ("160m", {}, 0, 1),
        ("128m", {BUFFER: 16 << 20}, 0, 0),
        ("128m", {"log.cleaner.enable": False}, 0, 0),
        ("1g", {BUFFER: 1 << 30}, 1, 0),
        ("1g", {"log.cleaner.io.buffer.size": 900 << 20}, 1, 0),
        ("4g", {BUFFER: 8 << 30}, 0, 0),
        ("4g", {BUFFER: 8 << 30, "log.cleaner.threads": 3}, 1, 0),
    ],
)
def test_only_a_heap_that_cannot_start_is_refused(
    inventory: Any, version: str, heap: str, properties: dict[str, Any], problems: int, warnings: int
) -> None:
    checked = inventory.set("all", kafka_version=version, kafka_heap=heap, kafka_broker_properties=properties).check()
    assert [item["variable"] for item in checked["problems"]] == ["kafka_heap"] * problems
    assert [item["name"] for item in checked["warnings"]] == ["small_heap"] * warnings


def test_a_kernel_setting_can_be_dropped(inventory: Any) -> None:
    assert inventory.set("all", host_sysctl={"vm.swappiness": None}).problems() == []


def test_the_clock_tolerance_reaches_the_model(inventory: Any) -> None:
    assert inventory.tree()["clock_tolerance"] == 1
    assert inventory.set("broker-2", kafka_clock_tolerance="182").tree()["clock_tolerance"] == 182
    assert len(inventory.set("broker-2", kafka_clock_tolerance="3m").problems()) == 1


def test_the_variables_of_cloud_inventories_get_no_warning(inventory: Any) -> None:
    names = """architecture hypervisor image_id instance_id instance_type key_name launch_time monitoring placement private_dns_name
    private_ip_address public_ip_address root_device_name security_groups state subnet_id tags vpc_id id name zone location labels
    machineType networkInterfaces disks status computer_name resource_group os_disk public_ipv4_address datacenter server_type"""
    assert inventory.set("all", **dict.fromkeys(names.split(), "x")).warnings() == []
