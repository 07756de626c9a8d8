# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read facts about a host: system, memory, clock, Java, names, sockets. Changes nothing."""

from __future__ import annotations

import ctypes
import glob
import grp
import ipaddress
import os
import pwd
import re
import socket
import struct
import sys
import time
from collections.abc import Collection, Iterator, Sequence
from typing import TYPE_CHECKING, Optional

# kafka-probe imports this file every minute, and building these types would take a tenth of its time.
if TYPE_CHECKING:
    from .._results.host_report import (
        HostClock,
        HostGroup,
        HostUser,
        JavaInstallation,
        MachineIdentity,
        OsRelease,
        PortListener,
        ResolvedName,
    )

# The kernel's estimate of its clock's error stops at 16 s, in microseconds. It grows to that unless a time service resets it.
LARGEST_ERROR = 16_000_000
ESTABLISHED, LISTEN = "01", "0A"
RUNTIME_UNITS = "/run/systemd/system"
MEMINFO = "/proc/meminfo"


def read_text(path: str) -> str:
    """Return a file's text, or an empty string if it cannot be read (missing, or a process that just ended)."""
    try:
        with open(path, encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except OSError:
        return ""


def parse_assignments(text: str) -> dict[str, str]:
    """Parse KEY=value lines (os-release, a JDK's release file, Java properties); quotes are removed."""
    pairs = (line.split("=", 1) for line in text.splitlines() if "=" in line and not line.lstrip().startswith("#"))
    return {key.strip(): value.strip().strip('"') for key, value in pairs}


def is_masked(unit: str, load_state: str) -> bool:
    """Return whether a unit is masked; `load_state` is systemd's LoadState.

    A unit with its file in /etc can only be masked with --runtime, and systemd still loads the file then. The intention is the
    same.
    """
    return load_state == "masked" or os.path.realpath(os.path.join(RUNTIME_UNITS, unit)) == os.devnull


def operating_system() -> OsRelease:
    """Return `id`, `version` and `name` from os-release(5)."""
    release = parse_assignments(read_text("/etc/os-release"))
    return {
        "id": release.get("ID", ""),
        "version": release.get("VERSION_ID", ""),
        "name": release.get("PRETTY_NAME", ""),
    }


def read_total_memory() -> int:
    """Return the memory of the machine."""
    match = re.search(r"^MemTotal:\s+(\d+) kB", read_text(MEMINFO), re.MULTILINE)
    return int(match.group(1)) * 1024 if match else 0


def shares_machine(mountpoints: Collection[str]) -> bool:
    """Return whether this is a container that sees all the memory of its machine. LXC mounts a meminfo with the container's own."""
    return bool(find_container()) and MEMINFO not in mountpoints and memory_bytes() == read_total_memory()


def memory_bytes() -> int:
    """Return the memory that processes here can use: the machine's, or the control group's if that is less."""
    total = read_total_memory()
    limits = [
        read_text("/sys/fs/cgroup/memory.max").strip(),
        read_text("/sys/fs/cgroup/memory/memory.limit_in_bytes").strip(),
    ]
    return min([total] + [int(limit) for limit in limits if limit.isdigit()])


def read_crash_size() -> int:
    """Return the memory that is set aside for kdump, which MemTotal omits."""
    text = read_text("/sys/kernel/kexec_crash_size").strip()
    return int(text) if text.isdecimal() else 0


def is_virtual() -> bool:
    """Return whether this is a virtual machine. Only x86 has a flag for it; elsewhere, the devices tell."""
    has_devices = any(glob.glob(f"/sys/bus/{bus}/devices/*") for bus in ("virtio", "vmbus", "xen"))
    return has_devices or "hypervisor" in read_text("/proc/cpuinfo").split()


def find_container() -> str:
    """Return the type of this container, as its manager reported it to systemd; empty on a machine."""
    environment = read_text("/proc/1/environ").split("\0")
    kinds = [item.split("=", 1)[1] for item in environment if item.startswith("container=")]
    return kinds[0] if kinds else ("docker" if os.path.exists("/.dockerenv") else "")


def read_clock() -> HostClock:
    """Return the time (seconds since 1970, UTC) and whether the clock is synchronised.

    Like timedatectl, this ignores the kernel's flag STA_UNSYNC, which chrony clears only with rtcsync. See adjtimex(2).
    """
    timex = ctypes.create_string_buffer(512)
    state = ctypes.CDLL(None).adjtimex(timex)
    _modes, _offset, _frequency, error = struct.unpack_from("Illl", timex.raw)
    # A sandbox may forbid the call, which says nothing about the clock.
    return {"time": time.time(), "synchronized": state < 0 or error < LARGEST_ERROR}


def java_version(home: str) -> Optional[int]:
    """Return the feature version of the JDK or JRE in a directory, from its release file, or None without one."""
    if not os.access(os.path.join(home, "bin", "java"), os.X_OK):
        return None
    version = parse_assignments(read_text(os.path.join(home, "release"))).get("JAVA_VERSION", "")
    match = re.match(r"(?:1\.)?(\d+)", version)
    return int(match.group(1)) if match else 0


def java_installations(wanted_home: str) -> list[JavaInstallation]:
    """Return the Java installations: the wanted one, Debian's, and the one on the path."""
    homes = {os.path.realpath(home) for home in glob.glob("/usr/lib/jvm/*")}
    if os.path.exists("/usr/bin/java"):
        homes.add(os.path.dirname(os.path.dirname(os.path.realpath("/usr/bin/java"))))
    versions = {home: java_version(home) for home in sorted(homes) + ([wanted_home] if wanted_home else [])}
    return [{"home": home, "version": version} for home, version in versions.items() if version is not None]


def resolve_name(name: str) -> ResolvedName:
    """Resolve a name as the processes of this host do; on failure `addresses` is empty and `error` says why."""
    try:
        answers = socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)
    except OSError as problem:
        return {"addresses": [], "error": str(problem)}
    return {"addresses": sorted({str(answer[4][0]) for answer in answers}), "error": ""}


