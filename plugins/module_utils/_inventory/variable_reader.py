# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the variables of one host: copy and check each value; report an invalid one and use its default."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any, Optional

from .._access.declared import USER_KEYS
from .._base import values
from .._base.problems import HIDDEN, Findings
from .._base.secrets import SECRET_NAME
from .._config.listeners import NAMING
from .._config.property_check import BadElementsError
from .._config.property_types import split_list
from .._model.model import FOUND
from . import property_rules as rules
from .limits import check_size
from .monitoring_alert_templates import read_with_templates
from .secret_references import VARIABLES as PROPERTY_VARIABLES
from .secret_texts import find_line_breaks
from .variable_errors import ALERT_RULES, SECRET_HOLDERS, USE_UNSAFE, explain_unreadable, find_cut_secrets
from .variable_sharing import SharedValues
from .variable_table import MODEL_VARIABLES, PARSERS

# The parser and the default of each variable.
Readable = Mapping[str, tuple[Callable[[Any], Any], Any]]
# Variables that must be set, each with the advice for a host that lacks it.
REQUIRED = {
    "kafka_cluster_name": "Name the cluster, with the same name on all its hosts",
    "kafka_external_data_dirs": "List the node's log.dirs and metadata.log.dir",
    "kafka_external_roles": "Copy the node's process.roles, such as broker,controller",
    "kafka_node_id": "Give each node its own id, and never change it",
}
# The value that a variable without a default has while it is unset or invalid.
UNSET: Mapping[str, Any] = {
    "ansible_host": "",
    "kafka_address": "",
    "kafka_cluster_name": "",
    "kafka_connect_password": "",
    "kafka_external_data_dirs": [],
    "kafka_external_roles": [],
    "kafka_log_level_override": {},
    "kafka_node_id": -1,
    "kafka_rack": None,
}
# Roles read these variables from the model, where they have no surrounding whitespace. All other variables reach a program verbatim.
IN_MODEL = {name for name in MODEL_VARIABLES if name.startswith(("ansible_", "kafka_"))} - {"kafka_exporter_port"}
# Texts in which a trailing line break is harmless.
LINES = ("log_shipper_ca",)
WITHOUT_LINE_BREAK = (
    "If the value is encrypted, encrypt it again without the line break: pipe it from printf %s, not from echo. "
    "Otherwise, write |- instead of | in YAML"
)
SETTING = re.compile("[a-z_]+")
OWN_ADDRESS = "Set it to the name or address that other hosts connect to, or use that as the inventory name"


