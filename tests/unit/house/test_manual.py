"""Every playbook, variable and link that a page or runbook names exists, and commands work with an installed collection."""

from __future__ import annotations

import re

import pytest

from tests.lab.pages import GETTING_STARTED, ROOT, read_blocks
from tests.unit.plugins.files import FOLDERS, find_plugins
from tools.generate import port_diagram, role_docs

README = ROOT / "README.md"
GUIDES = sorted(ROOT.glob("docs/*.md"))
OUTSIDE_DOCS = [
    README,
    ROOT / "CONTRIBUTING.md",
    *(ROOT / name / "README.md" for name in ("packaging", "roles", "tools")),
]
PAGES = {str(path.relative_to(ROOT)): path for path in [*OUTSIDE_DOCS, *ROOT.glob("docs/**/*.md")]}
PLAYBOOKS = {path.stem for path in ROOT.glob("playbooks/*.yml")}
PLUGINS = set().union(*map(find_plugins, FOLDERS))
ROLES = set(role_docs.list_roles())
VARIABLES = {name for role in ROLES for name in role_docs.read_spec(role)["options"]}
GROUPS = {"kafka_brokers", "kafka_controllers"}
PREFIXES = "kafka|host|grafana|prometheus|alertmanager|monitoring|mtail|log_shipper|jmx_exporter|node_exporter"
# A name is certainly a variable if it stands after -e, or is a key in YAML.
SET = re.compile(rf"(?:-e '?(?:{{\")?|^ *|`)((?:{PREFIXES})_\w+)(?:=|\"?: )", re.MULTILINE)
NAMED = re.compile(rf"`((?:{PREFIXES})_\w+)`")

pages = pytest.mark.parametrize("name", sorted(PAGES))


def read(name):
    return PAGES[name].read_text(encoding="utf-8")


@pytest.fixture(scope="module")
def other_names():
    """Return the names of metrics, and other words in the product that look like variables."""
    files = [*ROOT.glob("templates/**/*.*"), *ROOT.glob("plugins/**/*.py"), *ROOT.glob("roles/*/[ft]*[se]s/*")]
    text = "".join(path.read_text(encoding="utf-8") for path in files if path.is_file())
    return {*re.findall(r"\w+", text), *ROLES, *PLUGINS}


@pages
def test_playbooks_exist_and_are_named_as_installed(name):
    text = read(name)
    assert set(re.findall(r"(?<!group/)kraftops\.kafka\.(\w+)", text)) - PLAYBOOKS - PLUGINS - ROLES == set()
    commands = [line for line in re.findall(r"ansible-playbook +[^\n`]+", text) if not line.endswith("@…")]
    assert [line for line in commands if not re.search(r"-i \S+ .*kraftops\.kafka\.", line)] == []
    assert set(re.findall(r"kraftops\.kafka\.(\w+)", "\n".join(commands))) - PLAYBOOKS == set()
    files = set(re.findall(r"`(\w+)\.yml[ `]", text))
    assert {stem for stem in files - PLAYBOOKS if not is_other_file(stem)} == set()


def is_other_file(stem):
    """Return whether a YAML file of this name is part of the collection, or is written by it."""
    folders = ("roles", "templates", "packaging", "inventories", "playbooks/stages")
    return stem in ("vars", "galaxy") or any(any((ROOT / folder).rglob(f"{stem}.yml*")) for folder in folders)


@pages
def test_variables_exist(name, other_names):
    text = read(name)
    assert set(SET.findall(text)) - VARIABLES - GROUPS == set()
    # The code builds the names of the log shipper's metrics from a prefix, so the full names do not occur in it.
    named = {word.removeprefix("kafka_log_shipper_") for word in NAMED.findall(text) if not word.endswith("_")}
    assert named - VARIABLES - other_names == set()


def find_anchors(path):
    headings = re.findall(r"^#+ (.+)$", path.read_text(encoding="utf-8"), re.MULTILINE)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


@pages
def test_links_lead_somewhere(name):
    broken = []
    for file, anchor in re.findall(r"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)", read(name)):
        target = PAGES[name].parent / file if file else PAGES[name]
        if not target.exists() or (anchor and anchor not in find_anchors(target)):
            broken.append(f"{file}#{anchor}")
    assert broken == []


def test_the_readme_lists_every_page():
    table = read("README.md").partition("## Documentation")[2]
    assert [path.name for path in GUIDES if f"(docs/{path.name})" not in table] == []


def test_the_readme_has_at_most_120_lines():
    assert len(read("README.md").splitlines()) <= 120


def test_the_diagram_of_the_ports_is_up_to_date():
    picture = port_diagram.PICTURE.read_text(encoding="utf-8")
    assert picture == port_diagram.draw_diagram(), "python -m tools.generate.port_diagram"


def test_the_index_of_the_tools_lists_each_of_them():
    listed = re.findall(r"^\| `([\w.-]+)/?` \|", read("tools/README.md"), re.MULTILINE)
    assert set(listed) == {path.name for path in ROOT.glob("tools/[a-z]*")}


def test_getting_started_contains_the_quick_start():
    """The scenario getting_started runs only the guide, so the guide must contain every block of the quick start."""
    quick_start = read("README.md").partition("## Quick start")[2].partition("\n## ")[0]
    *set_up, change_level = read_blocks(quick_start)
    guide = read_blocks(GETTING_STARTED.read_text(encoding="utf-8"))
    assert [block.path for block in set_up] == ["", "ansible.cfg", "inventory/hosts.yml", ""]
    assert guide[: len(set_up)] == set_up
    assert change_level in guide[len(set_up) :]


@pages
def test_the_rows_of_a_table_have_as_many_cells_as_its_heading(name):
    for table in re.findall(r"(?:^\|.*\n)+", read(name), re.MULTILINE):
        cells = {row: len(re.findall(r"(?<!\\)\|", row)) for row in table.splitlines()}
        assert [row for row, count in cells.items() if count != next(iter(cells.values()))] == []
