"""The releases of the collection, and the names that they offered.

`python -m tools.record.releases <commit> site` runs a playbook of a release.
"""

from __future__ import annotations

import io
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from tools.checks.core_versions import MIDDLE, environment
from tools.hosts.docker_cli import CACHE

ROOT = Path(__file__).resolve().parents[2]
FIXTURES = ROOT / "tests/fixtures/releases"
# Every name that must keep working, including the internal roles and plugins.
NAMES_FILE = FIXTURES / "names.json"
# The commit of each version in the changelog, oldest first.
VERSIONS = {"0.1.0": "ada10789", "0.2.0": "61e2ec0a", "0.3.0": "c5b17464"}
# Every commit whose names and stored files are recorded, oldest first. Those without a version are development builds.
RELEASES = ("66ae3f4", "99717142", "ada10789", "83f46d82", "7d460eab", "61e2ec0a", "c5b17464")
PREFIX = "kraftops.kafka."
IN_COLLECTIONS = "ansible_collections/kraftops/kafka"

# The lists `takes`, `requires`, `positional` and `returns` of one name. An empty list is left out.
Signature = dict[str, list[str]]
Names = dict[str, Signature]


def has_release(commit: str) -> bool:
    """Return whether this clone has a commit; a shallow one or an unpacked archive does not."""
    command = ["git", "-C", str(ROOT), "cat-file", "-e", f"{commit}^{{commit}}"]
    return subprocess.run(command, capture_output=True, check=False).returncode == 0


def unpack_release(commit: str, collections: Path) -> Path:
    """Unpack a release into a folder for ANSIBLE_COLLECTIONS_PATH; return its root."""
    if not has_release(commit):
        raise SystemExit(
            f"This clone lacks the release {commit}. Run `git fetch --unshallow`, or clone with the whole history."
        )
    archive = subprocess.run(["git", "-C", str(ROOT), "archive", commit], capture_output=True, check=True).stdout
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        members = [member for member in tar if not member.name.startswith(".collections")]
        tar.extractall(collections / IN_COLLECTIONS, members)  # noqa: S202 (the project's own history)
    return collections / IN_COLLECTIONS


def flatten(options: Mapping[str, Any] | None, parent: str = "") -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield options or return values by dotted name; an alias counts as an option that is not required."""
    for name, option in (options or {}).items():
        yield parent + name, option
        yield from ((parent + alias, {**option, "required": False}) for alias in option.get("aliases", []))
        yield from flatten(
            option.get("options") or option.get("suboptions") or option.get("contains"), f"{parent}{name}."
        )


def describe_options(options: Mapping[str, Any] | None) -> Signature:
    """Return the names that a caller may use, with their choices, and those that it must use."""
    found = dict(flatten(options))
    choices = [f"{name}={choice}" for name, option in found.items() for choice in option.get("choices") or ()]
    required = [name for name, option in found.items() if option.get("required")]
    return {"takes": sorted([*found, *choices]), "requires": sorted(required)}


def read_documented(collections: Path) -> Names:
    """Return the plugins, the entry points of roles and the variables, as ansible-doc shows them."""
    command = [str(Path(sys.executable).parent / "ansible-doc"), "--metadata-dump", PREFIX.rstrip(".")]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(collections)}
    done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=True)
    pages, names = json.loads(done.stdout)["all"], {}
    for kind in ("module", "filter", "lookup", "callback"):
        for name, page in pages[kind].items():
            names[f"{kind} {name.removeprefix(PREFIX)}"] = {
                **describe_options(page["doc"].get("options")),
                "positional": re.findall(r"\b[a-z]\w*", str(page["doc"].get("positional", ""))),
                "returns": sorted(dict(flatten(page["return"]))),
            }
    for role, page in pages["role"].items():
        for entry, spec in page["entry_points"].items():
            names[f"role {role.removeprefix(PREFIX)}/{entry}"] = {}
            names.update(
                {f"variable {name}": describe_options({name: option}) for name, option in spec["options"].items()}
            )
    return names


def read_signatures(collections: Path) -> Names:
    """Return the internal filters as their functions declare them. Up to 0.3.0, their pages list the arguments instead."""
    if not any((collections / IN_COLLECTIONS).glob("plugins/filter/internal/*.yml")):
        return {}
    # In a process of its own, because this one may have imported another release.
    command = [sys.executable, "-m", "tools.record.filter_signatures"]
    environment = {**os.environ, "PYTHONPATH": str(collections)}
    signatures = json.loads(subprocess.check_output(command, cwd=ROOT, env=environment, stdin=subprocess.DEVNULL))
    return {f"filter internal.{name}": signature for name, signature in signatures.items()}


def follow_redirects(root: Path, documented: Names) -> Names:
    """Return the names as plays write them. ansible-doc lists only the target of a redirect, such as `internal.refuse`."""
    routing = yaml.safe_load((root / "meta/runtime.yml").read_text(encoding="utf-8")).get("plugin_routing", {})
    names = {name: signature for name, signature in documented.items() if " internal." not in name}
    for kind, section in (("module", "modules"), ("filter", "filter"), ("lookup", "lookup")):
        routes = routing.get(section, {})
        for name in routes:
            target = name
            while "redirect" in routes.get(target, {}):
                target = routes[target]["redirect"].removeprefix(PREFIX)
            names[f"{kind} {name}"] = documented[f"{kind} {target}"]
    return names


def read_names(collections: Path) -> Names:
    """Return everything that a user's files may name."""
    root = collections / IN_COLLECTIONS
    rules = "".join(path.read_text(encoding="utf-8") for path in root.glob("templates/rules/*"))
    bare = [
        *(f"playbook {path.stem}" for path in root.glob("playbooks/*.yml")),
        *(f"{kind} {name}" for kind, name in re.findall(r"- (alert|record): ['\"]?([\w:]+)", rules)),
        *(f"dashboard {json.loads(path.read_bytes())['uid']}" for path in root.glob("templates/dashboards/*.json")),
    ]
    declared = read_documented(collections) | read_signatures(collections)
    names: Names = follow_redirects(root, declared) | {name: {} for name in bare}
    return {name: {key: words for key, words in names[name].items() if words} for name in sorted(names)}