def find_cloud_init_names(names: Sequence[str]) -> list[str]:
    """Return the names that cloud-init will erase from /etc/hosts at the next boot, because its templates lack them."""
    hosts = read_text("/etc/hosts")
    if "'manage_etc_hosts' as True" not in hosts or os.path.exists("/etc/cloud/cloud-init.disabled"):
        return []
    added = _list_host_names(hosts)
    for template in glob.glob("/etc/cloud/templates/hosts*.tmpl"):
        added -= _list_host_names(read_text(template))
    return [name for name in names if name.lower() in added]


def _list_host_names(text: str) -> set[str]:
    """Return the names in hosts(5), without those of loopback addresses, where cloud-init puts the host's own."""
    names = set()
    for line in text.lower().splitlines():
        fields = line.partition("#")[0].split()
        if fields and not fields[0].startswith("127.") and fields[0] != "::1":
            names.update(fields[1:])
    return names


def unprivileged_port() -> int:
    """Return the first port on which every user may listen: net.ipv4.ip_unprivileged_port_start, for IPv6 too."""
    text = read_text("/proc/sys/net/ipv4/ip_unprivileged_port_start").strip()
    return int(text) if text.isdecimal() else 1024


def read_map_count() -> int:
    """Return vm.max_map_count; 0 if it cannot be read."""
    text = read_text("/proc/sys/vm/max_map_count").strip()
    return int(text) if text.isdecimal() else 0


def read_buffer_limits() -> dict[str, int]:
    """Return the kernel's limits for the socket buffers that a program sets. Older kernels hide them from containers."""
    texts = {name: read_text(f"/proc/sys/net/core/{name}").strip() for name in ("rmem_max", "wmem_max")}
    return {f"net.core.{name}": int(text) for name, text in texts.items() if text.isdecimal()}


def read_sockets(state: str) -> Iterator[tuple[int, list[str]]]:
    """Yield the local port and the fields of each TCP socket in a state; see proc_net_tcp(5)."""
    for line in (read_text("/proc/net/tcp") + read_text("/proc/net/tcp6")).splitlines():
        fields = line.split()
        if len(fields) > 9 and fields[3] == state:
            yield int(fields[1].rpartition(":")[2], 16), fields


def listening_sockets(ports: Optional[list[int]]) -> dict[str, tuple[int, int]]:
    """Return {socket: (port, user id)} of the TCP sockets that listen on one of the ports, None for any; see proc_net_tcp(5)."""
    sockets = read_sockets(LISTEN)
    return {
        f"socket:[{fields[9]}]": (port, int(fields[7])) for port, fields in sockets if ports is None or port in ports
    }


def find_clients(port: int) -> dict[str, int]:
    """Return the number of TCP connections to a port by the address of the client."""
    connections: dict[str, int] = {}
    for local, fields in read_sockets(ESTABLISHED):
        if local == port:
            address = parse_kernel_address(fields[2].rpartition(":")[0])
            connections[address] = connections.get(address, 0) + 1
    return connections