class HostReader:
    """Reads one host's variables, with defaults."""

    def __init__(
        self,
        host: str,
        own: Mapping[str, Any],
        defaults: Mapping[str, Any],
        findings: Findings,
        shared: Optional[SharedValues] = None,
    ) -> None:
        """Store the host's variables, the defaults and the collector for findings."""
        self.shared = shared or SharedValues()
        self.host = host
        self.refused: set[str] = set()
        self._own = own
        self._defaults = defaults
        self._findings = findings
        self._read: dict[str, Any] = {}

    def get(self, name: str) -> Any:
        """Return a variable's value; report an invalid one and return the default."""
        if name not in self._read:
            self._read[name] = self._get(name)
        return self._read[name]

    def _get(self, name: str) -> Any:
        has_value, value = self._raw(name)
        if has_value:
            try:
                _check_ends(name, value)
                return PARSERS[name](value)
            except values.BadValueError as bad:
                self._refuse(name, value, bad)
        elif name in REQUIRED and name not in self._defaults and not self.has(name):
            self._findings.problem((self.host, name), None, "missing", REQUIRED[name])
        return PARSERS[name](self._defaults[name]) if name in self._defaults else UNSET[name]

    def address(self) -> str:
        """Return the address that other hosts use for this one: kafka_address, else ansible_host, else its inventory name."""
        for name in ("kafka_address", "ansible_host"):
            if self.has(name):
                address = str(self.get(name))
                if self._findings.is_hidden(self.host, name):
                    self._findings.hide(self.host, "kafka_address")
                return address or self.host
        return self._own_name()

    def _own_name(self) -> str:
        """Return the inventory name if it is an address; otherwise report the missing kafka_address."""
        if "own name" not in self._read:
            self._read["own name"] = self.host
            try:
                self._read["own name"] = values.parse_address(self.host)
            except values.BadValueError as bad:
                why = f"missing, and the inventory name cannot be used as an address: {bad.why}"
                self._findings.problem((self.host, "kafka_address"), None, why, OWN_ADDRESS)
        return str(self._read["own name"])

    def given(self, name: str) -> Any:
        """Return a variable's value in the inventory, or None if it is unset or unreadable."""
        return self._raw(name, needed=False)[1]

    def written(self, name: str) -> Any:
        """Return a variable verbatim, with templates unresolved, or None if the inventory does not set it."""
        return getattr(self._own, "_vars", self._own).get(name)

    def has(self, name: str) -> bool:
        """Return whether the inventory sets a variable."""
        return name in self._own

    def report(self, name: str, value: Any, bad: values.BadValueError) -> None:
        """Add a problem for a variable or one of its keys (`kafka_properties[listeners]`); for a list, one for each invalid element."""
        self.refused.add(name.split("[", maxsplit=1)[0])
        for part, refused in bad.parts(value):
            named = isinstance(part, (str, list)) and SECRET_NAME.search(str(part))
            secret = refused.secret or named or (name in SECRET_HOLDERS and part not in (None, "null"))
            fix = refused.fix.replace(values.VARIABLE, name)
            self._findings.problem((self.host, name), HIDDEN if secret else part, refused.why, fix)

    def _refuse(self, name: str, value: Any, bad: values.BadValueError) -> None:
        """Report an invalid value. An empty value is shown too, so that the variable does not look unset."""
        if value is None and "[" not in name:
            bad = no_value()
        self.report(name, values.show_value(value), bad)

    def disagree(self, name: str, controllers: str, brokers: str) -> None:
        """Add a problem for a combined node whose two roles have different values."""
        displayed = HIDDEN if self._findings.is_hidden(self.host, name) else brokers
        why = f"this is a combined node, but the value for brokers is {displayed}"
        self.report(
            name, controllers, values.BadValueError(why, "Use the same value for both roles, or set it for the host")
        )

    def levels(self, name: str) -> dict[str, str]:
        """Return a variable's log levels by logger."""
        checked: dict[str, str] = {}
        for key, value in self.get(name).items():
            try:
                logger = values.parse_logger(key)
                if logger in checked:
                    raise values.BadValueError(f"{logger} is listed twice", "Remove one of them")
                checked[logger] = values.parse_level(value, logger)
            except values.BadValueError as bad:
                self.report(f"{name}[{key}]", value, bad)
        return checked

    def properties(self, name: str, version: str) -> dict[str, str]:
        """Return a variable's Kafka properties in Kafka's own spelling, without invalid ones."""
        checked: dict[str, str] = {}
        declared = {}
        for variable in PROPERTY_VARIABLES:
            declared.update(self.get(variable))
        beyond = rules.allowed_beyond(self.get("kafka_extra_properties_allowed"), declared, self._name_listeners())
        beyond = replace(beyond, is_found=self.get("kafka_security") == FOUND)
        for key, value in self.get(name).items():
            try:
                checked[key] = rules.accept_property(values.property_key(key), value, version, beyond)
            except values.BadValueError as bad:
                where = f"{name}[{key}]"
                # Plug-ins have secrets with names such as azure.account.key.
                bad.secret = bad.secret or key.endswith(".key") or self._findings.is_hidden(self.host, where)
                if isinstance(bad, BadElementsError) and bad.elements != [value] and not bad.secret:
                    bad.why = f"{', '.join(bad.elements)}: {bad.why}"
                self._refuse(where, value, bad)
        return checked

    def _name_listeners(self) -> tuple[str, ...]:
        """Return the listeners for which the host may have properties."""
        if self.get("kafka_security") == FOUND:
            names = []
            for variable in PROPERTY_VARIABLES:
                for key in NAMING:
                    text = str(self.get(variable).get(key, ""))
                    names += [item.partition(":")[0].upper() for item in split_list(text)]
            return tuple(dict.fromkeys(names)) or ("PLAINTEXT",)
        if self.get("kafka_security") != "plaintext":
            return (*rules.TLS_LISTENERS, *self.get("kafka_listeners"))
        return tuple(self.get("kafka_listener_names").get(name, name) for name in rules.LISTENERS)

    def check_types(self, readable: Readable, needed: Callable[[str], bool], findings: Findings) -> None:
        """Check all variables of the host, including those that the model does not need; `needed` tells which are used on it.

        Problems go into `findings`. An unreadable value is a problem only where it is used: Grafana's password may be known only to its
        own host.
        """
        self._findings = findings
        for name in sorted(name for name in self.names() if name in readable and name not in self._read):
            has_value, value = self._raw(name, needed(name))
            if has_value:
                self._check_type(name, value, readable[name][0])

    def _check_type(self, name: str, value: Any, parse: Callable[[Any], Any]) -> None:
        bad = self.shared.remember(("type", name), value, partial(_find_fault, name, parse))
        if bad:
            self._refuse(name, value, bad)

    def names(self) -> list[str]:
        """Return the names of all variables of the host."""
        return [str(name) for name in self._own]

    def used_in_templates(self) -> set[str]:
        """Return the words in the templates of the host's variables: a variable named there is in use."""
        raw = getattr(self._own, "_vars", self._own)
        words: set[str] = set()
        for name in raw:
            words.update(self.shared.find_words(raw.get(name)))
        return words

    def _raw(self, name: str, needed: bool = True) -> tuple[bool, Any]:
        """Return whether there is a readable value, and the value; report one that is needed but unreadable."""
        if name not in self._own:
            return False, None
        try:
            check_size(name, self.written(name))
            read = read_with_templates if name == ALERT_RULES else self.shared.read
            value, is_vaulted = read(name, self._own)
            if is_vaulted:
                self._findings.hide(self.host, name)
            check_size(name, value)
            self.shared.remember(("commas", name), value, partial(_check_commas, name))
            if needed:
                self._warn_cut_secrets(name, value)
                self._warn_line_breaks(name, value)
            return True, value
        except values.BadValueError as bad:
            if needed:
                self.report(name, None, bad)
        except Exception as error:  # whatever the templating raises, undefined variables and vaults included
            if needed:
                why, fix = explain_unreadable(error, name, getattr(self._own, "_vars", self._own))
                self._findings.problem((self.host, name), None, why, fix)
                self.refused.add(name)
        return False, None

    def _warn_cut_secrets(self, name: str, value: Any) -> None:
        raw = getattr(self._own, "_vars", {})
        for place in self.shared.remember(("comments", name), value, lambda _value: find_cut_secrets(name, raw)):
            why = "Ansible treats the part between {# and #} as a comment, and removes it from the secret"
            self._findings.warning("comment_in_secret", (self.host, place), None, why, USE_UNSAFE)

    def _warn_line_breaks(self, name: str, value: Any) -> None:
        """Only warn about the secrets inside a variable, because some programs trim them. Users' passwords have their own check."""
        if name in (*SECRET_HOLDERS, *PROPERTY_VARIABLES) and name != "kafka_users":
            for place in self.shared.remember(("line breaks", name), value, partial(find_line_breaks, name)):
                why = "ends with a line break, which may be taken as part of the secret"
                self._findings.warning("line_break_in_secret", (self.host, place), None, why, WITHOUT_LINE_BREAK)