def find_newly_required(then: Signature, now: Signature) -> set[str]:
    """Return the options that are required now, and that a call could leave out then."""
    # An old call does not use a new option, so that option may have required suboptions.
    known = {"", *then.get("takes", [])}
    added = set(now.get("requires", [])) - set(then.get("requires", []))
    return {option for option in added if option.rpartition(".")[0] in known}


def merge_signatures(old: Signature, new: Signature) -> Signature:
    """Return what must hold for the calls of two releases to work. If their positional arguments conflict, the old order stays."""
    merged = {key: sorted({*old.get(key, []), *new.get(key, [])}) for key in ("takes", "requires", "returns")}
    optional = find_newly_required(old, new) | find_newly_required(new, old)
    merged["requires"] = [option for option in merged["requires"] if option not in optional]
    old_order, new_order = old.get("positional", []), new.get("positional", [])
    merged["positional"] = new_order if new_order[: len(old_order)] == old_order else old_order
    return {key: words for key, words in merged.items() if words}


def add_names(path: Path, names: Names) -> None:
    """Add the names of a release to a file, which has one name in each line."""
    known = json.loads(path.read_text(encoding="utf-8"))
    known.update({name: merge_signatures(known.get(name, parts), parts) for name, parts in names.items()})
    lines = [f"{json.dumps(name)}: {json.dumps(known[name])}" for name in sorted(known)]
    path.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")


@cache
def choose_old_exporter() -> tuple[str, ...]:
    """Return the options that choose klag-exporter instead of the built-in exporter, which the releases lack, and build it if necessary."""
    staged = yaml.safe_load((CACHE / "run/artifacts.yml").read_text(encoding="utf-8"))["all"]["vars"]
    if staged.get("kafka_exporter_implementation") != "builtin":
        return ()
    command = [sys.executable, str(ROOT / "packaging/stage.py"), "--source", "registry", "--also", "klag_exporter"]
    subprocess.run(command, check=True)
    return ("-e", "kafka_exporter_implementation=klag-exporter")


def start_playbook(collections: Path, *arguments: str) -> subprocess.Popen[bytes]:
    """Start ansible-playbook with the collection in a folder, and with the settings that came with it."""
    settings = {
        "ANSIBLE_COLLECTIONS_PATH": str(collections),
        "ANSIBLE_CONFIG": str(collections / IN_COLLECTIONS / "ansible.cfg"),
    }
    # Releases before 0.3.0 do not work with ansible-core 2.22.
    command = [str(environment(MIDDLE) / "ansible-playbook"), *arguments, *choose_old_exporter()]
    return subprocess.Popen(command, cwd=collections, env={**os.environ, **settings}, stdin=subprocess.DEVNULL)


def main() -> int:
    """Run a playbook of a release; today's if this clone lacks it."""
    commit, playbook, *arguments = sys.argv[1:]
    with tempfile.TemporaryDirectory() as folder:
        collections = Path(folder)
        if has_release(commit):
            unpack_release(commit, collections)
        else:
            print(f"This clone lacks the release {commit}, so today's playbook runs.")
            collections = ROOT / ".collections"
        return start_playbook(collections, PREFIX + playbook, *arguments).wait()


if __name__ == "__main__":
    sys.exit(main())
