# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The REST API of a worker. Runs on the workers' hosts."""

from __future__ import annotations

import json
import ssl
import urllib.error
from contextlib import suppress
from typing import Any, NamedTuple, Optional
from urllib.parse import quote

from .._base.local_http import send_request
from .._base.waiting import Wait
from . import layout

CONFLICT = 409
OTHERS_TIMEOUT = 3  # in seconds; a worker has the statuses in its memory
RUNNING, PAUSED, STOPPED, FAILED, UNASSIGNED = "RUNNING", "PAUSED", "STOPPED", "FAILED", "UNASSIGNED"


class RestError(Exception):
    """A request has failed. `status` is 0 if nothing answered. The text may quote a secret: see logins.hide_secrets."""

    def __init__(self, text: str, status: int = 0) -> None:
        """Keep the status."""
        super().__init__(text)
        self.status = status


class Status(NamedTuple):
    """The last reported state of a connector or a task. It stays RUNNING for a while after its `worker` (host:port) has died."""

    state: str
    worker: str
    trace: str = ""

    @property
    def cause(self) -> str:
        """The innermost exception in the trace. It may quote a secret."""
        return self.trace.rpartition("\nCaused by: ")[2].partition("\n\t")[0].strip()


NO_STATUS = Status(UNASSIGNED, "")


class LiveConnector(NamedTuple):
    """A connector as Connect has it. Its config has references in place of secrets."""

    config: dict[str, str]
    status: Status
    tasks: dict[int, Status]

    @property
    def is_started(self) -> bool:
        """Whether it is meant to run."""
        return self.status.state not in (PAUSED, STOPPED)

    @property
    def has_failed(self) -> bool:
        """Whether one of its tasks has failed."""
        return any(task.state == FAILED for task in self.tasks.values())

    @property
    def failures(self) -> dict[str, Status]:
        """The statuses of what has failed, by a name such as "Task 0"."""
        parts = {"The connector": self.status, **{f"Task {key}": task for key, task in sorted(self.tasks.items())}}
        return {part: status for part, status in parts.items() if status.state == FAILED}


def read_worker_file() -> layout.WorkerFile:
    """Return the settings of this host's worker; raise RestError if it is not set up."""
    try:
        with open(layout.WORKER_FILE, encoding="utf-8") as stream:
            worker: layout.WorkerFile = json.load(stream)
    except (OSError, ValueError) as error:
        raise RestError(f"the worker is not set up: {error}") from error
    return worker


def locate_connector(name: str) -> str:
    """Return the path of a connector."""
    return f"/connectors/{quote(name, safe='')}"


class Rest:
    """One worker. Methods raise RestError."""

    def __init__(self, url: str, timeout: float = 100) -> None:
        """Prepare. The default is a little more than the 90 s after which Connect itself gives up on a request."""
        self.url, self._timeout = url, timeout

    @classmethod
    def local(cls, timeout: float = 100) -> Rest:
        """Return this host's worker, under the name in its certificate: Jetty rejects any other."""
        worker = read_worker_file()
        return cls(worker["workers"][worker["name"]], timeout)

    def call(self, method: str, path: str, body: Any = None) -> Any:
        """Return the JSON of the answer, or None if it is empty. A request that meets a rebalance is repeated."""
        try:
            context = self._make_context()
            answer = Wait(self._timeout).poll(
                lambda: send_request(method, self.url + path, self._timeout, context, body=body),
                lambda found: found.status != CONFLICT,
            )
        except OSError as error:
            reason = error.reason if isinstance(error, urllib.error.URLError) else error
            raise RestError(f"{self.url} did not answer: {reason}") from error
        try:
            document = json.loads(answer.text or "null")
        except ValueError as error:
            raise RestError(
                f"{self.url} answered with status {answer.status}, but not in JSON", answer.status
            ) from error
        if answer.status >= 300:
            message = document.get("message") if isinstance(document, dict) else document
            raise RestError(f"{self.url} answered with status {answer.status}: {message}", answer.status)
        return document

    def check_health(self) -> str:
        """Return why the worker cannot serve; an empty string if it can."""
        try:
            self.call("GET", "/health")
        except RestError as error:
            return str(error)
        return ""

    def read_connectors(self) -> dict[str, LiveConnector]:
        """Return all connectors. Connect leaves out a new one until it has a status."""
        connectors = self._read_known()
        # A worker that starts reads the partitions of the status topic in any order. If a connector was once deleted and then
        # created again, the old deletion can erase the new statuses of its tasks. The worker that runs a task still has its status.
        for url in self._list_others():
            if not any(NO_STATUS in connector.tasks.values() for connector in connectors.values()):
                break
            with suppress(RestError):
                _fill_statuses(connectors, Rest(url, min(self._timeout, OTHERS_TIMEOUT))._read_known())
        return connectors

    def _list_others(self) -> list[str]:
        with suppress(RestError):
            return [url for url in read_worker_file()["workers"].values() if url != self.url]
        return []

    def _read_known(self) -> dict[str, LiveConnector]:
        connectors = {}
        for name, found in self.call("GET", "/connectors?expand=info&expand=status").items():
            if found["info"] and found["status"]:
                tasks = {task["task"]: NO_STATUS for task in found["info"]["tasks"]}
                # The status of a task that no longer exists can stay in the topic.
                tasks.update(
                    {task["id"]: _read_status(task) for task in found["status"]["tasks"] if task["id"] in tasks}
                )
                connectors[name] = LiveConnector(
                    found["info"]["config"], _read_status(found["status"]["connector"]), tasks
                )
        return connectors

    def read_plugins(self) -> list[str]:
        """Return the classes of the plug-ins that the worker was able to load."""
        return [plugin["class"] for plugin in self.call("GET", "/connector-plugins?connectorsOnly=false")]

    def _make_context(self) -> Optional[ssl.SSLContext]:
        if not self.url.startswith("https:"):
            return None
        context = ssl.create_default_context(cafile=layout.TRUST_FILE)
        context.load_cert_chain(layout.CERTIFICATE_FILE)
        return context


def _fill_statuses(connectors: dict[str, LiveConnector], known: dict[str, LiveConnector]) -> None:
    for name in connectors.keys() & known.keys():
        tasks = connectors[name].tasks
        for number, status in known[name].tasks.items():
            if tasks.get(number) == NO_STATUS:
                tasks[number] = status


def _read_status(found: dict[str, str]) -> Status:
    return Status(found["state"], found["worker_id"], found.get("trace") or "")
