# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Explain why a host could not be read: it is unreachable, sudo fails, or it has no suitable Python."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

LONGEST = 160


@dataclass(frozen=True)
class Cause:
    """Why a host could not be read. A misconfigured host is a problem; an unreachable one is skipped."""

    why: str
    fix: str
    refused: bool


SUDO = "Allow this user to run all commands with sudo, and pass its password with --ask-become-pass or set NOPASSWD in sudoers"
PYTHON = "Install python3 (3.9 or newer) on the host, or fix ansible_python_interpreter"
REACH = "Make it reachable and run again; this run skips it"
KEY = "Verify the host's key and fix known_hosts; this run skips it"

# The first match applies. The messages are those of sudo 1.9 and sudo-rs, and of dash and bash.
KNOWN: tuple[tuple[str, Cause], ...] = (
    (
        r"(missing|incorrect) (\w+) password|a password is required|a terminal is required|interactive authentication is required"
        r"|incorrect password attempt|incorrect authentication attempt|authentication failed, try again",
        Cause("sudo needs a password, but none or an incorrect one was given", SUDO, True),
    ),
    (
        r"not in the sudoers file|is not allowed to (execute|run)|may not run sudo|i'm afraid i can't do that",
        Cause("this user may not use sudo", SUDO, True),
    ),
    (
        r"you must have a tty to run sudo|no tty present",
        Cause(
            "sudo requires a terminal (requiretty)",
            "Remove requiretty from sudoers, or set ansible_ssh_use_tty: true",
            True,
        ),
    ),
    (
        r"sudo: (command )?not found|sudo: no such file",
        Cause(
            "sudo is not installed", "Install it on the host, or set ansible_become_method to what the host has", True
        ),
    ),
    (
        r"waiting for (privilege|become)",
        Cause(
            "sudo timed out",
            "On Ubuntu 26.04, set ansible_become_exe: sudo.ws, because Ansible does not know the prompt of sudo-rs. Elsewhere, check sudo "
            "on the host (slow DNS or directory services), or raise ansible_timeout",
            True,
        ),
    ),
    (
        r"requires a minimum of python|not subscriptable|syntaxerror|unsupported python|future feature annotations is not defined",
        Cause("its Python is too old for Ansible's modules", PYTHON, True),
    ),
    (
        r"python[\d.]*:? (command )?(not found|no such file)|interpreter .{0,80}was not found|no python interpreters? found"
        r"|python[\d.]*['\"]?: no such file",
        Cause("Ansible found no Python", PYTHON, True),
    ),
    (
        r"host key verification failed|host identification has changed",
        Cause("did not answer: host key verification failed", KEY, False),
    ),
    (
        r"permission denied \(|invalid/incorrect (username/)?password|authentication fail|to use the 'ssh' connection type with passwords",
        Cause("did not answer: SSH rejected this user", f"Fix ansible_user and its key. {REACH}", False),
    ),
    (
        r"could not resolve hostname|name or service not known",
        Cause("did not answer: its name does not resolve", f"Fix ansible_host. {REACH}", False),
    ),
    (r"connection refused", Cause("did not answer: connection refused", REACH, False)),
    (r"no route to host|network is unreachable", Cause("did not answer: no route to host", REACH, False)),
    (r"timed? ?out", Cause("did not answer: connection timed out", REACH, False)),
)


def join_answers(result: Mapping[str, Any]) -> str:
    """Return all error messages of a result."""
    keys = ("msg", "module_stderr", "module_stdout")
    return "\n".join(str(result[key]) for key in keys if result.get(key))


def cause_of(result: Mapping[str, Any]) -> Cause:
    """Return why a host could not be read, from Ansible's result or what the action kept of it."""
    text = join_answers(result.get("unread") or result)
    for pattern, cause in KNOWN:
        if re.search(pattern, text, re.IGNORECASE):
            return cause
    words = " ".join(text.split())
    words = words if len(words) <= LONGEST else words[: LONGEST - 3] + "..."
    if result.get("unreachable"):
        return Cause(f"did not answer: {words}" if words else "did not answer", REACH, False)
    return Cause(f"cannot be read: {words or 'no error message'}", "Fix this on the host and run again", True)
