# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stage every artifact in one folder that `kafka_artifacts` can point to. The last line printed is that folder."""

from __future__ import annotations

import argparse
import fcntl
import json
import os
import platform
import re
import signal
import sys
import time
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml

_ROOT = Path(__file__).resolve().parent.parent
# A checkout resolves the collection's own names through its .collections folder; an installed one lies in such a folder.
sys.path.insert(0, str(_ROOT / ".collections" if (_ROOT / ".collections").exists() else _ROOT.parents[2]))

from ansible_collections.kraftops.kafka.packaging import download, recipes, store, tools
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact import catalogue
from ansible_collections.kraftops.kafka.plugins.module_utils._artifact.catalogue import ArtifactError

if TYPE_CHECKING:
    from collections.abc import Iterator

SOURCES = ("official", "registry")
AT_ONCE = 3
_PROGRESS_SECONDS = 30
_EFFORT = {"cargo": 0, "go": 1}  # by type of recipe, the longest first


def say(text: str) -> None:
    """Print one line of progress; standard output is kept for the result."""
    print(text, file=sys.stderr, flush=True)


def architecture() -> str:
    """Return this machine's architecture as the catalogue names it."""
    for arch, machine in catalogue.ARCHITECTURES.items():
        if platform.machine() in (arch, machine):
            return arch
    raise ArtifactError(f"This machine is {platform.machine()}; known: {', '.join(catalogue.ARCHITECTURES)}.")


def wanted_list(data: dict[str, Any], source: str, arch: str) -> list[store.Wanted]:
    """Return what is to be staged from a source, in the order of the catalogue."""
    wanted = []
    for item in data["stage"][source]["artifacts"]:
        component, version = item["component"], item["version"]
        entry = catalogue.fill_placeholders(catalogue.find_entry(data["components"], component, version), version, arch)
        for_tests, on_request = item.get("for") == "tests", item.get("for") == "request"
        wanted.append(store.Wanted(component, version, entry["arch"], source, entry, for_tests, on_request))
    return wanted


def request(data: dict[str, Any], component: str) -> bool:
    """Have an optional program built like any other; return whether there is one of that name."""
    for item in data["stage"]["registry"]["artifacts"]:
        if (item["component"], item.get("for")) == (component, "request"):
            del item["for"]
            return True
    return False


def decide(base: Path, data: dict[str, Any], arch: str) -> str:
    """Choose the source. The choice is kept in a file, so that later runs do not ask the network, unless it rests on a time-out."""
    record = base / "source.json"
    try:
        kept = json.loads(record.read_text(encoding="utf-8"))
        # Earlier releases also kept time-outs.
        if kept["source"] in SOURCES and not re.search("no answer in time|timed out", kept.get("why", "")):
            return str(kept["source"])
    except (OSError, ValueError, KeyError):
        pass
    addresses = [
        item.entry["address"] + item.entry["file"]
        for item in wanted_list(data, "official", arch)
        if item.entry["address"]
    ]
    probed = download.probe_hosts(addresses)
    if probed.slow and not probed.refused:
        # If any host answers, there is internet access, and the download has more patience with the others.
        source = "official" if probed.answered else "registry"
        say(
            f"source: {source} for now ({'; '.join(probed.slow)}). To choose, set KRAFTOPS_SOURCE to official or registry."
        )
        return source
    source = "registry" if probed.refused else "official"
    why = "; ".join(probed.refused) or "every official address answered"
    store.write_json(record, {"source": source, "why": why, "decided": time.strftime("%Y-%m-%dT%H:%M:%S%z")})
    say(f"source: {source} ({why}). Kept in {record}; delete it to decide again.")
    return source


def make(folder: Path, wanted: store.Wanted) -> dict[str, Any]:
    """Stage one artifact that is not there yet."""
    began = time.monotonic()
    with store.workspace(folder, wanted) as work:
        if wanted.official:
            made = download.official(wanted, work, say)
        else:
            tools.ensure(wanted, say)
            say(f"{wanted.label}: assembling ({wanted.recipe['type']})")
            log = folder / "logs" / f"{wanted.folder}.log"
            made = recipes.build(wanted, work, tools.Tools(log))
        download.check(wanted, made)
        record = store.keep(folder, wanted, made.path, made.origin, made.contents)
    say(f"{wanted.label}: done, {time.monotonic() - began:.0f} s, {record['size'] / 1e6:.1f} MB")
    return record


def obtainable(wanted: store.Wanted) -> str:
    """Return why an artifact cannot be had from its source, or nothing."""
    if wanted.official:
        return ""
    if wanted.recipe:
        return ""
    return str(wanted.entry.get("no_recipe") or "the catalogue has no recipe for it")


def find_missing_packages(folder: Path, wanted: list[store.Wanted], *, with_tests: bool) -> list[str]:
    """Return Debian's packages that this machine lacks for the artifacts that are still to be built."""
    packages: set[str] = set()
    for item in wanted:
        is_built = not item.official and not item.on_request and item.recipe
        if is_built and (with_tests or not item.for_tests) and not store.staged(folder, item):
            packages.update(tools.missing_tools(item))
    return sorted(packages)


