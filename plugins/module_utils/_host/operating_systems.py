# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The supported operating systems, and all differences between them.

Roles name a package as Debian does, and Java as `java`. Packages come from the systems' own archives, on Ubuntu also from universe.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from .._results.host_report import DeclaredSystem, HostReport, OsRelease

# The packages' names of architectures, by the kernel's names.
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
APT, DNF = "apt", "dnf"
JAVA = "java"
# `sudo_tools` is a folder in the path of sudo that also gets Kafka's tools; empty where that path has /usr/local/bin.
PROGRAMS = {
    "mtail": "/usr/bin/mtail",
    "rsyslogd": "/usr/sbin/rsyslogd",
    "stunnel": "/usr/bin/stunnel4",
    "sudo_tools": "",
}
# Before 8.2206, rsyslog sends a document type, which search servers refuse.
OLD_RSYSLOG = {"rsyslog": "the rsyslog of {system} is too old for Elasticsearch 8 and OpenSearch 2"}
NO_MTAIL = {"mtail": "{system} has no package of mtail"}


@dataclass(frozen=True)
class System:
    """One release; `id` and `version` as in os-release(5), `java` the feature version of the package to install.

    Later versions are available too; the one in the table works with every supported version of Kafka.
    """

    id: str
    title: str
    version: str
    java: int
    java_folder: str
    """In /usr/lib/jvm. It may be a link, which stays the same when Java is updated."""
    packages: Mapping[str, tuple[str, ...]]
    """What to install for a name, where that is not the name itself."""
    manager: str = APT
    programs: Mapping[str, str] = field(default_factory=PROGRAMS.copy)
    lacks: Mapping[str, str] = field(default_factory=dict)
    """The packages that it does not have in a usable version, each with the reason."""
    upgrade_release: str = ""
    """The release to ask for in an upgrade, on a system that is locked to one state of its repositories."""
    confines_services: bool = False
    """Whether its SELinux policy confines rsyslog and stunnel, with the types that the roles name."""
    mtail_has_limit: bool = True
    """Whether its mtail is 3.0.0-rc49 or newer, and knows the keyword `limit`."""
    mtail_hides_profiler: bool = False
    """Whether its mtail is known to have the option http_debugging_endpoint, as 3.0.9 has."""

    def java_home(self, machine: str) -> str:
        """Return where the package of Java installs it on an architecture, or an empty string for an unknown one."""
        architecture = ARCHITECTURES.get(machine)
        return (
            f"/usr/lib/jvm/{self.java_folder.format(architecture=architecture, machine=machine)}"
            if architecture
            else ""
        )

    def name_packages(self, names: Iterable[str]) -> list[str]:
        """Return what this system calls some packages."""
        own: list[str] = []
        for name in names:
            own += self.packages.get(name, (name,))
        return list(dict.fromkeys(own))

    def explain_lack(self, package: str) -> str:
        """Return why this system cannot have a package, or an empty string if it can."""
        return self.lacks.get(package, "").format(system=f"{self.title} {self.version}")


def _describe_debian(name: str, version: str, java: int, **others: Any) -> System:
    packages = {JAVA: (f"openjdk-{java}-jre-headless",), "semanage": ()}
    return System(name.lower(), name, version, java, f"java-{java}-openjdk-{{architecture}}", packages, **others)


_RPMS = {
    JAVA: ("java-21-openjdk-headless",),
    # Either curl or curl-minimal is installed, and they conflict.
    "curl": ("/usr/bin/curl",),
    "libsasl2-2": ("cyrus-sasl-lib",),
    "procps": ("procps-ng",),
    "semanage": ("policycoreutils-python-utils",),
    "stunnel4": ("stunnel",),
    "zlib1g": ("zlib",),
}
_EL9 = System(
    "rhel",
    "RHEL",
    "9",
    21,
    "jre-21-openjdk",
    _RPMS,
    manager=DNF,
    # Not /usr/bin, where Confluent's packages have tools of the same names.
    programs={**PROGRAMS, "stunnel": "/usr/bin/stunnel", "sudo_tools": "/usr/sbin"},
    lacks=NO_MTAIL,
    confines_services=True,
)
_EL10 = replace(_EL9, version="10", java_folder="java-21-openjdk", packages={**_RPMS, "zlib1g": ("zlib-ng-compat",)})

SYSTEMS = (
    _describe_debian("Debian", "12", 17),
    _describe_debian("Debian", "13", 21, mtail_hides_profiler=True),
    _describe_debian("Ubuntu", "22.04", 17, lacks=OLD_RSYSLOG, mtail_has_limit=False),
    _describe_debian("Ubuntu", "24.04", 21),
    _describe_debian("Ubuntu", "26.04", 21, mtail_hides_profiler=True),
    _EL9,
    _EL10,
    replace(_EL9, id="rocky", title="Rocky Linux"),
    replace(_EL10, id="rocky", title="Rocky Linux"),
    replace(_EL9, id="almalinux", title="AlmaLinux"),
    replace(_EL10, id="almalinux", title="AlmaLinux"),
    replace(
        _EL9,
        id="amzn",
        title="Amazon Linux",
        version="2023",
        # The link without the architecture exists only while this Java is the system's default.
        java_folder="java-21-amazon-corretto.{machine}",
        packages={**_RPMS, JAVA: ("java-21-amazon-corretto-headless",)},
        lacks={**NO_MTAIL, **OLD_RSYSLOG},
        upgrade_release="latest",
    ),
)


def find_system(name: str, version: str) -> System | None:
    """Return the entry of a system (`debian` or `Debian`, `12` or `12.5`), or None if it is not supported."""
    for system in SYSTEMS:
        if system.id == name.lower() and f"{version}.".startswith(f"{system.version}."):
            return system
    return None


def find_named(text: str) -> System | None:
    """Return the entry for an id and a version in one text, such as `rhel 9`."""
    name, _blank, version = text.strip().partition(" ")
    return find_system(name, version.strip())


def choose_system(release: OsRelease, declared: DeclaredSystem) -> System | None:
    """Return the entry of a host with what the inventory has declared: `like`, `packages` and `programs`.

    `like` counts only for a system that is not in the table, so it can be set for a group of mixed hosts.
    """
    system = find_system(release["id"], release["version"]) or find_named(declared.get("like") or "")
    if system is None:
        return None
    given = (declared.get("packages") or {}).items()
    names = {name: (own,) if isinstance(own, str) else tuple(own) for name, own in given}
    return replace(
        system,
        packages={**system.packages, **names},
        programs={**system.programs, **(declared.get("programs") or {})},
        lacks={name: why for name, why in system.lacks.items() if name not in names},
    )


def read_system(report: HostReport) -> System | None:
    """Return the entry for what host_info has reported."""
    return choose_system(report["os"], report.get("system") or {})


def supported_systems() -> str:
    """Return all of them as text: `Debian 12 and 13, Ubuntu 22.04, 24.04 and 26.04, …`."""
    versions: dict[str, list[str]] = {}
    for system in SYSTEMS:
        versions.setdefault(system.title, []).append(system.version)
    return ", ".join(
        f"{title} {' and '.join(filter(None, [', '.join(releases[:-1]), releases[-1]]))}"
        for title, releases in versions.items()
    )
