# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A worker's turn in a roll: whether it needs one, the gate before its restart, and the wait after it. Runs on the worker."""

from __future__ import annotations

import json
import os
import uuid
import zipfile
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TypedDict

from .._base.endpoint import Endpoint
from .._base.next_step import AGAIN, DIAGNOSE, NextStep
from .._base.text import shorten_names
from .._base.waiting import Wait
from .._files.atomic import replace_file
from .._files.directories import make_directory
from .._files.java_properties import parse_properties
from .._host.info import read_text
from .._host.journal import read_messages
from .._host.process_state import file_digest
from .._host.systemd import show_unit
from .._results.connect import DeclaredConnector
from .._results.connect_worker import WorkerResult
from . import layout, roll
from .rest import FAILED, RUNNING, UNASSIGNED, Rest, RestError, locate_connector

PROPERTIES, LOGIN = f"{layout.FOLDER}/connect.properties", f"{layout.FOLDER}/login.properties"
# The script prepare-start writes these two, and systemd removes them when the process ends.
LOADED_PROPERTIES, LOADED_DIGESTS = "/run/kafka_connect/worker.properties", "/run/kafka_connect/loaded"
RECORD = f"{layout.FOLDER}/turn/turn.json"
# In seconds. /health itself gives up after 10 s, and a worker that has died keeps its jobs for as long.
REQUEST, STEADY, PATIENCE = 15, 10, 60

KEEP_PLUGIN = NextStep(
    "Put the plug-in back into kafka_connect_plugins until no connector uses it, or declare these connectors in "
    "kafka_connectors with state: absent, which keeps their offsets. Then run again",
    AGAIN,
)
REPAIR_OTHERS = NextStep(
    "Repair the other workers, or take a lost one out of the group kafka_connect. Declare a connector that stays unassigned "
    "with state: stopped. Then run on all workers",
    "connect",
)


class TurnError(Exception):
    """The turn cannot go on. The text may quote a secret."""

    def __init__(self, text: str, *steps: NextStep) -> None:
        """Keep the ways out."""
        super().__init__(text)
        self.steps = steps


class Record(TypedDict):
    """What worked before a turn. It stays on the host until the turn ends, so that the next run can finish a killed one."""

    id: str
    jobs: list[str]
    classes: list[str]


def read_url() -> str:
    """Return the URL of the running process, which may not be the declared one yet; empty if there is no process."""
    loaded = parse_properties(read_text(LOADED_PROPERTIES))
    scheme, host, port = (loaded.get(f"rest.advertised.{key}", "") for key in ("listener", "host.name", "port"))
    return f"{scheme}://{Endpoint(host.strip('[]'), int(port))}" if port else ""


def check_health() -> str:
    """Return why this host's worker does not serve, or an empty string."""
    url = read_url()
    return Rest(url, REQUEST).check_health() if url else "it is not running"


def find_outdated(changing: Sequence[str] = ()) -> list[str]:
    """Return the files that the process has loaded and that have changed since, or are `changing`."""
    entries = (line.split(maxsplit=1) for line in read_text(LOADED_DIGESTS).splitlines())
    return [path for digest, path in entries if path in changing or file_digest(path) != digest]


def list_classes(folders: Iterable[str]) -> set[str]:
    """Return the classes in the jars below some folders."""
    classes: set[str] = set()
    for folder in folders:
        for path in Path(folder).rglob("*.jar"):
            with suppress(zipfile.BadZipFile), zipfile.ZipFile(path) as jar:
                files = (name for name in jar.namelist() if name.endswith(".class"))
                classes.update(name.removesuffix(".class").replace("/", ".") for name in files)
    return classes


def describe_journal(invocation: str) -> str:
    """Return the last things that one start has printed, without stack frames."""
    lines = read_messages(layout.UNIT, f"_SYSTEMD_INVOCATION_ID={invocation}").splitlines()
    printed = " ".join([line for line in lines if line[:1].strip()][-3:]) or "nothing"
    return f"It has printed: {printed} (see also {layout.LOGS}/connect.log)"


