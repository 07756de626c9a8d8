# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The supported operating systems, and the differences between them.

Packages come from the systems' own archives, on Ubuntu from universe: openjdk-17 and -21, mtail, rsyslog-elasticsearch.
"""

from __future__ import annotations

from dataclasses import dataclass

# The packages' names of architectures, by the kernel's names.
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}


@dataclass(frozen=True)
class System:
    """One release; `id` and `version` as in os-release(5), `java` the feature version of the package to install.

    Later versions are available too; the one in the table works with every supported version of Kafka.
    """

    id: str
    title: str
    version: str
    codename: str
    java: int
    can_ship_logs: bool = True
    """Whether its rsyslog is 8.2206 or newer. Older ones send a document type, which search servers refuse."""
    mtail_has_limit: bool = True
    """Whether its mtail is 3.0.0-rc49 or newer, and knows the keyword `limit`."""
    mtail_hides_profiler: bool = False
    """Whether its mtail is known to have the option http_debugging_endpoint, as 3.0.9 has."""

    @property
    def java_package(self) -> str:
        """The headless Java package."""
        return f"openjdk-{self.java}-jre-headless"

    def java_home(self, machine: str) -> str:
        """Return where that package installs Java on an architecture, or an empty string for an unknown one."""
        architecture = ARCHITECTURES.get(machine)
        return f"/usr/lib/jvm/java-{self.java}-openjdk-{architecture}" if architecture else ""


SYSTEMS = (
    System("debian", "Debian", "12", "bookworm", 17),
    System("debian", "Debian", "13", "trixie", 21, mtail_hides_profiler=True),
    System("ubuntu", "Ubuntu", "22.04", "jammy", 17, can_ship_logs=False, mtail_has_limit=False),
    System("ubuntu", "Ubuntu", "24.04", "noble", 21),
    System("ubuntu", "Ubuntu", "26.04", "resolute", 21, mtail_hides_profiler=True),
)


def find_system(name: str, version: str) -> System | None:
    """Return the entry of a system (`debian` or `Debian`, `12` or `12.5`), or None if it is not supported."""
    for system in SYSTEMS:
        if system.id == name.lower() and f"{version}.".startswith(f"{system.version}."):
            return system
    return None


def supported_systems() -> str:
    """Return all of them as text: `Debian 12 and 13, Ubuntu 22.04, 24.04 and 26.04`."""
    versions: dict[str, list[str]] = {}
    for system in SYSTEMS:
        versions.setdefault(system.title, []).append(system.version)
    return ", ".join(f"{title} {', '.join(releases[:-1])} and {releases[-1]}" for title, releases in versions.items())
