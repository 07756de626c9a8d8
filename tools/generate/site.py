"""Build the manual as a site with search: `python -m tools.generate.site`. A broken link or anchor fails the build."""

from __future__ import annotations

import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import yaml

from tools.generate.plugin_docs import write_plugin_pages

ROOT = Path(__file__).resolve().parents[2]
SITE = ROOT / "tests/output/site"
# These files keep their paths, so the same links work in a clone and on the site.
COPIED = (
    "*.md",
    "docs/**/*.*",
    "inventories/*/hosts.yml",
    "molecule/README.md",
    "packaging/README.md",
    "tools/README.md",
)
SETTINGS = {
    "project": "kraftops.kafka",
    "extensions": "myst_parser",
    "myst_heading_anchors": "6",
    "root_doc": "README",
    "html_theme": "furo",
    "html_title": "kraftops.kafka",
    "html_static_path": str(Path(__file__).with_name("site_style")),
    "html_css_files": "tables.css",
    "html_copy_source": "0",
    "html_show_copyright": "0",
    "smartquotes": "0",  # would turn --check into a dash
    "suppress_warnings": "misc.highlighting_failure",  # examples may contain Jinja or an ellipsis
}


def write_contents(pages: list[str], *options: str) -> str:
    """Return a table of contents for Sphinx."""
    return "\n".join(["", "```{toctree}", ":glob:", ":titlesonly:", *options, "", *pages, "```", ""])


def write_navigation(readme: str) -> str:
    """Return the sidebar, which has a section for each row of the README's table of pages."""
    sections = []
    for task, links in re.findall(r"(?m)^\| (.+?) \| (\[.+) \|$", readme.partition("## Documentation")[2]):
        pages = [f"{title} <{path}>" for title, path in re.findall(r"\[(.+?)\]\((.+?)\)", links)]
        sections.append(write_contents(pages, ":hidden:", f":caption: {task}"))
    return "".join(sections)


def collect_pages(source: Path) -> None:
    """Fill a folder with the manual, the pages of the public roles and plugins, and the navigation."""
    public = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))["public"]
    roles = [f"roles/{role}/README.md" for role in public.pop("role")]
    for pattern in (*COPIED, *roles):
        for path in ROOT.glob(pattern):
            copy = source / path.relative_to(ROOT)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(path, copy)
    pages = {
        "docs/runbooks.md": "# Runbooks\n" + write_contents(["runbooks/*"]),  # the target of links to that folder
        "roles.md": "# Roles\n" + write_contents(roles),
    }
    for kind in public:
        pages[f"{kind}s.md"] = f"# {kind.capitalize()}s\n" + write_contents([f"*_{kind}"])
    readme = (ROOT / "README.md").read_text(encoding="utf-8")
    by_name = write_contents(
        [*pages, "Test scenarios <molecule/README>", "tools/README"], ":hidden:", ":caption: find by name"
    )
    pages["README.md"] = readme + write_navigation(readme) + by_name
    for kind, names in public.items():
        pages.update(write_plugin_pages(kind, names))
    for name, text in pages.items():
        (source / name).write_text(text, encoding="utf-8")


def build_site(source: Path, site: Path) -> int:
    """Run Sphinx in its own environment, and return its exit status."""
    venv = subprocess.check_output([ROOT / "tools/venv", ROOT / "tools/pins/docs.txt"], text=True).strip()
    command = [f"{venv}/bin/sphinx-build", "--quiet", "--isolated", "--fail-on-warning", "--nitpicky"]
    command += [f"--define={name}={value}" for name, value in SETTINGS.items()]
    command += [f"--doctree-dir={source}/.doctrees", str(source), str(site)]
    shutil.rmtree(site, ignore_errors=True)
    build = subprocess.run(command, stderr=subprocess.PIPE, text=True, check=False)
    # Without the temporary folder, a warning names the file in the clone.
    print(build.stderr.replace(f"{source}/", ""), end="", file=sys.stderr)
    return build.returncode


def main() -> int:
    """Build the site, and print its address."""
    with tempfile.TemporaryDirectory() as folder:
        collect_pages(Path(folder))
        if status := build_site(Path(folder), SITE):
            return status
    shutil.copy(SITE / "README.html", SITE / "index.html")
    print(f"Open {(SITE / 'index.html').as_uri()}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
