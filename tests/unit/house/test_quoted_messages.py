"""The messages that docs/troubleshooting.md and the runbooks explain are those that are printed."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
# What a run fills in: "…", "<host>", numbers and ids, paths, and the names of the examples.
FILLED_IN = re.compile(
    r"…|<[a-z]+>|\b[A-Z]\b|[\d.,/]*\d[\d.,/]*|/\S+|[()]|\b(?:orders-3|partitions|kafka_confirm_data_loss)\b|lost\+found"
)
SHORTEST = 10


def read_sources() -> str:
    """Return the text of everything that prints messages, with strings joined that span several lines."""
    folders = ("plugins", "playbooks", "roles")
    files = [path for folder in folders for path in (ROOT / folder).rglob("*") if path.suffix in {".py", ".yml", ".j2"}]
    text = "\n".join(path.read_text(encoding="utf-8") for path in sorted(files))
    joined = re.sub(r"""["']\s*\n\s*[rf]?["']""", "", text)
    return re.sub(r"\s+", " ", joined)


def find_quoted() -> list[str]:
    """Return the messages in the first column of the table "When a run stops", and those that runbooks say a command prints."""
    guide = (ROOT / "docs" / "troubleshooting.md").read_text(encoding="utf-8")
    table = guide.split("## When a run stops")[1].split("\n## ")[0]
    rows = [line.split(" | ")[0] for line in table.splitlines() if line.startswith("| ")][1:]
    runbooks = [path.read_text(encoding="utf-8") for path in (ROOT / "docs" / "runbooks").glob("*.md")]
    printed = [message for text in runbooks for message in re.findall(r"did it print\? `([^`]+)`", text)]
    assert printed
    return [message for row in rows for message in re.findall(r"`([^`]+)`", row)] + printed


def test_explained_messages_exist() -> None:
    sources = read_sources()
    quoted = find_quoted()
    parts = {message: [part.strip(" :=;.") for part in FILLED_IN.split(message)] for message in quoted}
    gone = {
        message: missing
        for message, found in parts.items()
        if (missing := [part for part in found if len(part) >= SHORTEST and part not in sources])
    }
    assert gone == {}
    assert len(quoted) > 30
