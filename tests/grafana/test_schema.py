"""The files fit Grafana's own schema (schema.ts): the newest line knows every key, and the oldest one reads those that it knows."""

from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.grafana.installed import install_dashboards

FOLDER = Path(__file__).parent
OPTIONS = {"strict": True, "noEmit": True, "skipLibCheck": True, "module": "preserve", "target": "esnext", "types": []}
# By default TypeScript finds the newest line under this name.
OLDEST = {
    "@grafana/schema": ["./node_modules/grafana-schema-11/dist/index.d.ts"],
    "@grafana/schema/dist/esm/raw/*": ["./node_modules/grafana-schema-11/dist/esm/raw/*"],
}
IMPORT = "import type { Board } from './schema';\n"
# TypeScript refuses unknown keys only where the object is written down in the place that has the type.
EVERY_KEY = IMPORT + "export const board: Board = {text};\n"
KNOWN_KEYS = IMPORT + "const file = {text} as const;\nexport const board: Board = file;\n"


def check(libraries: Path, folder: Path, boards: dict[str, str], program: str, paths: dict[str, Any]) -> str:
    """Return what TypeScript has against some dashboards."""
    (folder / "node_modules").symlink_to(libraries / "node_modules")
    shutil.copy(FOLDER / "schema.ts", folder)
    config = {"compilerOptions": {**OPTIONS, "paths": paths}, "include": ["*.ts"]}
    (folder / "tsconfig.json").write_text(json.dumps(config), encoding="utf-8")
    for name, text in boards.items():
        (folder / f"{name}.ts").write_text(program.replace("{text}", text.strip()), encoding="utf-8")
    command = [str(libraries / "node"), "node_modules/typescript/bin/tsc", "--pretty", "false", "--project", "."]
    return subprocess.run(command, cwd=folder, check=False, capture_output=True, text=True).stdout


def read_boards() -> dict[str, str]:
    """Return the text of every dashboard, as the role writes it."""
    return {name.removesuffix(".json"): text for name, text in install_dashboards().items()}


@pytest.mark.parametrize(("program", "paths"), [(EVERY_KEY, {}), (KNOWN_KEYS, OLDEST)], ids=["13", "11"])
def test_schema(libraries: Path, tmp_path: Path, program: str, paths: dict[str, Any]) -> None:
    assert check(libraries, tmp_path, read_boards(), program, paths) == ""


@pytest.mark.parametrize(("program", "paths"), [(EVERY_KEY, {}), (KNOWN_KEYS, OLDEST)], ids=["13", "11"])
def test_a_wrong_value_is_found(libraries: Path, tmp_path: Path, program: str, paths: dict[str, Any]) -> None:
    """The test's own eye."""
    name, text = next(iter(read_boards().items()))
    assert '"mode": "multi"' in text
    assert '"several"' in check(
        libraries, tmp_path, {name: text.replace('"mode": "multi"', '"mode": "several"')}, program, paths
    )


def test_an_unknown_key_is_found(libraries: Path, tmp_path: Path) -> None:
    name, text = next(iter(read_boards().items()))
    output = check(libraries, tmp_path, {name: text.replace('"showLegend"', '"showLegends"')}, EVERY_KEY, {})
    assert "showLegends" in output