@dataclass(frozen=True)
class Turn:
    """The stages of a turn. They raise TurnError or RestError."""

    workers: Sequence[str]
    """The URLs of the other workers."""
    declared: Sequence[DeclaredConnector]
    timeout: float

    def read_need(self, changing: Sequence[str], folders: Sequence[str]) -> WorkerResult:
        """Return what the worker needs; refuse it if `folders`, all its future jars, lack a class that is in use."""
        # A worker that is starting or rebalancing is not broken.
        fault = Wait(min(self.timeout, PATIENCE)).poll(check_health, lambda why: not why or not read_url())
        url, live = read_url(), self._read_connectors(fault)
        present = parse_properties(read_text(PROPERTIES)).get("plugin.path", "").split(",")
        leaving = [folder for folder in present if folder and folder not in folders]
        # In a plan, the successor of a plug-in may not be installed yet.
        if leaving and all(map(os.path.isdir, folders)):
            orphans = roll.find_orphans(live, self.declared, list_classes(leaving), list_classes(folders))
            if orphans:
                why = f"No entry of kafka_connect_plugins has the classes of these connectors: {shorten_names(orphans)}"
                raise TurnError(f"{why}. The worker was not restarted.", KEEP_PLUGIN)
        if fault:
            return {"need": "start", "why": fault, "strangers": []}
        result: WorkerResult = {"url": url, "strangers": roll.find_strangers(live, [url, *self.workers])}
        if os.path.exists(RECORD):
            return {**result, "need": "resume", "why": "an earlier run did not finish its turn"}
        if outdated := find_outdated(changing):
            return {**result, "need": "restart", "why": f"new {', '.join(map(os.path.basename, outdated))}"}
        return {**result, "need": "", "why": ""}

    def _read_connectors(self, fault: str) -> roll.Connectors:
        for url in self.workers if fault else [read_url(), *self.workers]:
            with suppress(RestError):
                return Rest(url, REQUEST).read_connectors()
        return {}

    def begin(self) -> str:
        """Wait until the worker can be spared, and record what works; return the id of the turn."""
        record: Record = {"id": uuid.uuid4().hex, "jobs": [], "classes": []}
        # The previous turn may have left a rebalance behind, which must not open the gate.
        if not Wait(min(self.timeout, REQUEST)).poll(check_health, lambda why: not why or not read_url()):
            rest = Rest(read_url(), REQUEST)
            record["classes"] = rest.read_plugins()
            # Kafka no longer accepts the password of the other workers either, so waiting for them would never end.
            if LOGIN not in find_outdated():
                if obstacle := Wait(min(self.timeout, PATIENCE)).poll(self._check_gate, lambda why: not why):
                    raise TurnError(f"The worker was not restarted, because {obstacle}.", REPAIR_OTHERS, DIAGNOSE)
                jobs = roll.list_jobs(rest.read_connectors())
                record["jobs"] = [name for name, status in jobs.items() if status.state == RUNNING]
        if os.path.exists(RECORD):
            earlier: Record = json.loads(read_text(RECORD))
            record = {**earlier, "jobs": []} if LOGIN in find_outdated() else earlier
        make_directory(os.path.dirname(RECORD), 0o700)
        replace_file(RECORD, json.dumps(record), 0o600)
        return record["id"]

    def _check_gate(self) -> str:
        for url in self.workers:
            if fault := Rest(url, REQUEST).check_health():
                return f"another worker is not healthy: {fault}"
        # In these cases, the restart may be what the jobs wait for.
        if not self.workers or os.path.exists(RECORD):
            return ""
        jobs = roll.list_jobs(roll.select_watched(self._read_connectors(""), self.declared))
        waiting = [name for name, status in jobs.items() if status.state == UNASSIGNED]
        return f"no worker has taken {shorten_names(waiting)}" if waiting else ""

    def verify(self) -> None:
        """Wait until the new process serves, and all jobs that ran before the turn have run for a while."""
        record: Record = json.loads(read_text(RECORD))
        invocation = show_unit(layout.UNIT, "InvocationID", check=True)["InvocationID"]
        retried: set[str] = set()
        wait, fault = Wait(self.timeout + STEADY, pause=1), ""
        for _attempt in wait:
            unit = show_unit(layout.UNIT, "InvocationID,ActiveState", check=True)
            if unit != {"InvocationID": invocation, "ActiveState": "active"}:
                raise TurnError(f"The worker has ended. {describe_journal(invocation)}.")
            try:
                found = check_health() or self._check_jobs(record, retried)
            except RestError as error:
                found = str(error)
            if found:
                fault = found
                wait.note_progress()  # so `idle` is the time without a fault
            elif not record["jobs"] or wait.idle >= STEADY:
                return
            if retried:
                wait.shorten(PATIENCE)
        journal = f" {describe_journal(invocation)}." if check_health() else ""
        raise TurnError(f"After {wait.elapsed:.0f} s, {fault}.{journal}")

    def _check_jobs(self, record: Record, retried: set[str]) -> str:
        rest = Rest(read_url(), REQUEST)
        live: roll.Connectors = rest.read_connectors()
        # The jobs may all be on other workers now, and would fail only at the next turn.
        if orphans := roll.find_orphans(live, self.declared, record["classes"], rest.read_plugins()):
            raise TurnError(
                f"The worker could not load the plug-ins of {shorten_names(orphans)}. See {layout.LOGS}/connect.log."
            )
        live, scheme = roll.select_watched(live, self.declared), rest.url.partition(":")[0]
        busy = {status.worker for status in roll.list_jobs(live).values() if status.state == RUNNING}
        healthy = [worker for worker in busy if not Rest(f"{scheme}://{worker}", REQUEST).check_health()]
        faults = []
        for name, connector in live.items():
            for job, status in roll.find_lost(record["jobs"], {name: connector}, healthy).items():
                state = "on a worker that is not healthy" if status.state == RUNNING else status.state
                faults.append(f"{job} is {state} ({': '.join(filter(None, [status.worker, status.cause]))})")
                # Connect never retries a job, even if it has failed only because it moved.
                if status.state == FAILED and name not in retried:
                    rest.call("POST", f"{locate_connector(name)}/restart?includeTasks=true&onlyFailed=true")
                    retried.add(name)
        return shorten_names(faults)


def end_turn() -> None:
    """Forget the turn, so that the next one takes new backups."""
    Path(RECORD).unlink(missing_ok=True)
