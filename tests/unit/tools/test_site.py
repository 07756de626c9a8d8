"""The site's build rejects broken links, and its sidebar follows the README."""

from __future__ import annotations

from tools.generate.site import build_site, write_navigation

README = """\
# Manual

[good](guide.md#a-nodes-turn) [page](gone.md) [anchor](guide.md#renamed) [own anchor](#nowhere) ![picture](lost.png)

## Documentation

| task | pages |
|---|---|
| operate | [The guide](guide.md) |
"""


def test_the_build_fails_and_names_every_broken_link(tmp_path, capsys):
    source = tmp_path / "source"
    source.mkdir()
    (source / "README.md").write_text(README + write_navigation(README))
    (source / "guide.md").write_text("# Guide\n\n## A node's turn\n")
    assert build_site(source, tmp_path / "site") != 0
    warnings = [line for line in capsys.readouterr().err.splitlines() if "WARNING" in line]
    assert len(warnings) == 4
    for target in ("gone.md", "renamed", "nowhere", "lost.png"):
        assert any(target in line and "README.md:3" in line for line in warnings), warnings
    assert "The guide" in (tmp_path / "site/guide.html").read_text()
