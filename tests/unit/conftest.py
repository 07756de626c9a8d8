"""No test depends on another: they run in a shuffled order, and each leaves the state of the process as it found it.

Tests call modules and filters in their own process. In production, each of them has a process to itself, and may keep state there.
"""

from __future__ import annotations

import gc
import hashlib
import json
import locale
import os
import secrets
import signal
import socket
import sys
from collections.abc import Callable
from typing import Any

import pytest
import yaml
from ansible.module_utils import basic

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import tls
from ansible_collections.kraftops.kafka.plugins.module_utils._base import secrets as digests
from ansible_collections.kraftops.kafka.plugins.module_utils._model import model
from tests.unit.plugins.clock import HANG

SEED = "KRAFTOPS_TEST_SEED"
SIGNALS = (signal.SIGHUP, signal.SIGINT, signal.SIGTERM)
# The other caches hold constants of the checkout.
CACHES = (tls.make_context, model._parse_model)


def pytest_configure():
    """Choose the seed before pytest-xdist starts its workers, which inherit it and must all collect the same order."""
    os.environ.setdefault(SEED, str(secrets.randbelow(1_000_000)))


def pytest_sessionstart():
    """Spend less time on garbage, here and in Go programs, and let yaml.safe_load parse with libyaml, as Ansible does."""
    gc.set_threshold(50_000)
    os.environ.setdefault("GOGC", "400")
    yaml.SafeLoader = yaml.CSafeLoader


def pytest_collection_finish():
    """Hide the collected tests and their modules from the garbage collector: they live until the end."""
    gc.collect()
    gc.freeze()


def pytest_collection_modifyitems(items):
    """Shuffle the files, and the tests within each. A file's tests stay together, so that its fixtures are built once."""

    def draw(name):
        return hashlib.sha256(f"{os.environ[SEED]} {name}".encode()).digest()

    items.sort(key=lambda item: (draw(item.nodeid.partition("::")[0]), draw(item.nodeid)))


def pytest_terminal_summary(terminalreporter):
    terminalreporter.write_line(f"The tests were shuffled. To repeat this order, set {SEED}={os.environ[SEED]}")


@pytest.fixture(autouse=True)
def restore_process():
    """Put back what a test has changed in the process."""
    key, environment, folder, path = digests._Key.value, dict(os.environ), os.getcwd(), list(sys.path)
    handlers, language = {number: signal.getsignal(number) for number in SIGNALS}, locale.setlocale(locale.LC_ALL)
    os.umask(umask := os.umask(0))
    yield
    digests._Key.value, sys.path[:] = key, path
    for name in os.environ.keys() - environment.keys():
        del os.environ[name]
    os.environ.update(environment)
    os.chdir(folder)
    os.umask(umask)
    locale.setlocale(locale.LC_ALL, language)
    for number, handler in handlers.items():
        signal.signal(number, handler)
    for cached in CACHES:
        cached.cache_clear()


@pytest.fixture(autouse=True)
def patient_connections():
    """The collection gives a server a few seconds, which a test's server may exceed. To test a time-out, set one below a second."""
    connect = socket.create_connection

    def connect_patiently(address, timeout=None, *arguments, **options):
        if address[0] in ("127.0.0.1", "::1", "localhost") and isinstance(timeout, (int, float)) and timeout >= 1:
            timeout = HANG
        return connect(address, timeout, *arguments, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(socket, "create_connection", connect_patiently)
        yield


@pytest.fixture
def run_module(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Any
) -> Callable[..., dict[str, Any]]:
    """Return a function that runs a module's main() with arguments and returns its result."""

    def run(main: Callable[[], None], arguments: dict[str, Any], check: bool = False) -> dict[str, Any]:
        internal = {
            "_ansible_check_mode": check,
            "_ansible_remote_tmp": str(tmp_path),
            "_ansible_keep_remote_files": False,
        }
        text = json.dumps({"ANSIBLE_MODULE_ARGS": {**arguments, **internal}})
        monkeypatch.setattr(basic, "_ANSIBLE_ARGS", text.encode())
        monkeypatch.setattr(basic, "_ANSIBLE_PROFILE", "legacy", raising=False)
        capsys.readouterr()
        with pytest.raises(SystemExit):
            main()
        result: dict[str, Any] = json.loads(capsys.readouterr().out)
        # Since ansible-core 2.22, this key tells the control node what to hide. The control node takes it out too.
        result.pop("_ansible_new_secrets", None)
        return result

    return run
