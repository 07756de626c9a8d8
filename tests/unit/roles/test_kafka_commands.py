"""Programs that run on hosts without Ansible, and what lies beside them."""

from __future__ import annotations

import ast
import glob
import re
import subprocess
import sys
from pathlib import Path
from typing import Any

import jinja2
import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import written_as
from ansible_collections.kraftops.kafka.plugins.plugin_utils._host_library import find_library

ROOT = Path(__file__).resolve().parents[3]
ROLES = ROOT / "roles"
ROLE = ROLES / "kafka"
UTILS = "ansible_collections/kraftops/kafka/plugins/module_utils"
VARIABLES: dict[str, Any] = yaml.safe_load((ROLE / "vars/main.yml").read_text(encoding="utf-8"))
COMMANDS: list[str] = VARIABLES["__kafka_commands"]
PROBES = [*VARIABLES["__kafka_usual_probes"], VARIABLES["__kafka_brake"]]
PROGRAMS = [*(ROLE / "files" / name for name in COMMANDS), ROLES / "log_shipper/files/log-shipper"]
# Found by its own path on the host.
KAFKA_PYTHON = "kafka"


def find_packages(text: str) -> set[str]:
    """Return the top-level packages that a file imports, wherever in it; relative imports have none."""
    found = set()
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.Import):
            found |= {alias.name.partition(".")[0] for alias in node.names}
        elif isinstance(node, ast.ImportFrom) and not node.level:
            found.add(str(node.module).partition(".")[0])
    return found


@pytest.mark.parametrize("program", PROGRAMS, ids=lambda path: path.name)
def test_a_program_needs_only_the_standard_library(program: Path) -> None:
    texts = [program.read_text(encoding="utf-8"), *find_library([str(program)]).values()]
    packages = {package for text in texts for package in find_packages(text)}
    assert packages - set(sys.stdlib_module_names) - {KAFKA_PYTHON, "ansible_collections"} == set()


@pytest.mark.parametrize("program", PROGRAMS, ids=lambda path: path.name)
def test_a_program_runs_with_what_lies_beside_it(program: Path, tmp_path: Path) -> None:
    """A Python that sees nothing else loads it, and every file that lies there, late imports included."""
    library = find_library([str(program)])
    for name, text in library.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    text = program.read_text(encoding="utf-8")
    (tmp_path / "program.py").write_text(re.sub(r"/opt/\w+/lib", str(tmp_path), text), encoding="utf-8")
    load = f"import importlib, runpy; runpy.run_path({str(tmp_path / 'program.py')!r}, run_name='loaded')\n"
    load += "".join(f"importlib.import_module({name[:-3].replace('/', '.')!r})\n" for name in library)
    subprocess.run([sys.executable, "-I", "-c", load], check=True)


def test_the_list_of_commands_is_sorted() -> None:
    assert sorted(COMMANDS) == COMMANDS


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_begins_as_the_others_do(name: str) -> None:
    path = ROLE / "files" / name
    assert path.read_text(encoding="utf-8").startswith("# Ansible managed\n")  # the role puts the first line above


def render(template: str, **variables: Any) -> str:
    """Render a template of the role."""
    loader = jinja2.FileSystemLoader(ROLE / "templates")
    engine = jinja2.Environment(loader=loader, trim_blocks=True, undefined=jinja2.StrictUndefined)  # noqa: S701
    engine.filters["comment"] = lambda text: f"# {text}"
    engine.filters["kraftops.kafka.written_as"] = written_as
    constants = {"ansible_managed": "test", "__kafka_command_home": "/opt/kraftops_kafka", "__kafka_textfile_dir": "/t"}
    return engine.get_template(template).render({**constants, **variables})


@pytest.mark.parametrize("probe", PROBES, ids=lambda probe: str(probe["name"]))
def test_a_probe_runs_a_command_that_is_there(probe: dict[str, Any]) -> None:
    assert probe["command"].split()[0] in COMMANDS
    service, timer = (render(f"probe.{kind}.j2", __kafka_probe=probe) for kind in ("service", "timer"))
    assert f"\nExecStart=/opt/kraftops_kafka/bin/{probe['command'].split()[0]}" in service
    assert "\nUser=kafka\n" in service
    assert f"\nOnUnitInactiveSec={probe['seconds']}\n" in timer


def test_what_another_version_of_the_collection_put_there_goes_away(tmp_path: Path) -> None:
    home = tmp_path / "opt"
    ours = home / "lib" / UTILS
    files = [
        ours / "_admin.py",
        ours / "_gone.py",
        ours / "_base/_gone.py",
        home / "bin/kafka-probe",
        home / "bin/kafka-gone",
    ]
    for path in files:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("")
    [step] = [
        step for step in yaml.safe_load((ROLE / "steps.yml").read_text("utf-8")) if step.get("stage") == "commands"
    ]
    patterns = [one.replace("{{ __kafka_command_home }}", str(home)) for one in step["config_files"]["absent_globs"]]
    found = {Path(path).name for pattern in patterns for path in glob.glob(pattern, recursive=True)}
    assert found == {path.name for path in files}


def test_the_probe_reports_a_broker_that_is_still_starting_in_one_line():
    code = (
        "import runpy, sys\n"
        "probe = runpy.run_path(sys.argv[1])\n"
        "def refuse(_directory): raise probe['AdminError']('node-1:9096 did not answer')\n"
        "probe['main'].__globals__['write_metrics'] = refuse\n"
        "probe['main']()"
    )
    command = [sys.executable, "-c", code, ROLE / "files/kafka-probe"]
    done = subprocess.run(command, cwd=ROLE.parents[1] / ".collections", text=True, capture_output=True, check=False)
    assert (done.returncode, done.stderr) == (1, "The cluster was not probed: node-1:9096 did not answer\n")


def test_the_probe_does_not_load_what_only_runs_need():
    code = "import runpy, sys; runpy.run_path(sys.argv[1]); print(*sys.modules)"
    command = [sys.executable, "-c", code, ROLE / "files/kafka-probe"]
    loaded = subprocess.check_output(command, cwd=ROLE.parents[1] / ".collections", text=True)
    assert [name for name in ("_host.security_probe", "_model.model", "_results.host_report") if name in loaded] == [
        "_host.security_probe"
    ]