def _find_fault(name: str, parse: Callable[[Any], Any], value: Any) -> Optional[values.BadValueError]:
    try:
        if value is None and name not in IN_MODEL:
            raise no_value()
        _check_ends(name, value)
        parse(value)
    except values.BadValueError as bad:
        return bad
    return None


def _check_commas(name: str, value: Any, place: str = "") -> None:
    """Reject a secret that YAML has split at a comma: in {password: a,b}, b is a key without a value, which messages would show."""
    if isinstance(value, list):
        for item in value:
            _check_commas(name, item, place)
    elif isinstance(value, dict):
        for (before, secret), (key, item) in zip(value.items(), list(value.items())[1:]):
            may_be_empty = key in USER_KEYS or (name not in PROPERTY_VARIABLES and SETTING.fullmatch(str(key)))
            if item is None and secret is not None and SECRET_NAME.search(str(before)) and not may_be_empty:
                why = (
                    f"{place}{before} is followed by a key without a value, so YAML may have split the text at a comma"
                )
                raise values.BadValueError(why, "Quote the value")
        for key, item in value.items():
            before, colon, _rest = str(key).partition(":")
            if item is None and colon and SECRET_NAME.search(before):
                raise values.BadValueError(
                    f"{place}{before} has no space after its colon", "Add a space, and quote the value"
                )
            _check_commas(name, item, f"{place}{key}: ")


def no_value() -> values.BadValueError:
    """Return the error for null, which is how YAML reads a key without a value."""
    return values.BadValueError("no value", "Set one, or omit the variable")


def _check_ends(name: str, value: Any) -> None:
    """Reject surrounding whitespace that a program would take as part of the value."""
    if (
        isinstance(value, str)
        and value.strip()
        and value != value.strip()
        and name not in IN_MODEL
        and name not in LINES
    ):
        if value.endswith("\n"):
            raise values.BadValueError("ends with a line break", WITHOUT_LINE_BREAK)
        why = "has leading or trailing whitespace"
        raise values.BadValueError(why, "Remove it. If the value is encrypted, encrypt it again without the whitespace")
