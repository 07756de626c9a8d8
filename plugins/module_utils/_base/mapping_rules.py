# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The name that Kafka gives to the owner of a certificate under ssl.principal.mapping.rules (KIP-371)."""

from __future__ import annotations

import re
import warnings
from typing import Optional

RULES = "ssl.principal.mapping.rules"
_RULE = re.compile(r"\s*(?:DEFAULT|RULE:((?:\\.|[^\\/])*)/((?:\\.|[^\\/])*)/([LU]?)[^,]*?)\s*(?:,|$)")
_REFERENCE = re.compile(r"\\(.)|\$([0-9])|\$\{(\w+)\}")


def map_subject(rules: str, subject: str) -> Optional[str]:
    """Return the name by the first rule that matches, or None if Kafka would refuse the login.

    Raise ValueError for rules that are not valid, or that use more of Java's regular expressions than Python has.
    """
    parsed, at = [], 0
    while at < len(rules.rstrip()):
        rule = _RULE.match(rules, at)
        if not rule:
            raise ValueError(f"{rules[at:].strip()} is not a rule")
        parsed.append(rule.groups())
        at = rule.end()
    for pattern, replacement, case in parsed:
        if pattern is None:
            return subject
        compiled = _compile(pattern)
        if compiled.fullmatch(subject):
            if not compiled.groups and re.search(r"(?<!\\)\$[1-9]", replacement):
                return None
            name = compiled.sub(lambda found, text=replacement: _expand(text, found), subject)  # type: ignore[misc]
            return {"L": name.lower(), "U": name.upper()}.get(case, name)
    return None


def _compile(pattern: str) -> re.Pattern[str]:
    with warnings.catch_warnings():
        warnings.simplefilter("error")  # Python only warns about Java's nested character classes
        try:
            return re.compile(re.sub(r"\(\?<(?=[A-Za-z])", "(?P<", pattern), re.ASCII)
        except (re.error, FutureWarning) as problem:
            raise ValueError(f"{pattern} cannot be checked ({problem})") from problem


def _expand(replacement: str, found: re.Match[str]) -> str:
    def expand(reference: re.Match[str]) -> str:
        escaped, number, name = reference.groups()
        if number and int(number) <= found.re.groups:
            return found.group(int(number)) or ""
        return escaped or (reference.group() if number else found.groupdict().get(name) or "")

    return _REFERENCE.sub(expand, replacement)
