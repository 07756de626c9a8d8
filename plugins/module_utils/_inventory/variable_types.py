# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check every variable of every role: with its parser in variable_table.py, or else by its type in the role's argument_specs.

Ansible also checks argument_specs, but host by host when the role starts, after other hosts have changed. It also accepts a string
as a list, splits it at commas, and leaves the value unchanged; here a value is rejected before any host is contacted.
"""

from __future__ import annotations

import difflib
from collections.abc import Collection, Mapping
from functools import partial
from typing import Any, TypedDict

from .._base import values
from .._base.untag import untag_value
from . import log_shipper
from . import variable_parsers as _parsers
from .components import COMPONENTS, CONNECT, CONNECT_ENTRIES, KAFKA, MONITORING
from .variable_parsers import Parse
from .variable_reader import Readable
from .variable_table import PARSERS

# The groups whose hosts use the variables with each prefix. Too many other roles use the prefix monitoring_ to count it as ours.
GROUPS_BY_PREFIX = {
    **{f"{item.name}_": item.groups for item in COMPONENTS if item.serves and item.name != MONITORING},
    **dict.fromkeys(("", "host_", "kafka_"), (KAFKA,)),
    **dict.fromkeys(CONNECT_ENTRIES, (CONNECT,)),
}
# The longest comes first, because kafka_exporter_port is not a variable of the role kafka.
PREFIXES = sorted(GROUPS_BY_PREFIX, key=len, reverse=True)
# Monitoring hosts use these too. For example, Grafana links to the shipped logs.
EVERYWHERE = ("log_shipper_", "kafka_artifacts", "monitoring_tls", "host_download_proxy", "host_download_no_proxy")


class OptionSpec(TypedDict, total=False):
    """What the check reads of an option in meta/argument_specs.yml."""

    type: str
    elements: str
    choices: list[str]
    required: bool
    default: object
    options: dict[str, OptionSpec]


def prefix_of(name: str) -> str:
    """Return which of our prefixes a name has, or an empty string."""
    return next(prefix for prefix in PREFIXES if name.startswith(prefix))


def is_used(name: str, groups: Collection[str]) -> bool:
    """Return whether a variable is used on a host of these groups."""
    return name.startswith(EVERYWHERE) or any(group in groups for group in GROUPS_BY_PREFIX[prefix_of(name)])


def options_of(specs: Any) -> dict[str, OptionSpec]:
    """Return all options of all entry points by name, from the parsed meta/argument_specs.yml of all roles."""
    options: dict[str, OptionSpec] = {}
    for role in untag_value(specs or [], templated=False):
        for entry in role["argument_specs"].values():
            for name, option in entry.get("options", {}).items():
                options.setdefault(name, option)
    return options


def readers_of(options: Mapping[str, OptionSpec]) -> Readable:
    """Return the parser of each variable, from PARSERS or else by its type.

    The log shipper's settings need only have the right type here; check_shipper applies their parsers where it is enabled.
    """
    strict = {name: parse for name, parse in PARSERS.items() if name not in log_shipper.SETTINGS}
    strict[log_shipper.URLS] = partial(
        values.parse_elements, parse=values.parse_text, what="addresses", example='["https://search-1:9200"]'
    )
    return {name: (strict.get(name) or _reader(option), option.get("default")) for name, option in options.items()}


def _reader(option: OptionSpec) -> Parse:
    if "choices" in option and option["type"] == "list":
        return _list_of_names(option["choices"])
    if "choices" in option:
        return values.one_of(*option["choices"])
    if option["type"] == "list":
        if "options" in option:
            return _list_of_entries(option["options"])
        return _list_of(option.get("elements", "raw"))
    return _SCALARS[option["type"]]


def _list_of(kind: str) -> Parse:
    what, example = ("mappings", '[{"name": "a"}]') if kind == "dict" else ("strings", '["a", "b"]')
    parse = _dict_inside if kind == "dict" else _SCALARS[kind]
    return lambda value: values.parse_elements(value, parse, what, example, secret=kind == "dict")


def _list_of_names(names: list[str]) -> Parse:
    def parse(value: Any) -> str:
        if value not in names:
            nearest = difflib.get_close_matches(str(value).strip("[]"), names, cutoff=0)
            raise values.BadValueError("not a known name", f"The nearest names are {', '.join(nearest)}")
        return str(value)

    return lambda value: values.parse_elements(value, parse, "names", f'["{names[0]}"]')


def _list_of_entries(options: Mapping[str, OptionSpec]) -> Parse:
    """Return a parser of mappings whose keys argument_specs defines; Ansible would check them only in the middle of a run."""
    parsers = {key: _reader(option) for key, option in options.items()}
    required = [key for key, option in options.items() if option.get("required")]

    def entry(value: Any) -> dict[str, Any]:
        if not isinstance(value, dict):
            raise values.BadValueError("not a mapping", 'Use a list such as [{"name": "a"}]')
        given = values.parse_mapping(value)
        missing = [key for key in required if given.get(key) is None]
        if missing:
            raise values.BadValueError(f"missing {', '.join(missing)}", f"Set {' and '.join(missing)}")
        unknown = [key for key in given if key not in parsers]
        if unknown:
            raise values.BadValueError(f"unknown: {', '.join(unknown)}", f"Valid keys are {', '.join(parsers)}")
        for key, item in given.items():
            if item is None:
                continue
            try:
                parsers[key](item)
            except values.BadValueError as bad:
                raise values.BadValueError(f"{key} is {bad.why}", bad.fix, bad.secret) from bad
        return given

    return lambda value: values.parse_elements(value, entry, "mappings", '[{"name": "a"}]')


def _dict_inside(value: Any) -> dict[str, Any]:
    """Return an element of a list of mappings; it may hold a secret."""
    if not isinstance(value, dict):
        raise values.BadValueError("not a mapping", 'Use a list such as [{"name": "a"}]', secret=True)
    return values.parse_mapping(value, secret=True)


def _any(value: Any) -> Any:
    return value


_SCALARS: Mapping[str, Parse] = {
    "bool": values.yes_or_no,
    "dict": lambda value: values.parse_mapping(value, secret=True),
    "float": _parsers.parse_number,
    "int": _parsers.at_least(0),
    "path": values.parse_text,
    "raw": _any,
    "str": values.parse_text,
}
