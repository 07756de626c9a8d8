"""The readers of the formats themselves, asked for what our writers write: run by hand, the answers are kept as a fixture.

python -m tests.lab.formats    with `java` and `go` on the path; gopkg.in/ini.v1 comes from the Go module proxy.
It writes tests/fixtures/formats/read.json, which tests/unit/plugins/module_utils/_files/test_formats.py compares with.
"""

from __future__ import annotations

import json
import re
import subprocess
import tempfile
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.module_utils._files.formats import FormatError, ini_value, java_argument

FIXTURE = Path(__file__).resolve().parents[1] / "fixtures" / "formats" / "read.json"
INI = "gopkg.in/ini.v1@v1.68.0"
TEXTS = [
    *(
        "plain",
        "a b",
        "a#b",
        "#a",
        "a#b;c",
        ";a",
        " lead",
        "trail ",
        "it's",
        'say "x"',
        '"q"',
        "'q'",
        "`q`",
        '"""q"""',
        "a`b#c",
    ),
    *("back\\slash", "end\\", "a\\nb", "\\u0041", "tab\there", "a\nb", "100%", "%n", "%(x)s", "$HOME", "${HOME}", "$$"),
    *(
        "x=y",
        "x:y",
        "[a]",
        "a,b",
        "*",
        "@x",
        "|",
        "~",
        "\u00fc",
        "\u20ac",
        "True",
        "12",
        "",
        'a""" #b`c',
        "$__file{/a/b}",
    ),
]
# Grafana reads its own defaults, and puts over them what Value() says of the user's file.
READER = """
package main

import (
    "encoding/json"
    "os"

    "gopkg.in/ini.v1"
)

func main() {
    var texts []string
    var found []string
    if json.NewDecoder(os.Stdin).Decode(&texts) != nil {
        os.Exit(1)
    }
    for _, text := range texts {
        user, err := ini.Load([]byte(text))
        if err != nil || user.Section("s").Key("after").String() != "1" {
            found = append(found, "cannot be read")
            continue
        }
        all, _ := ini.Load([]byte("[s]\\nk =\\n"))
        all.Section("s").Key("k").SetValue(user.Section("s").Key("k").Value())
        found = append(found, all.Section("s").Key("k").String())
    }
    json.NewEncoder(os.Stdout).Encode(found)
}
"""


def written(text: str) -> str | None:
    """A value of grafana.ini, None for one that it cannot hold."""
    try:
        return ini_value(text)
    except FormatError:
        return None


def ini(values: list[str]) -> list[str]:
    """What Grafana's library reads."""
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "go.mod").write_text("module reader\n\ngo 1.22\n")
        (Path(folder) / "main.go").write_text(READER)
        subprocess.run(["go", "get", INI], cwd=folder, check=True)
        texts = json.dumps([f"[s]\nk = {value}\nafter = 1\n" for value in values])
        made = subprocess.run(["go", "run", "."], cwd=folder, check=True, input=texts, capture_output=True, text=True)
    found: list[str] = json.loads(made.stdout)
    return found


def java(arguments: list[str]) -> list[str]:
    """What the launcher makes of an argument file: values of system properties, which it shows when it is asked to."""
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
        file.write("".join(f"{argument}\n" for argument in arguments))
        file.flush()
        command = ["java", f"@{file.name}", "-XshowSettings:properties", "-version"]
        shown = subprocess.run(command, check=True, capture_output=True, text=True).stderr
    return [
        str(re.findall(rf"^    k{number} = (.*(?:\n[^ ].*)*)$", shown, re.MULTILINE)[0])
        for number in range(len(arguments))
    ]


def main() -> None:
    """Ask both, and keep what they say."""
    values = {text: value for text in TEXTS if (value := written(text)) is not None}
    arguments = {text: java_argument(f"-Dk{number}={text}") for number, text in enumerate(TEXTS)}
    found = {
        "ini": [[text, value, read] for (text, value), read in zip(values.items(), ini(list(values.values())))],
        "java": [
            [text, argument, read] for (text, argument), read in zip(arguments.items(), java(list(arguments.values())))
        ],
    }
    version = subprocess.run(["java", "-version"], check=True, capture_output=True, text=True).stderr.splitlines()[0]
    origin = f"python -m tests.lab.formats; {INI}; {version}. Each row: the text, what is written, what was read."
    FIXTURE.write_text(json.dumps({"origin": origin, **found}, indent=1) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