def parse_kernel_address(text: str) -> str:
    """Return an address in proc_net_tcp(5): hexadecimal words in the byte order of the host."""
    packed = b"".join(int(text[at : at + 8], 16).to_bytes(4, sys.byteorder) for at in range(0, len(text), 8))
    address = ipaddress.ip_address(packed)
    return str(getattr(address, "ipv4_mapped", None) or address)


def socket_owners(sockets: dict[str, tuple[int, int]]) -> dict[int, int]:
    """Return {port: process id} for the sockets. In a container even root may not see other users' processes."""
    owners: dict[int, int] = {}
    for descriptor in glob.glob("/proc/[0-9]*/fd/*") if sockets else []:
        target = read_link(descriptor)
        if target in sockets:
            owners[sockets[target][0]] = int(descriptor.split("/")[2])
    return owners


def user_name(user_id: int) -> str:
    """Return a user's name, or the id if it has none."""
    try:
        return pwd.getpwuid(user_id).pw_name
    except KeyError:
        return str(user_id)


def group_name(group_id: int) -> str:
    """Return a group's name, or the id if it has none."""
    try:
        return grp.getgrgid(group_id).gr_name
    except KeyError:
        return str(group_id)


def find_users(names: list[str]) -> dict[str, HostUser]:
    """Return the existing users with these names, by name: ids, primary group, home and shell."""
    users: dict[str, HostUser] = {}
    for name in names:
        try:
            entry = pwd.getpwnam(name)
        except KeyError:
            continue
        users[name] = {
            "uid": entry.pw_uid,
            "gid": entry.pw_gid,
            "group": group_name(entry.pw_gid),
            "home": entry.pw_dir,
            "shell": entry.pw_shell,
        }
    return users


def find_groups(names: list[str]) -> dict[str, HostGroup]:
    """Return the existing groups with these names, by name: C(gid), and members other than those whose primary group it is."""
    groups: dict[str, HostGroup] = {}
    for name in names:
        try:
            entry = grp.getgrnam(name)
        except KeyError:
            continue
        groups[name] = {"gid": entry.gr_gid, "members": sorted(entry.gr_mem)}
    return groups


def read_namespaces() -> str:
    """Return what distinguishes this system from others on the same kernel, such as containers; namespaces(7)."""
    return " ".join(filter(None, (read_link(f"/proc/self/ns/{kind}") for kind in ("net", "pid", "uts"))))


def hardware_addresses() -> list[str]:
    """Return the hardware addresses of the network devices, without those that are all zeros."""
    addresses = {read_text(path).strip() for path in glob.glob("/sys/class/net/*/address")}
    return sorted(item for item in addresses if item.strip("0:"))


def machine_identity() -> MachineIdentity:
    """Return what distinguishes this machine from all others.

    machine-id(5) is the same on copies of a disk; the kernel's boot id is the same in all containers of a kernel.
    """
    return {
        "machine_id": read_text("/etc/machine-id").strip(),
        "boot_id": read_text("/proc/sys/kernel/random/boot_id").strip(),
        "namespaces": read_namespaces(),
        "hardware": hardware_addresses(),
    }


def unit_of(process_id: int) -> str:
    """Return the systemd service of a process, or an empty string."""
    match = re.search(r"([^/\s]+\.service)\s*$", read_text(f"/proc/{process_id}/cgroup"), re.MULTILINE)
    return match.group(1) if match else ""


def read_link(path: str) -> str:
    """Return the target of a link in /proc, or an empty string without the permission to read it."""
    try:
        return os.readlink(path)
    except OSError:
        return ""


def find_listeners(ports: list[int], units: Sequence[str] = ()) -> list[PortListener]:
    """Return what listens on the ports, and where the units listen: port, user, process id (0 if not visible), command, unit, program."""
    sockets = listening_sockets(None if units else ports)
    owners = socket_owners(sockets)
    listeners: list[PortListener] = []
    for port, user_id in sorted(set(sockets.values())):
        process = owners.get(port, 0)
        unit = unit_of(process) if process else ""
        if port not in ports and unit not in units:
            continue
        listeners.append(
            {
                "port": port,
                "user": user_name(user_id),
                "pid": process,
                "command": read_text(f"/proc/{process}/comm").strip() if process else "",
                "unit": unit,
                "program": read_link(f"/proc/{process}/exe") if process else "",
            }
        )
    return listeners
