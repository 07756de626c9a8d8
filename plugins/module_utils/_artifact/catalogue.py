# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Look up components and versions in the artifact catalogue. Pure: data in, data out."""

from __future__ import annotations

import re
from typing import Any, Optional, TypedDict

ARCHITECTURES = {"amd64": "x86_64", "arm64": "aarch64"}
VARIABLE = "kafka_artifacts_catalogue"
FIELDS = {
    "address": (str, type(None)),
    "file": (str,),
    "kind": (str,),
    "strip": (int,),
    "install_as": (str,),
    "key_files": (list,),
    "verify": (list,),
    "recipe": (dict, type(None)),
    "no_recipe": (str,),
    "digests": (dict,),
    "published": (str,),
    "faster": (dict,),
}
KINDS = ("tar", "wheel", "file", "jars")
DIGEST = re.compile(r"^(sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128})$")
_VERSION = re.compile(r"^[0-9A-Za-z][0-9A-Za-z.+_-]*$")


class ArtifactError(Exception):
    """A problem with an artifact that the user has to fix: the cause and, if known, the solution."""

    def __init__(self, why: str, fix: str = "") -> None:
        """Store the cause and the solution, and join them into the message."""
        super().__init__(f"{why}. {fix}." if fix else why)
        self.why = why
        self.fix = fix


class Layout(TypedDict, total=False):
    """What a host needs to know to unpack and to check an artifact."""

    kind: str
    strip: int
    install_as: str
    key_files: list[str]
    verify: list[str]
    file: str


class _Fields(Layout, total=False):
    """The fields that an entry keeps when it is filled in. The keys of a `recipe` depend on its type."""

    recipe: Optional[dict[str, Any]]
    no_recipe: str
    published: str
    faster: dict[str, str]


class CatalogueEntry(_Fields, total=False):
    """One version of a component, with placeholders. packaging/catalogue.yml explains the fields."""

    address: Optional[str]
    digests: dict[str, str]


class FilledEntry(_Fields):
    """An entry for one architecture. `address` and `digest` are empty if none is known."""

    address: str
    digest: str
    arch: str


class SourcePlan(Layout, total=False):
    """Where the hosts of one architecture get an artifact: from a `url`, a `local` file or a Python `package`."""

    url: str
    faster: str
    local: str
    package: str
    origin: str
    digest: str
    published: str
    """The address of the digest, if the catalogue has none."""
    reason: str
    """Why the source does not have the artifact. An optional one is then skipped."""
    error: str


def merge_entries(base: Any, extra: Any) -> Any:
    """Return `base` with `extra` merged into it: mappings are merged, everything else is replaced."""
    if not isinstance(base, dict) or not isinstance(extra, dict):
        return extra
    merged = dict(base)
    for key, value in extra.items():
        merged[str(key)] = merge_entries(merged.get(str(key)), value)
    return merged


def suggest_entry(component: str, version: str, arch: str, algorithm: str = "sha256") -> str:
    """Return how to add a version that is not in the catalogue."""
    return (
        f"To add it, set {VARIABLE}: "
        f'{{{component}: {{versions: {{"{version}": {{digests: {{{arch}: "{algorithm}:…"}}}}}}}}}}'
    )


def find_entry(components: dict[str, Any], component: str, version: str) -> CatalogueEntry:
    """Return the fields of a component and version, with placeholders."""
    if component not in components:
        raise ArtifactError(f"{component}: unknown component. Known: {', '.join(sorted(components))}.")
    entry = dict(components[component])
    versions = entry.pop("versions", None) or {}
    if version not in versions:
        known = ", ".join(sorted(versions, key=_version_key)) or "none"
        raise ArtifactError(
            f"{component} {version}: unknown version. Known: {known}",
            suggest_entry(component, version, "any", "sha512" if entry.get("published") else "sha256"),
        )
    if not _VERSION.match(version):
        raise ArtifactError(f"{component} {version!r}: not a version.")
    merged: CatalogueEntry = merge_entries(entry, versions[version] or {})
    _check(component, version, merged)
    return merged


