"""The releases of the collection, and the names that each offered. `python -m tools.releases site` runs a playbook of the last one."""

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
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[1]
FIXTURES = ROOT / "tests/fixtures/releases"
# Oldest first.
RELEASES = ("66ae3f4", "99717142", "ada10789", "83f46d82")
PREFIX = "kraftops.kafka."
IN_COLLECTIONS = "ansible_collections/kraftops/kafka"

Names = dict[str, dict[str, list[str]]]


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


def describe_options(options: Mapping[str, Any] | None) -> dict[str, list[str]]:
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


def read_names(collections: Path) -> Names:
    """Return everything that a user's files may name."""
    root = collections / IN_COLLECTIONS
    rules = "".join(path.read_text(encoding="utf-8") for path in root.glob("templates/rules/*"))
    bare = [
        *(f"playbook {path.stem}" for path in root.glob("playbooks/*.yml")),
        *(f"{kind} {name}" for kind, name in re.findall(r"- (alert|record): ['\"]?([\w:]+)", rules)),
        *(f"dashboard {json.loads(path.read_bytes())['uid']}" for path in root.glob("templates/dashboards/*.json")),
    ]
    found = {**read_documented(collections), **{name: {} for name in bare}}
    return {name: {key: words for key, words in found[name].items() if words} for name in sorted(found)}


def start_playbook(collections: Path, *arguments: str) -> subprocess.Popen[bytes]:
    """Start ansible-playbook with the collection in a folder, and with the settings that came with it."""
    settings = {
        "ANSIBLE_COLLECTIONS_PATH": str(collections),
        "ANSIBLE_CONFIG": str(collections / IN_COLLECTIONS / "ansible.cfg"),
    }
    command = [str(Path(sys.executable).parent / "ansible-playbook"), *arguments]
    return subprocess.Popen(command, cwd=collections, env={**os.environ, **settings}, stdin=subprocess.DEVNULL)


def main() -> int:
    """Run a playbook of the last release; today's if this clone lacks it."""
    playbook, *arguments = sys.argv[1:]
    with tempfile.TemporaryDirectory() as folder:
        collections = Path(folder)
        if has_release(RELEASES[-1]):
            unpack_release(RELEASES[-1], collections)
        else:
            print(f"This clone lacks the release {RELEASES[-1]}, so today's playbook runs.")
            collections = ROOT / ".collections"
        return start_playbook(collections, PREFIX + playbook, *arguments).wait()


if __name__ == "__main__":
    sys.exit(main())
