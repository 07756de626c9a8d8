# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a host's operating system: whether it is supported, has the packages, and lets our programs run."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .._base.problems import Advice, Problem, list_hosts
from .._host.hardening import CACHE, OPT, TOOLS
from .._host.operating_systems import ARCHITECTURES, DNF, find_system, read_system, supported_systems
from .._model.service import Service
from .._results.host_report import HostReport

PAGE = "docs/systems.md"
NEVER_RUN = (
    "the collection is written for RHEL, Rocky Linux and AlmaLinux 9 and 10 and Amazon Linux 2023, and tested with dnf, firewalld "
    "and Python 3.9 on Debian; it has never run on these systems"
)
# By component: the package that a system may lack, the variable that disables the component, and the alerts that need it.
OPTIONAL = {
    "mtail": (
        "mtail",
        "mtail_enabled",
        "KafkaLogErrors, KafkaLogFatal, KafkaAuthorizationDenials and KafkaLogCounterDown",
    ),
    "log_shipper": ("rsyslog", "log_shipper_enabled", "KafkaLogShippingStalled and KafkaLogShippingErrors"),
}
NOEXEC = {
    OPT: "the exporters and the collection's commands cannot start",
    CACHE: "Kafka cannot load its libraries for snappy and zstd, so requests with messages in these formats fail",
    TOOLS: "Kafka's command line tools cannot start",
}


def check_host(name: str, report: HostReport, services: Iterable[Service]) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings about the system of one host, for the services that the collection runs there."""
    if problems := check_system(name, report):
        return problems, []
    services = list(services)
    refused, warnings = check_noexec(name, report, services)
    problems = [*check_components(name, report, services), *check_packages(name, report), *refused]
    return problems, [
        *warn_untested(name, report),
        *warn_hardening(name, report),
        *warn_services(name, report),
        *warnings,
    ]


def check_system(name: str, report: HostReport) -> list[Problem]:
    """Check that the operating system and architecture are supported."""
    if not read_system(report):
        why = f"not supported; use {supported_systems()}"
        fix = f"If it is compatible with one of them, name that system, as in host_system_like: rhel 9 ({PAGE})"
        return [Problem(name, "operating system", report["os"]["name"] or "unknown", why, fix)]
    if report["machine"] not in ARCHITECTURES:
        why = f"no programs are available for this architecture; the supported ones are {' and '.join(ARCHITECTURES)}"
        return [Problem(name, "architecture", report["machine"], why, "Use a host with a supported architecture")]
    return []


def check_components(name: str, report: HostReport, services: Iterable[Service]) -> Iterator[Problem]:
    """Yield the enabled components whose package the system lacks."""
    system = read_system(report)
    for service in (service for service in services if service.component in OPTIONAL):
        package, variable, alerts = OPTIONAL[service.component]
        if system and (why := system.explain_lack(package)):
            value, off = "true", "false"
            if service.group == "kafka_external":
                variable, value, off = "kafka_external_log_files", "", "[]"
            fix = (
                f"Set it to {off} for this host, which then lacks the alerts {alerts}; "
                f"or name a package of your own in host_package_names[{package}]"
            )
            yield Problem(name, variable, value, why, fix)


def check_packages(name: str, report: HostReport) -> Iterator[Problem]:
    """Yield the packages that the run needs, and that the package manager cannot install."""
    answer = report.get("packages") or {}
    for package in answer.get("unknown", ()):
        why = f"{answer['manager']} cannot find it in any repository of this host"
        fix = f"Enable the repository that has it, or set host_package_names[{answer['wanted'][package]}] to its name on this system"
        yield Problem(name, "package", package, why, fix)
    if answer.get("error"):
        why = f"{answer['manager']} cannot install these packages: {answer['error'].rstrip('.')}"
        fix = "Repair the repositories or packages of this host, and run again"
        yield Problem(name, "packages", ", ".join(answer["wanted"]), why, fix)


def check_noexec(name: str, report: HostReport, services: Iterable[Service]) -> tuple[list[Problem], list[Advice]]:
    """Return the folders in which programs cannot start: a problem if this run would start a service there, otherwise a warning."""
    starts = any(service.in_opt and service.component in report.get("roles", ()) for service in services)
    runs_kafka = bool(report.get("log_filesystem"))
    problems: list[Problem] = []
    warnings: list[Advice] = []
    for path, point in report.get("hardening", {}).get("noexec", {}).items():
        if path == OPT or runs_kafka:
            why = f"{point} is mounted noexec, so {NOEXEC[path]}"
            fix = f"Remove noexec, or mount {path} separately without noexec"
            if path == OPT and starts:
                problems.append(Problem(name, "directory", path, why, fix))
            else:
                warnings.append(Advice(name, "directory", path, why, fix, "noexec"))
    return problems, warnings


def warn_untested(name: str, report: HostReport) -> Iterator[Advice]:
    """Yield warnings about untested systems and unchecked packages."""
    system, release = read_system(report), report["os"]
    advice = f"Try it on a test cluster first ({PAGE})"
    if system and not find_system(release["id"], release["version"]):
        why = f"is treated like {system.title} {system.version} because of host_system_like; this is not tested"
        yield Advice(name, "operating system", release["name"], why, advice, "untested_system")
    elif system and system.manager == DNF:
        yield Advice(name, "operating system", release["name"], NEVER_RUN, advice, "untested_system")
    answer = report.get("packages") or {}
    if answer.get("unasked"):
        why = f"not checked, because {answer['unasked']}"
        fix = "Check for a stuck package manager process"
        yield Advice(name, "packages", ", ".join(answer["wanted"]), why, fix, "packages_not_checked")


def warn_services(name: str, report: HostReport) -> Iterator[Advice]:
    """Yield warnings about the time service and cloud-init."""
    if not report["clock"]["synchronized"] and not report["container"]:
        why = "is not synchronised, so it drifts: either no time service runs, or the service reaches no time server"
        fix = "Start chrony or systemd-timesyncd, or check its servers with `chronyc sources` or `timedatectl timesync-status`"
        yield Advice(name, "clock", "", why, fix, "clock_not_synchronised")
    if names := report.get("cloud_init_names"):
        system = read_system(report)
        template = f"/etc/cloud/templates/hosts.{'redhat' if system and system.manager == DNF else 'debian'}.tmpl"
        why = f"cloud-init rewrites this file at every boot, which erases {list_hosts(names)}"
        yield Advice(name, "/etc/hosts", "", why, f"Add those lines to {template} too, or use DNS", "cloud_init_hosts")


def warn_hardening(name: str, report: HostReport) -> Iterator[Advice]:
    """Yield hardening settings that may block services. These are only warnings, because the host may allow the services in other ways."""
    hardening = report.get("hardening", {})
    if hardening.get("fapolicyd"):
        why = f"is running, and none of its rules names {OPT}, so it will keep Kafka and the exporters from starting"
        yield Advice(name, "fapolicyd", "", why, f"Add the rules in {PAGE} first", "fapolicyd")
    if hardening.get("fips"):
        why = "is on, and the collection is not tested with it; Java may refuse Kafka's key files, and SCRAM passwords under 32 characters"
        fix = f"Use longer passwords, and try it on a test cluster first ({PAGE})"
        yield Advice(name, "FIPS mode", "", why, fix, "fips_mode")
