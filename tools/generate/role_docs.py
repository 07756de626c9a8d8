"""Write the roles' READMEs and their index, docs/reference.md and the roles in meta/surface.yml from the argument_specs.

Usage: `python -m tools.generate.role_docs [--check]`.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

import yaml

from tools.generate.reference import PROMISE, write_confirmations, write_ports, write_surface, write_versions

ROOT = Path(__file__).resolve().parents[2]
ROLES = ROOT / "roles"
INDEX = ROLES / "README.md"
REFERENCE = ROOT / "docs/reference.md"
SURFACE = ROOT / "meta/surface.yml"
# A paragraph of a role's description begins with these words to say whom the role is for.
AUDIENCES = {"public": "For users.", "internal": "Internal."}
# Ansible's markup in descriptions: C(code), V(value), O(option), P(plugin#kind), M(module), RV(return value), E(environment variable).
MARKUP = re.compile(r"\b(RV|[CVOPME])\(([^)]*)\)")
PLAY = """\
```yaml
# {role}.yml
- name: Check the inventory
  ansible.builtin.import_playbook: kraftops.kafka.validate

- name: Run {role}
  hosts: {hosts}
  become: true
  gather_facts: false
  roles:
    - kraftops.kafka.{role}
```

Set variables in the inventory. See [Roles in your own plays](../../docs/using_roles.md).
"""


def list_roles() -> list[str]:
    """Return the names of all roles."""
    return sorted(path.name for path in ROLES.iterdir() if path.is_dir())


def write_text(text: str) -> str:
    """Return a description in Markdown, on one line."""
    plain = MARKUP.sub(lambda found: f"`{found[2].partition('#')[0].removeprefix('kraftops.kafka.')}`", text)
    # Outside code, a browser would take a placeholder such as <time> for a tag, and hide it.
    plain = re.sub(r"(`[^`]*`)|<(?=\w)", lambda match: match[1] or "&lt;", plain)
    return " ".join(plain.split()).replace("|", "\\|")


def read_description(entry: Mapping[str, Any]) -> list[str]:
    """Return the paragraphs of a description, which may be a text or a list."""
    description = entry.get("description", [])
    return [description] if isinstance(description, str) else list(description)


def write_default(option: dict[str, Any]) -> str:
    """Return an option's default as people write it in an inventory."""
    if "default" not in option:
        return "required" if option.get("required") else ""
    value = option["default"]
    return f"`{value if isinstance(value, str) and value else json.dumps(value)}`"


def write_options(options: dict[str, Any]) -> list[str]:
    """Return the table of an entry point's variables."""
    lines = ["| variable | type | default | description |", "| --- | --- | --- | --- |"]
    for name, option in options.items():
        kind = option["type"] + (f" of {option['elements']}" if "elements" in option else "")
        words = [write_text(text) for text in read_description(option)]
        words += [f"One of {', '.join(f'`{choice}`' for choice in option['choices'])}."] if "choices" in option else []
        cells = (f"`{name}`", kind, write_default(option), " ".join(words))
        lines.append("| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |")
    return lines


def read_spec(role: str) -> dict[str, Any]:
    """Return the only entry point of a role."""
    specs = yaml.safe_load((ROLES / role / "meta/argument_specs.yml").read_text(encoding="utf-8"))["argument_specs"]
    [spec] = specs.values()
    return dict(spec)


def write_play(role: str) -> list[str]:
    """Return the playbook that runs a role for users, from the groups that its first task accepts; nothing for an internal role."""
    tasks = yaml.safe_load(read_page(ROLES / role / "tasks/main.yml")) or [{}]
    groups = tasks[0].get("kraftops.kafka.role_check", {}).get("groups")
    if not groups:
        return []
    return [PLAY.format(role=role, hosts=":".join(groups))]


def is_for(role: str, audience: str) -> bool:
    """Return whether a role's description calls the role public, or internal."""
    return any(text.startswith(AUDIENCES[audience]) for text in read_description(read_spec(role)))


