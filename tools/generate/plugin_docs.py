"""Markdown pages of plugins, for the site. The pages of antsibull-docs would send readers to Galaxy, which lacks this collection."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

from tools.generate.role_docs import ROOT, read_description, write_options, write_text
from tools.record.releases import PREFIX, flatten


def write_plugin_pages(kind: str, names: list[str]) -> dict[str, str]:
    """Return what ansible-doc knows about plugins of one kind, by the file name of each page."""
    command = [str(Path(sys.executable).parent / "ansible-doc"), "--json", f"--type={kind}"]
    command += [PREFIX + name for name in names]
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections")}
    plugins = json.loads(subprocess.check_output(command, env=environment, stdin=subprocess.DEVNULL))
    pages = {}
    for name in names:
        plugin = plugins[PREFIX + name]
        doc = plugin["doc"]
        lines = [f"# {name} {kind}", "", f"{doc['short_description']}.", ""]
        lines += [f"Its full name is `{PREFIX}{name}`, and it was added in version {doc['version_added']}.", ""]
        lines += [write_text(text) + "\n" for text in [*read_description(doc), *doc.get("notes", [])]]
        lines += [f"- Requires: {write_text(text)}" for text in doc.get("requirements", [])]
        lines += [f"- Support for `{mode}`: {entry['support']}" for mode, entry in doc.get("attributes", {}).items()]
        if "positional" in doc:
            lines.append(f"- Positional arguments: `{doc['positional']}`")
        if plugin["examples"]:
            lines += ["", "## Examples", "", "```yaml", plugin["examples"].strip(), "```"]
        if doc.get("options"):
            options = {key: {"type": "str", **option} for key, option in flatten(doc["options"])}
            _heading, *rows = write_options(options)
            lines += ["", "## Options", "", "| option | type | default | description |", *rows]
        if plugin["return"]:
            lines += ["", "## Return values", "", "| key | type | returned | description |", "|---|---|---|---|"]
            for key, value in flatten(plugin["return"]):
                cells = (f"`{key}`", value["type"], value.get("returned", ""), " ".join(read_description(value)))
                lines.append(f"| {' | '.join(map(write_text, cells))} |")
        pages[f"{name}_{kind}.md"] = "\n".join([*lines, ""])
    return pages
