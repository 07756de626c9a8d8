"""A source with a login: which server gets it, and what a refusal advises."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.fetch import fetch_file
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.source import plan_sources
from ansible_collections.kraftops.kafka.plugins.modules.internal import artifact_install
from tests.unit.plugins.file_server import Server, serve_files

FILE, PASSWORD = "/official/tool-1.tgz", "Zq81:ü/x@Tr0vW"
LOGIN, SENT = {"username": "deploy", "password": PASSWORD}, f"deploy:{PASSWORD}"
Install = Callable[..., dict[str, Any]]


@pytest.fixture
def other(host: Any) -> Iterator[Server]:
    """A second server with the same file."""
    with serve_files() as second:
        second.files[FILE] = host.good
        yield second


@pytest.fixture
def install(host: Any, server: Server, run_module: Any, monkeypatch: pytest.MonkeyPatch) -> Install:
    """Return a function that runs the module, without a proxy from this machine or from an earlier call."""

    def run(**options: Any) -> dict[str, Any]:
        for name in ("http_proxy", "https_proxy", "no_proxy"):
            monkeypatch.setenv(name, "")
        plan = plan_sources({"tool": host.entry}, "tool", "1", f"{server.address}/official")
        arguments = {"component": "tool", "version": "1", "root": str(host.root), "plan": plan, **options}
        result: dict[str, Any] = run_module(artifact_install.main, arguments)
        assert "Tr0vW" not in str(result)
        return result

    return run


def test_the_advice_leads_to_the_file_and_a_new_password_changes_nothing(install: Install, server: Server) -> None:
    server.login = SENT
    assert "If the server needs a login, set username and password in a plug-in's entry, or " in install()["msg"]
    assert "Let the user deploy read the file, or correct username and" in install(**LOGIN | {"password": "old"})["msg"]
    installed = install(**LOGIN)
    assert installed["changed"]
    assert "Tr0vW" not in Path(installed["path"], ".artifact.json").read_text()
    assert not install(**LOGIN | {"password": "newer"})["changed"]
    assert server.logins == ["", "deploy:old", SENT]


@pytest.mark.parametrize(("status", "advised"), [(403, True), (404, False)])
def test_only_a_refusal_is_blamed_on_the_login(install: Install, server: Server, status: int, advised: bool) -> None:
    server.status = status
    assert ("kafka_artifacts_password" in install(**LOGIN)["msg"]) == advised


@pytest.mark.parametrize("status", [301, 302, 303, 307, 308])
def test_only_the_same_server_gets_the_login(install: Install, server: Server, other: Server, status: int) -> None:
    server.login, server.redirect_status = SENT, status
    server.redirects = {FILE: "/moved", "/moved": other.address + FILE}
    assert install(**LOGIN)["changed"]
    assert (server.logins, other.logins) == ([SENT, SENT], [""])


def test_a_refusal_after_a_redirect_names_the_server(install: Install, server: Server, other: Server) -> None:
    server.redirects, other.login = {FILE: f"{other.address}{FILE}?signature=Tr0vW"}, SENT
    assert f"The server redirects to {other.address}, which gets no login." in install(**LOGIN)["msg"]


@pytest.mark.parametrize(("target", "requests"), [(FILE, 11), ("file:///no/such/file", 1)])
def test_a_redirect_that_leads_nowhere(install: Install, server: Server, target: str, requests: int) -> None:
    server.redirects = {FILE: target}
    assert "found: HTTP 302" in install(**LOGIN)["msg"]
    assert len(server.asked) == requests


def test_a_login_in_an_address_of_the_catalogue_still_works(host: Any, server: Server, tmp_path: Path) -> None:
    server.redirects = {"/moved": FILE}
    fetch_file(server.address.replace("//", "//me:words@") + "/moved", str(tmp_path / "file"))
    assert (tmp_path / "file").read_bytes() == host.good


def test_the_advice_to_bypass_the_proxy_works(install: Install, server: Server, other: Server) -> None:
    other.status = 503
    refused = install(proxy=other.address)["msg"]
    assert refused.endswith("must reach 127.0.0.1 without its proxy, add that name to host_download_no_proxy.")
    assert install(proxy=other.address, no_proxy=["fd00::1", "127.0.0.1"])["changed"]
    assert (server.asked, os.environ["no_proxy"]) == ([FILE], "[fd00::1],127.0.0.1")


def test_the_login_of_the_proxy_stays_with_the_proxy(
    host: Any, install: Install, server: Server, other: Server
) -> None:
    with serve_files() as proxy:
        proxy.redirects = {server.address + FILE: other.address.replace("127.0.0.1", "localhost") + FILE}
        assert install(proxy=proxy.address.replace("//", "//me:words@"), no_proxy=["localhost"])["changed"]
    assert (proxy.logins, other.logins) == (["me:words"], [""])


def test_an_unfinished_download_is_in_the_work_dir(
    host: Any, install: Install, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A killed run cleans nothing up."""
    monkeypatch.setattr("shutil.rmtree", lambda *_arguments, **_options: None)
    assert install(work_dir=str(host.root))["changed"]
    assert (host.leftovers(), len(list(host.root.glob(".tool-1.tmp*")))) == ([], 1)
