# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what the inventory adds to Prometheus, with the rule files on the control node."""

from __future__ import annotations

import glob
import os
from typing import Any

from ansible.module_utils.common.yaml import yaml_load

from .._monitoring.additions import JOBS, REMOTE_WRITE, RULE_FILES, RULES, Additions, RuleFile
from .variable_reader import HostReader

OWN_RULES = os.path.normpath(os.path.join(__file__, "../../../../templates/rules"))


def read_additions(reader: HostReader) -> Additions:
    """Return the additions of a host. An entry of the wrong type is left out: the check of the types reports it."""
    patterns = [text.strip() for text in _read_list(reader, RULE_FILES, str) if os.path.isabs(text.strip())]
    return Additions(
        rules=_read_list(reader, RULES, dict),
        matches={pattern: read_rule_files(pattern) for pattern in patterns},
        jobs=_read_list(reader, JOBS, dict),
        remote_write=_read_list(reader, REMOTE_WRITE, dict),
    )


def _read_list(reader: HostReader, name: str, kind: type) -> list[Any]:
    given = reader.given(name)
    return [entry for entry in given if isinstance(entry, kind)] if isinstance(given, list) else []


def read_rule_files(pattern: str) -> list[RuleFile]:
    """Return the files that match a pattern."""
    paths = sorted(os.path.normpath(path) for path in glob.glob(pattern, recursive=True))
    return [_read_file(path) for path in paths if not os.path.isdir(path)]


def read_own_rules(content_dir: str) -> list[RuleFile]:
    """Return the collection's rule files, or those that replace them."""
    return read_rule_files(os.path.join(glob.escape(content_dir or OWN_RULES), "*.yml"))


def _read_file(path: str) -> RuleFile:
    try:
        with open(path, encoding="utf-8") as stream:
            text = stream.read()
    except OSError as error:
        return RuleFile(path, fault=f"it cannot be read ({error.strerror})")
    except UnicodeDecodeError:
        return RuleFile(path, fault="it is not text in UTF-8")
    try:
        return RuleFile(path, text, yaml_load(text))
    except Exception as error:  # YAML's own errors and those of Python's types; they quote the file, which may be any
        mark = getattr(error, "problem_mark", None)
        return RuleFile(path, text, fault="it is not valid YAML" + (f" (line {mark.line + 1})" if mark else ""))
