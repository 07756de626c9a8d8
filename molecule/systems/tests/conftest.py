"""The hosts with their firewalls switched on, as an administrator has left them."""

from __future__ import annotations

import pytest

from tests.lab.firewalls import FIREWALLD, UFW, Hosts


@pytest.fixture(scope="session")
def hosts() -> Hosts:
    """Each firewall allows ssh and has an administrator's rule; in firewalld, a reload would drop that rule."""
    found = Hosts()
    for name in FIREWALLD:
        found.run(name, "systemctl enable --now firewalld.service && firewall-cmd --add-port=7000/tcp")
    for name in UFW:
        found.run(name, "ufw allow 22/tcp && ufw allow 7000/tcp comment theirs && ufw --force enable")
    return found
