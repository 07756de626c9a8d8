# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Determine, on the control node, where a host gets an artifact from. Reads directories, never the network."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from typing import Any, Final, Optional, TypedDict

from .._base.addresses import AddressError, parse_mirror
from . import catalogue
from .catalogue import ArtifactError, CatalogueEntry, FilledEntry, SourcePlan

MANIFEST = "manifest.json"
# What the module needs to know to unpack and to check an artifact.
LAYOUT: Final = ("kind", "strip", "install_as", "key_files", "verify", "file")


class DeclaredMissingError(ArtifactError):
    """A folder's manifest says that an artifact cannot be had; an optional one is then skipped."""


class StagedFile(TypedDict):
    """An artifact in the manifest of a folder."""

    name: str
    version: str
    arch: str
    file: str
    origin: str
    digest: str


class MissingFile(TypedDict, total=False):
    """An artifact that could not be staged. Without a version, it stands for all versions."""

    name: str
    version: str
    reason: str


class FolderManifest(TypedDict):
    """What a run reads of the manifest that `make artifacts` writes."""

    artifacts: list[StagedFile]
    missing: list[MissingFile]


def plan_sources(known: dict[str, Any], component: str, version: str, source: str) -> dict[str, SourcePlan]:
    """Return the plan for each architecture: `error`, `reason` (it is unavailable), or `digest` with `url` or `local`.

    `published`, the address of the digest, may replace the digest itself.
    """
    entry = catalogue.find_entry(known, component, version)
    plans = {}
    for arch in catalogue.ARCHITECTURES:
        filled = catalogue.fill_placeholders(entry, version, arch)
        plan: SourcePlan = {}
        for key in LAYOUT:
            if key in filled:
                plan[key] = filled[key]
        try:
            plan.update(_plan_source(entry, component, version, arch, source))
        except ArtifactError as error:
            plan["error"] = str(error)
        plans[arch] = plan
    return plans


def find_refusal(
    known: dict[str, Any],
    component: str,
    version: str,
    source: str,
    architectures: Sequence[str] = tuple(catalogue.ARCHITECTURES),
) -> Optional[ArtifactError]:
    """Return why an artifact is unavailable for all of these architectures, or None if it is available for one."""
    try:
        entry = catalogue.find_entry(known, component, version)
    except ArtifactError as error:
        return error
    refused: list[ArtifactError] = []
    for arch in architectures:
        try:
            plan = _plan_source(entry, component, version, arch, source)
        except ArtifactError as error:
            refused.append(error)
        else:
            refused += [DeclaredMissingError(plan["reason"])] if "reason" in plan else []
    return refused[0] if len(refused) == len(architectures) else None


def _plan_source(entry: CatalogueEntry, component: str, version: str, arch: str, source: str) -> SourcePlan:
    filled = catalogue.fill_placeholders(entry, version, arch)
    no_digest = catalogue.no_digest(component, version, arch, entry)
    if source.startswith(("https://", "http://", "file://")):
        _check_address(source)
        address = source.rstrip("/") + "/" + filled["file"]
        return {"url": address, **_require_digest(filled, address, no_digest)}
    if source.startswith(("/", "~")):
        return _search_folder(filled, component, version, os.path.expanduser(source), no_digest)
    if source != "official":
        raise ArtifactError(
            f"kafka_artifacts is {source!r}; it must be official, the address of a mirror (https://…), "
            "a directory on the hosts (file:///…) or an absolute directory on the control node (/…)."
        )
    return _plan_official(filled, component, version, no_digest)


def _plan_official(entry: FilledEntry, component: str, version: str, no_digest: ArtifactError) -> SourcePlan:
    if entry["address"]:
        address = entry["address"] + entry["file"]
        faster: SourcePlan = {"faster": first} if (first := catalogue.find_faster(entry)) else {}
        if entry.get("published") and not entry["digest"]:
            return {"url": address, "origin": address, "digest": "", "published": entry["published"], **faster}
        return {"url": address, **_require_digest(entry, address, no_digest), **faster}
    recipe = entry.get("recipe") or {}
    if recipe.get("type") == "pip":
        package = f"{recipe['package']}=={version}"
        return {**_require_digest(entry, f"Python package {package}", no_digest), "package": package}
    raise ArtifactError(
        f"{component} {version} has no official address. Point kafka_artifacts to a mirror or directory that has {entry['file']}."
    )


def _check_address(source: str) -> None:
    """Raise ArtifactError for an invalid address, and for one with a password, which would appear with every artifact."""
    try:
        parse_mirror(source)
    except AddressError as bad:
        raise ArtifactError(f"kafka_artifacts is {bad.why}. {bad.fix}.") from bad


def _require_digest(entry: FilledEntry, origin: str, no_digest: ArtifactError) -> SourcePlan:
    if not entry["digest"]:
        raise ArtifactError(f"{no_digest.why} ({origin})", no_digest.fix)
    return {"origin": origin, "digest": entry["digest"]}


def _search_folder(
    entry: FilledEntry, component: str, version: str, folder: str, no_digest: ArtifactError
) -> SourcePlan:
    """Search a directory: first for an artifact in its manifest, then for the official file."""
    manifest = _read_manifest(folder)
    for item in manifest["artifacts"]:
        if item.get("name") == component and item.get("version") == version and _fits(item, entry):
            local = os.path.join(folder, item["file"])
            if not os.path.isfile(local):
                raise ArtifactError(f"{component} {version}: the manifest lists {local}, but there is no such file.")
            return {"local": local, "origin": item["origin"], "digest": item["digest"]}
    local = os.path.join(folder, entry["file"])
    if os.path.isfile(local):
        return {"local": local, **_require_digest(entry, local, no_digest)}
    for missing in manifest["missing"]:
        if missing.get("name") == component and missing.get("version") in (version, None):
            return {"reason": f"{component} {version} is not in {folder}: {missing.get('reason', 'no reason given')}"}
    listed = sorted(
        f"{item['version']} ({item['arch']})" for item in manifest["artifacts"] if item["name"] == component
    )
    raise ArtifactError(
        f"{component} {version} for architecture {entry['arch']}: expected {local}, but there is no such file; "
        f"the manifest there lists {', '.join(listed) or 'no other version'}."
    )


def _fits(item: StagedFile, entry: FilledEntry) -> bool:
    return entry["arch"] == "any" or item.get("arch") in ("any", entry["arch"])


def _read_manifest(folder: str) -> FolderManifest:
    path = os.path.join(folder, MANIFEST)
    if not os.path.isdir(folder):
        raise ArtifactError(f"{folder}: no such directory on the control node.")
    if not os.path.exists(path):
        return {"artifacts": [], "missing": []}
    try:
        with open(path, encoding="utf-8") as file:
            data = json.load(file)
        return {"artifacts": list(data["artifacts"]), "missing": list(data.get("missing", []))}
    except (OSError, ValueError, KeyError, TypeError) as error:
        raise ArtifactError(f"{path}: not a manifest of `make artifacts`: {error!r}.") from error