def fill_placeholders(entry: CatalogueEntry, version: str, arch: str) -> FilledEntry:
    """Fill the placeholders of an entry for one architecture; `digest` is empty if none is known for that architecture."""
    digests = entry.get("digests") or {}
    values = {"version": version, "arch": arch, "machine": ARCHITECTURES[arch]}
    filled: FilledEntry = _format({key: value for key, value in entry.items() if key != "digests"}, values)
    filled["address"] = filled.get("address") or ""
    filled["digest"] = str(digests.get(arch) or digests.get("any") or "").lower()
    everywhere = "any" in digests or not _is_per_architecture(entry)
    filled["arch"] = "any" if everywhere and arch not in digests else arch
    filled["strip"] = int(entry.get("strip") or 0)
    filled["key_files"] = filled.get("key_files") or []
    filled["verify"] = filled.get("verify") or filled["key_files"]
    return filled


def find_faster(entry: FilledEntry) -> str:
    """Return the URL of the file on a faster server, or an empty string if there is none. The entry's placeholders must be filled."""
    address = entry["address"] + entry["file"]
    for start, other in entry.get("faster", {}).items():
        if address.startswith(start):
            return other + address[len(start) :]
    return ""


def no_digest(component: str, version: str, arch: str, entry: CatalogueEntry) -> ArtifactError:
    """Return the error for an architecture without a digest, with the solution."""
    known = ", ".join(sorted(entry.get("digests") or {})) or "none"
    arches = arch if _is_per_architecture(entry) else "any"
    which = "" if arches == "any" else f" for {arch} (known: {known})"
    why = f"{component} {version}: no known digest{which}, so the file cannot be verified and is not installed"
    published = str(_format(entry.get("published") or "", {"version": version}))
    if not published:
        return ArtifactError(why, suggest_entry(component, version, arches))
    fix = suggest_entry(component, version, arches, "sha512")
    return ArtifactError(why, f"{fix}, with the digest published at {published}")


def _is_per_architecture(entry: CatalogueEntry) -> bool:
    digests = entry.get("digests") or {}
    return bool(re.search("{arch}|{machine}", str(entry["file"])) or set(ARCHITECTURES) & set(digests))


def _check(component: str, version: str, entry: CatalogueEntry) -> None:
    where = f"{component} {version}"
    for key, value in entry.items():
        if key not in FIELDS:
            raise _incorrect(f"{where}: unknown field {key} in the catalogue. Known: {', '.join(FIELDS)}")
        if not isinstance(value, FIELDS[key]):
            raise _incorrect(f"{where}: {key} in the catalogue has the wrong type: {value!r}")
    # The names of the jars in a plug-in's archive are not known in advance.
    by_kind = {"jars": ["verify"], "file": ["key_files", "install_as"]}
    for key in ("file", "kind", *by_kind.get(entry.get("kind", ""), ["key_files"])):
        if not entry.get(key):
            raise _incorrect(f"{where}: the catalogue has no field {key}")
    if entry["kind"] not in KINDS:
        raise _incorrect(f"{where}: kind is {entry['kind']}; known: {', '.join(KINDS)}")
    for arch, digest in (entry.get("digests") or {}).items():
        if arch != "any" and arch not in ARCHITECTURES:
            raise _incorrect(f"{where}: unknown architecture {arch}. Known: any, {', '.join(ARCHITECTURES)}")
        if not DIGEST.match(str(digest).lower()):
            raise _incorrect(f'{where}: the digest of {arch} is {digest!r}; it must be "sha256:…" or "sha512:…"')


def _incorrect(why: str) -> ArtifactError:
    return ArtifactError(why, f"Fix {VARIABLE}")


def _format(value: Any, values: dict[str, str]) -> Any:
    if isinstance(value, str):
        for name, text in values.items():
            value = value.replace("{" + name + "}", text)
        return value
    if isinstance(value, dict):
        return {str(key): _format(item, values) for key, item in value.items()}
    if isinstance(value, list):
        return [_format(item, values) for item in value]
    return value


def _version_key(version: str) -> list[tuple[int, str]]:
    return [(int(part), "") if part.isdigit() else (-1, part) for part in re.split(r"[.+_-]", version)]
