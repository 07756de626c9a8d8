"""What the components of a host have installed, from the steps that set them up."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import installed_items
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.uninstall import find_installed


def test_the_counterpart_of_each_step() -> None:
    unit = "/etc/systemd/system/node_exporter.service"
    steps = [
        {"artifact_install": {"component": "node_exporter", "version": "1.12.1"}},
        {"account": {"name": "node_exporter"}},
        {"config_files": {"files": [{"path": unit}], "directories": [{"path": "/var/lib/node_exporter"}]}},
        {"systemd_units": {"units": [{"name": "node_exporter.service"}]}},
    ]
    files = [
        {"jmx_rules": {"path": "/etc/kafka/jmx_exporter.yml"}},
        {
            "config_files": {
                "files": [{"path": "/etc/kafka/server.properties"}, {"path": unit}],
                "directories": [{"path": "/opt/commands"}, {"path": "/etc/kafka"}],
            }
        },
    ]
    assert find_installed({"node_exporter": {"steps": steps}, "kafka": {"steps": files}}) == {
        "units": ["node_exporter.service"],
        "files": [unit, "/etc/kafka/server.properties", "/etc/kafka/jmx_exporter.yml"],
        "programs": ["/opt/node_exporter", "/opt/commands"],
    }


def test_what_a_monitoring_host_needs_is_left_out() -> None:
    components = {
        name: {"steps": [{"systemd_units": {"units": [{"name": f"{name}.service"}]}}]}
        for name in ("node_exporter", "kafka")
    }
    assert installed_items(components, ["node_exporter"])["units"] == ["kafka.service"]
    assert installed_items(components)["units"] == ["node_exporter.service", "kafka.service"]
