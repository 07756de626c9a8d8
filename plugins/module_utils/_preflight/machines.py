# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find machines with two names in the inventory, and machines cloned from the same disk."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import combinations

from .._base.problems import Advice, Problem
from .._results.host_report import HostReport, MachineIdentity


def check_machines(reports: Mapping[str, HostReport]) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings: every host of a run must be a separate machine."""
    problems: list[Problem] = []
    warnings: list[Advice] = []
    identified = {host: report for host, report in reports.items() if "identity" in report}
    for (host, first), (other, second) in combinations(sorted(identified.items()), 2):
        if host in {problem.host for problem in problems}:
            continue  # another name of a machine that is already reported
        if same_machine(first["identity"], second["identity"]):
            why = (
                f"is the same machine as {host}: both have boot id {first['identity']['boot_id']} and the same network"
            )
            fix = "Remove one of the two names from the inventory, or fix its ansible_host"
            problems.append(Problem(other, "ansible_host", "", why, fix))
        elif is_copy(first, second):
            why = f"has the same machine id as {host}, so one is a clone: DHCP may give both the same address"
            fix = "Empty /etc/machine-id, run systemd-machine-id-setup and restart the host"
            warnings.append(Advice(other, "machine id", first["identity"]["machine_id"], why, fix, "cloned_machine"))
    return problems, warnings


def same_machine(identity: MachineIdentity, other: MachineIdentity) -> bool:
    """Return whether two reports come from the same machine.

    Each boot has a random boot id. Containers share it but have their own namespaces; a virtual machine that was cloned while
    running keeps it but has other network devices.
    """
    if not identity["boot_id"] or (identity["boot_id"], identity["namespaces"]) != (
        other["boot_id"],
        other["namespaces"],
    ):
        return False
    return identity["hardware"] == other["hardware"] or bool(set(identity["hardware"]) & set(other["hardware"]))


def is_copy(report: HostReport, other: HostReport) -> bool:
    """Return whether two machines share a machine-id(5). Containers of one image may, and nothing there depends on it."""
    machine_id = report["identity"]["machine_id"]
    return (
        bool(machine_id)
        and machine_id == other["identity"]["machine_id"]
        and not (report["container"] or other["container"])
    )
