# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The drop-in that holds a broker back, also from a reboot and from systemctl, while its start would lose messages.

A combined node may run as a controller only meanwhile, because the quorum may need it. Its broker then counts as stopped.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from .._files.formats import systemd_argument
from .info import read_text

HOLD_FILE = "/etc/systemd/system/kafka.service.d/hold.conf"
STOPPED, CONTROLLER = "stopped", "controller"
HEAD = """\
# The start of this broker could delete messages that other brokers still have, so a playbook has held it back.
# Do not delete this file. Run the playbook kraftops.kafka.site, which starts the broker or says what to do.
"""
BLOCK = f"{HEAD}[Unit]\nAssertPathExists=!{HOLD_FILE}\n"
COMMAND = re.compile(r"^ExecStart=.+$", re.MULTILINE)
WRITABLE = re.compile(r"^ReadWritePaths=(.+)$", re.MULTILINE)


def read_hold(path: str = HOLD_FILE) -> str:
    """Return STOPPED, CONTROLLER, or an empty string if the broker is not held."""
    text = read_text(path)
    return "" if not text else CONTROLLER if COMMAND.search(text) else STOPPED


def format_controller_only(unit: str, properties: Mapping[str, str]) -> str:
    """Return the drop-in with which a combined node starts without its broker, and without its data directories."""
    names = {name.strip().upper() for name in properties["controller.listener.names"].split(",")}

    def select(key: str) -> str:
        listeners = (item.strip() for item in properties.get(key, "").split(","))
        return ",".join(item for item in listeners if item.partition(":")[0].upper() in names)

    overrides = {
        "process.roles": "controller",
        "listeners": select("listeners"),
        "advertised.listeners": select("advertised.listeners"),
        "log.dirs": properties["metadata.log.dir"],
    }
    options = "".join(f" --override {systemd_argument(f'{key}={value}')}" for key, value in overrides.items())
    writable = " ".join(WRITABLE.findall(unit)).split()
    # A new disk has no data directory yet, and systemd starts no unit with a missing path unless it has this sign.
    paths = " ".join(f"-{path}" for path in writable)
    return (
        f"{HEAD}[Service]\nExecStart=\n{COMMAND.findall(unit)[-1]}{options}\nReadWritePaths=\nReadWritePaths={paths}\n"
    )
