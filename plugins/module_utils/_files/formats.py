# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Quote text for each file format, so that the format's parser reads back exactly that text.

Ansible has the filters `to_json`, `to_yaml` and, for shells, `quote`; these are the formats without one.
Text that needs no quoting is written verbatim: a file must not change only because its notation could.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable

_PLAIN = re.compile(r"[A-Za-z0-9_./:=,+*@^~()<>{}?!|&\[\]-]+")
_SYSTEMD_PLAIN = re.compile(r"[A-Za-z0-9_./:=,+@%$^~()<>{}?!|&*\[\]-]+")
_INI_PLAIN = re.compile(r"([^\s\"'`#;\\]([^\"'`#;\\\n\r]*[^\s\"'`#;\\])?)?")
_INI_NAME = re.compile(r"[A-Za-z0-9_.-]+( [A-Za-z0-9_.-]+)*")
_C_ESCAPES = {"\n": "n", "\t": "t", "\r": "r", "\f": "f"}


class FormatError(ValueError):
    """Text that a format cannot represent; the message says why."""


def java_argument(text: str) -> str:
    """Return an argument for a `java @argfile`, where whitespace separates arguments, `#` starts a comment, and quotes apply.

    Source: the java command, "java Command-Line Argument Files", and the launcher's args.c (nextToken). process_state.py reads such a file.
    """
    if _PLAIN.fullmatch(text):
        return text
    return '"' + _escaped(text, _C_ESCAPES) + '"'


def systemd_argument(text: str) -> str:
    """Return an argument of a command line in a unit (ExecStart=), where `%` starts a specifier and `$` a variable.

    Source: systemd.service(5), "Command lines", and systemd.syntax(7), "Quoting".
    """
    return systemd_word(text.replace("$", "$$"))


def systemd_word(text: str) -> str:
    """Return a word of a list in a unit, such as a path of ReadWritePaths= or an assignment of Environment=."""
    if "\0" in text:
        raise FormatError("a unit cannot contain a null character")
    written = text.replace("%", "%%")
    return (
        written
        if _SYSTEMD_PLAIN.fullmatch(written)
        else '"' + _escaped(written, {"\n": "n", "\t": "t", "\r": "r"}) + '"'
    )


def systemd_text(text: str) -> str:
    """Return the complete value of a unit's setting, as in Description=: one line without specifiers."""
    if re.search(r"[\n\r\0]", text) or text.endswith("\\"):
        raise FormatError("a unit's setting must be a single line that does not end with a backslash")
    return text.replace("%", "%%")


def systemd_environment(text: str) -> str:
    """Return the value of a variable in a unit's EnvironmentFile=, in double quotes (systemd.exec(5))."""
    if "\0" in text:
        raise FormatError("an environment variable cannot contain a null character")
    return f'"{_escaped(text, {"$": "$", "`": "`"})}"'


def ini_value(text: str) -> str:
    """Return a value for grafana.ini, which gopkg.in/ini.v1 reads, in triple quotes if it would be split otherwise.

    References that Grafana resolves, such as $__file{...} and %(domain)s, are unchanged. True and False become true and false.
    """
    text = text.lower() if text in ("True", "False") else text
    if _INI_PLAIN.fullmatch(text):
        return text
    if re.search(r"[\n\r]", text) and '"""' in text:
        raise FormatError('grafana.ini cannot contain several lines with """')
    return f'"""{text}"""'


def ini_name(text: str) -> str:
    """Return the name of a section or key of grafana.ini; most other names could not be read back."""
    if not _INI_NAME.fullmatch(text):
        raise FormatError(f"{text}: names in grafana.ini may only contain letters, digits, _, . and -")
    return text


def rainer_string(text: str) -> str:
    """Return a string for a parameter of an rsyslog object, as in action(pwd=...), where a dollar sign is literal."""
    if "\0" in text:
        raise FormatError("rsyslog.conf cannot contain a null character")
    return '"' + _escaped(text, {"\n": "n", "\t": "t", "\r": "r"}) + '"'


def rainer_expression(text: str) -> str:
    """Return a string for an rsyslog expression, as in set $!path = ..., where a literal dollar sign needs a backslash."""
    return rainer_string(text).replace("$", "\\$")


def yaml_string(text: str) -> str:
    """Return a string for YAML in ASCII. It is JSON, but for characters such as emoji, whose surrogate pairs YAML refuses."""
    parts = re.split("([\U00010000-\U0010ffff])", text)
    escaped = (f"\\U{ord(part):08x}" if index % 2 else json.dumps(part)[1:-1] for index, part in enumerate(parts))
    return f'"{"".join(escaped)}"'


def _escaped(text: str, letters: dict[str, str]) -> str:
    """Escape quotes and backslashes, and control characters by their letters."""
    escapes = {'"': '"', "\\": "\\", **letters}
    return "".join(f"\\{escapes[char]}" if char in escapes else char for char in text)


WRITERS: dict[str, Callable[[str], str]] = {
    "java_argument": java_argument,
    "systemd_argument": systemd_argument,
    "systemd_word": systemd_word,
    "systemd_text": systemd_text,
    "systemd_environment": systemd_environment,
    "ini_value": ini_value,
    "ini_name": ini_name,
    "rainer_string": rainer_string,
    "rainer_expression": rainer_expression,
    "yaml_string": yaml_string,
}
