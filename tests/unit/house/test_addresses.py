"""The collection has no public address, so nothing that it ships may link to one."""

from __future__ import annotations

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
SHIPPED = ("changelogs", "docs", "inventories", "meta", "packaging", "playbooks", "plugins", "roles", "templates")
# The namespace as a host, as the owner of a repository, or as a page of Galaxy.
OURS = re.compile(r"https?://[^\s/]*kraftops\S*|\b[a-z]+\.(?:com|org|io)[/:](?:[\w-]+/)*kraftops[/.]\S*", re.IGNORECASE)


def test_no_link_leads_to_an_address_of_the_collection() -> None:
    files = [*ROOT.glob("*.md"), *ROOT.glob("*.rst"), ROOT / "galaxy.yml"]
    files += [path for name in SHIPPED for path in (ROOT / name).rglob("*") if path.is_file() and path.suffix != ".pyc"]
    texts = {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8", errors="replace") for path in files}
    assert {"galaxy.yml", "templates/dashboards/kafka-overview.json"} <= texts.keys()
    lines = ((name, line) for name, text in texts.items() for line in text.splitlines() if "kraftops" in line.lower())
    assert [f"{name}: {link}" for name, line in lines for link in OURS.findall(line)] == []
