# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write metrics about a host that no exporter has."""

from __future__ import annotations

from typing import NamedTuple, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._files.atomic import replace_file
from .._files.compare import Difference, read_text
from .._host.mounts import MountTable, mountpoint_of
from .._host.storage import read_mounts
from .._results.task import TaskResult

ARGUMENTS = {
    "path": {"type": "path", "required": True},
    "log_dirs": {"type": "list", "elements": "path", "default": []},
    "network_speed": {"type": "dict", "default": {}},
}


class Mount(NamedTuple):
    """A mount, named as node_exporter names it."""

    device: str
    point: str


class MetricsOptions(TypedDict):
    """The options of host_metrics."""

    path: str
    log_dirs: list[str]
    network_speed: dict[str, float]


class MetricsResult(TaskResult, total=False):
    """The result of host_metrics."""

    mounts: dict[str, str]
    diff: dict[str, str]


def mount_of(directory: str, table: MountTable) -> Mount:
    """Return the mount that holds (or will hold) a directory."""
    point = mountpoint_of(directory, table)
    return Mount(table.get(point, {"device": ""})["device"], point)


def quote_label(value: str) -> str:
    """Return a label value in quotes."""
    escaped = value.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")
    return f'"{escaped}"'


def render_metrics(places: dict[str, Mount], speeds: dict[str, float]) -> str:
    """Return the text of the metrics file."""
    lines = [
        "# HELP kafka_log_dir_info The mount of a Kafka directory.",
        "# TYPE kafka_log_dir_info gauge",
    ]
    for directory, mount in sorted(places.items()):
        labels = (
            f"log_dir={quote_label(directory)},mountpoint={quote_label(mount.point)},device={quote_label(mount.device)}"
        )
        lines.append(f"kafka_log_dir_info{{{labels}}} 1")
    if speeds:
        lines.append(
            "# HELP kafka_host_network_speed_bytes Speed of a network device in bytes per second, from the inventory."
        )
        lines.append("# TYPE kafka_host_network_speed_bytes gauge")
    for device, megabits in sorted(speeds.items()):
        lines.append(f"kafka_host_network_speed_bytes{{device={quote_label(device)}}} {int(megabits * 125000)}")
    return "\n".join(lines) + "\n"


def write_metrics(module: AnsibleModule) -> MetricsResult:
    """Write the metrics if they differ, and return the module's result."""
    params: MetricsOptions = module.params
    table, path = read_mounts(), params["path"]
    places = {directory: mount_of(directory, table) for directory in params["log_dirs"]}
    try:
        speeds = {str(name): float(speed) for name, speed in params["network_speed"].items()}
    except (TypeError, ValueError):
        module.fail_json(msg=f"network_speed: {params['network_speed']}: speeds must be numbers in Mbit/s.")
    difference = Difference(path, read_text(path), render_metrics(places, speeds))
    if difference.changed and not module.check_mode:
        replace_file(path, difference.after)
    points = {directory: mount.point for directory, mount in places.items()}
    return {"changed": difference.changed, "mounts": points, "diff": difference.as_diff()}