def stage(
    base: Path, data: dict[str, Any], source: str, arch: str, *, with_tests: bool = True
) -> tuple[Path, list[str]]:
    """Stage everything of one source; return the folder and what failed. Without the tests' own, only what is there of those counts."""
    folder = base / source
    store.sweep(folder)
    wanted = wanted_list(data, source, arch)
    missing = {item.label: reason for item in wanted if (reason := obtainable(item))}
    for label, reason in missing.items():
        say(f"{label}: not to be had from {source}: {reason}")
    records = {item.label: record for item in wanted if (record := store.staged(folder, item))}
    absent = [item for item in wanted if item.label not in {**missing, **records}]
    todo = [item for item in absent if not item.on_request and (with_tests or not item.for_tests)]
    records.update(make_all(folder, todo))
    store.sweep(folder)
    artifacts = [
        {key: value for key, value in records[item.label].items() if key != "size"}
        for item in wanted
        if item.label in records
    ]
    gaps = [
        {"name": item.component, "version": item.version, "reason": missing[item.label]}
        for item in wanted
        if item.label in missing
    ]
    store.write_json(folder / "manifest.json", {"format": 1, "source": source, "artifacts": artifacts, "missing": gaps})
    variables = {"kafka_artifacts": str(folder), **data["stage"][source]["vars"]}
    store.write_text(folder / "vars.yml", "---\n" + yaml.safe_dump(variables, sort_keys=False))
    return folder, [item.label for item in todo if item.label not in records]


def make_all(folder: Path, todo: list[store.Wanted]) -> dict[str, dict[str, Any]]:
    """Make several artifacts at a time, the longest builds first; return the records of those that succeeded.

    One that waits for the network or for its linker leaves the processors to the others.
    """
    began = time.monotonic()
    with ThreadPoolExecutor(AT_ONCE) as pool:
        futures = {item.label: pool.submit(attempt, folder, item) for item in sorted(todo, key=effort)}
        try:
            while wait(futures.values(), timeout=_PROGRESS_SECONDS).not_done:
                say(describe_progress(futures, time.monotonic() - began))
        except BaseException:
            for future in futures.values():
                future.cancel()
            while wait(futures.values(), timeout=0.1).not_done:
                tools.kill_running()
            raise
    return {label: record for label, future in futures.items() if (record := future.result())}


def attempt(folder: Path, wanted: store.Wanted) -> dict[str, Any] | None:
    """Make one artifact; return its record, or say why there is none."""
    try:
        return make(folder, wanted)
    except (ArtifactError, OSError) as error:
        say(f"{wanted.label}: FAILED: {error}")
        return None


def effort(wanted: store.Wanted) -> int:
    """Return the place of an artifact among others: what is compiled takes longest."""
    return 0 if wanted.official else _EFFORT.get(wanted.recipe["type"], len(_EFFORT))


def describe_progress(futures: dict[str, Future[Any]], seconds: float) -> str:
    """Return what is under way and what is left."""
    running = ", ".join(label for label, future in futures.items() if future.running())
    waiting = ", ".join(label for label, future in futures.items() if not future.running() and not future.done())
    return f"after {seconds:.0f} s: working on {running}" + (f"; left: {waiting}" if waiting else "")


@contextmanager
def alone(base: Path) -> Iterator[None]:
    """Let one run at a time stage into a folder."""
    base.mkdir(parents=True, exist_ok=True)
    with (base / ".lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            say("another run is staging artifacts; waiting for it")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def main(arguments: list[str]) -> int:
    """Run from the command line."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--source",
        choices=["auto", *SOURCES],
        default=os.environ.get("KRAFTOPS_SOURCE") or "auto",
        help="default: $KRAFTOPS_SOURCE, or auto",
    )
    parser.add_argument("--missing-packages", action="store_true", help="only print the packages that the builds lack")
    parser.add_argument("--dest", type=Path, default=store.default_base(), help="default: %(default)s")
    parser.add_argument(
        "--without-tests", action="store_true", help="leave out what only the tests of the collection need"
    )
    parser.add_argument("--also", metavar="COMPONENT", help="also build an optional program: klag_exporter")
    parser.add_argument("--catalogue", type=Path, default=_ROOT / "packaging" / "catalogue.yml", help=argparse.SUPPRESS)
    options = parser.parse_args(arguments)
    if options.source not in ("auto", *SOURCES):
        parser.error(f"KRAFTOPS_SOURCE = {options.source}: must be auto, official or registry")
    base: Path = options.dest.expanduser().resolve()
    data = yaml.safe_load(options.catalogue.read_text(encoding="utf-8"))
    if options.also and not request(data, options.also):
        parser.error(f"--also {options.also}: the catalogue has no optional program of that name")
    try:
        with alone(base):
            arch = architecture()
            source = decide(base, data, arch) if options.source == "auto" else options.source
            if options.also and source == "official":
                parser.error(f"--also {options.also}: the source official cannot build it. Use --source registry")
            if options.missing_packages:
                wanted = wanted_list(data, source, arch)
                print(*find_missing_packages(base / source, wanted, with_tests=not options.without_tests))
                return 0
            folder, failed = stage(base, data, source, arch, with_tests=not options.without_tests)
    except ArtifactError as error:
        say(f"artifacts: {error}")
        return 1
    if failed:
        say(f"artifacts: failed: {', '.join(failed)}. Run it again; what is done stays done.")
    print(folder, flush=True)
    return 1 if failed else 0


if __name__ == "__main__":
    # A polite kill shall clean up as Ctrl-C does.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    sys.exit(main(sys.argv[1:]))