def write_role_lists() -> str:
    """Return meta/surface.yml with the public and internal roles as their descriptions declare them."""
    text, roles = read_page(SURFACE), list_roles()
    for audience in AUDIENCES:
        listed = "".join(f"    - {role}\n" for role in roles if is_for(role, audience))
        text = re.sub(rf"(?m)^({audience}:\n  role:\n)(    - .*\n)*", rf"\g<1>{listed}", text)
    return text


def write_readme(role: str) -> str:
    """Return the page of a role."""
    spec = read_spec(role)
    lines = [f"# {role}", "", f"{spec['short_description']}.", ""]
    lines += [line for text in read_description(spec) for line in (write_text(text), "")]
    lines += [f"{PROMISE}.", ""] if is_for(role, "internal") else []
    lines += write_play(role)
    lines += [*write_options(spec["options"]), ""] if spec["options"] else ["This role has no variables.", ""]
    return "\n".join(
        [*lines, "This page is generated from `meta/argument_specs.yml` by `python -m tools.generate.role_docs`.", ""]
    )


def write_index() -> str:
    """Return the list of the public and the internal roles."""
    introductions = {
        "public": "You can use these roles [in your own plays](../docs/using_roles.md).",
        "internal": "These roles are parts of the collection's playbooks. Set their variables in the inventory, and run the playbooks.",
    }
    lines = ["# Roles", ""]
    for audience, introduction in introductions.items():
        lines += [f"## {audience.capitalize()} roles", "", introduction, "", "| role | purpose |", "| --- | --- |"]
        for role in list_roles():
            if is_for(role, audience):
                purpose = read_spec(role)["short_description"].removeprefix("(Internal) ")
                lines.append(f"| [`{role}`]({role}/README.md) | {purpose} |")
        lines.append("")
    return "\n".join([*lines, "This page is generated by `python -m tools.generate.role_docs`.", ""])


def write_reference() -> str:
    """Return the page with all ports, confirmations and variables; Kafka's roles come first."""
    roles = sorted(list_roles(), key=lambda name: (name[:5] != "kafka", name))
    specs = {role: spec for role in roles if (spec := read_spec(role))["options"]}
    options = {name: option for spec in specs.values() for name, option in spec["options"].items()}
    contents = ("Kafka versions", "Ports", "Confirmations", "Roles and plugins", "Variables")
    lines = ["# Reference", "", " · ".join(f"[{name}](#{name.lower().replace(' ', '-')})" for name in contents), ""]
    lines += ["## Kafka versions", "", *write_versions(), ""]
    lines += ["## Ports", "", *write_ports(options), "", "## Confirmations", ""]
    lines += [*write_confirmations(), "", "## Roles and plugins", "", *write_surface()]
    lines += ["", "## Variables", "", "Set these variables in the inventory, or pass them with `-e`."]
    lines += ["[Confirmations](#confirmations) are the exception: they are ignored in the inventory.", ""]
    for role, spec in specs.items():
        lines += [f"### {role}", "", f"{spec['short_description']}.", "", *write_options(spec["options"]), ""]
    return "\n".join([*lines, "This page is generated by `python -m tools.generate.role_docs`.", ""])


def main() -> int:
    """Write the pages, or tell which are out of date."""
    pages: dict[Path, Callable[[], str]] = {
        ROLES / role / "README.md": partial(write_readme, role) for role in list_roles()
    }
    # The reference reads meta/surface.yml, so it comes last.
    pages |= {INDEX: write_index, SURFACE: write_role_lists, REFERENCE: write_reference}
    if "--check" not in sys.argv[1:]:
        for path, write in pages.items():
            path.write_text(write(), encoding="utf-8")
        return 0
    old = [path for path, write in pages.items() if read_page(path) != write()]
    for path in old:
        print(f"{path.relative_to(ROOT)} is out of date: python -m tools.generate.role_docs")
    return 1 if old else 0


def read_page(path: Path) -> str:
    """Return a page as it is now; empty where there is none."""
    return path.read_text(encoding="utf-8") if path.is_file() else ""


if __name__ == "__main__":
    sys.exit(main())
