# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse the value of an inventory variable, or explain why it is invalid."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable
from typing import Any

from . import addresses, subjects, units
from .versions import SUPPORTED, is_known

LEVELS = ("FATAL", "ERROR", "WARN", "INFO", "DEBUG", "TRACE")
LOGGER = re.compile(r"[A-Za-z_][A-Za-z0-9_$-]*(\.[A-Za-z0-9_$-]+)*")
# How a logger's line begins in log4j.properties and log4j2.properties (reload4j: log4j.rootLogger, log4j.rootCategory).
_ROOT_IN_FILES = re.compile(r"(log4j2?\.)?root(logger|category)(\.level)?")
_PREFIXES_IN_FILES = ("log4j.logger.", "log4j.category.", "log4j2.logger.", "logger.", "log4j.additivity.", "log4j.")
CLUSTER_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9._-]{0,62}")
RACK = re.compile(r"[A-Za-z0-9._:/-]{1,128}")
PROPERTY_KEY = re.compile(r"[A-Za-z0-9._-]+")
# A pattern that begins with a wildcard would let every typo through.
PROPERTY_PATTERN = re.compile(r"[A-Za-z0-9_-][A-Za-z0-9._*-]*")
SYSTEM_DIRECTORIES = re.compile(r"/(bin|boot|etc|home|lib|opt|root|sbin|srv|usr|var)?")
EMPTIED_DIRECTORIES = re.compile(r"/(dev|proc|run|sys|tmp|var/run)(/|$)")
# Units with ProtectHome= and PrivateTmp= see these as empty (systemd.exec(5)), and old files in /var/tmp are deleted.
HIDDEN_DIRECTORIES = re.compile(r"/(home|root|var/tmp)(/|$)")
LARGEST_INT = 2**31 - 1
SMALLEST_HEAP = 128 << 20
SMALLEST_LOG_FILE = 10 << 10


class BadValueError(ValueError):
    """Why a value is invalid, and what to use instead; `secret`: the value must not be shown."""

    def __init__(self, why: str, fix: str, secret: bool = False) -> None:
        """Store the reason and the advice separately."""
        super().__init__(f"{why}. {fix}")
        self.secret = secret
        self.why = why
        self.fix = fix

    def parts(self, value: Any) -> list[tuple[Any, BadValueError]]:
        """Return the invalid value, or its invalid elements, each with its reason."""
        return [(value, self)]


class BadElementsError(BadValueError):
    """Invalid elements of a list."""

    def __init__(self, elements: list[tuple[Any, BadValueError]]) -> None:
        """Keep each element with its reason."""
        super().__init__(elements[0][1].why, elements[0][1].fix)
        self._elements = elements

    def parts(self, value: Any) -> list[tuple[Any, BadValueError]]:
        """Return the invalid elements with their reasons."""
        parts = []
        for element, bad in self._elements:
            parts += bad.parts(element)
        return parts


_KAFKA_LISTENER = re.compile("[A-Za-z][A-Za-z0-9_-]*")
_VOTER = re.compile(r"[0-9]+@[^@,\s]+:[0-9]+")
_CATALOGUE_FIX = (
    "Use the format of packaging/catalogue.yml: {kafka: {versions: {'4.3.2': {digests: {any: 'sha512:...'}}}}}"
)
# Stands for the variable's name in a message, because a parser does not know that name.
VARIABLE = "<variable>"


def text_instead(kind: str, example: str, secret: bool = False) -> BadValueError:
    """Return the error for a string where a list or mapping is expected, even if it looks like one."""
    return BadValueError(
        f"a string, not a {kind}",
        f"Write it as a {kind} in YAML, or on the command line as JSON: -e '{{\"{VARIABLE}\": {example}}}'",
        secret,
    )


def show_value(value: Any) -> Any:
    """Return a value for display; make an empty one visible, so that it does not look unset."""
    if value is None:
        return "null"
    return "''" if isinstance(value, str) and not value.strip() else value


def parse_elements(value: Any, parse: Callable[[Any], Any], what: str, example: str, secret: bool = False) -> list[Any]:
    """Return a list of parsed elements; report every invalid one. `secret`: do not show a value that is not a list."""
    if isinstance(value, str):
        raise text_instead("list", example, secret)
    if not isinstance(value, list):
        raise BadValueError(f"not a list of {what}", f"Use a list such as {example}", secret)
    good, bad = [], []
    for item in value:
        try:
            good.append(parse(item))
        except BadValueError as refused:
            bad.append((show_value(item), refused))
    if bad:
        raise BadElementsError(bad)
    return good


def parse_integer(value: Any, low: int = 0, high: int = LARGEST_INT) -> int:
    """Return a whole number; accept digits in a string, because INI inventories and -e produce strings."""
    if isinstance(value, str) and re.fullmatch(r"-?[0-9]+", value.strip()):
        value = int(value)
    if isinstance(value, bool) or not isinstance(value, int):
        raise BadValueError("not a whole number", f"Use a number from {low} to {high}")
    if not low <= value <= high:
        why = "negative" if value < 0 <= low else "out of range"
        raise BadValueError(why, f"Use a number from {low} to {high}")
    return value


def parse_port(value: Any) -> int:
    """Return a TCP port."""
    return parse_integer(value, 1, 65535)


def parse_url(value: Any) -> str:
    """Return a web address without a trailing slash, or empty; reject one with a password, which would be visible everywhere."""
    return _parsed(lambda name: str(addresses.parse_web_address(name)) if name else "", parse_text(value))


def parse_urls(value: Any) -> list[str]:
    """Return web addresses without duplicates."""
    if isinstance(value, str):
        raise text_instead("list", '["http://monitor-1:9093"]')
    if not isinstance(value, list) or not all(isinstance(url, str) for url in value):
        raise BadValueError("not a list of web addresses", "Use a list of addresses such as http://monitor-1:9093")
    return list(dict.fromkeys(_web_address(index, url) for index, url in enumerate(value, 1)))


def _web_address(index: int, value: str) -> str:
    """Parse one element of a list; the reason says which one is meant."""
    try:
        return _parsed(lambda name: str(addresses.parse_web_address(name)), value.strip())
    except BadValueError as bad:
        raise bad if bad.secret else BadValueError(f"element {index} is {bad.why}", bad.fix) from bad


def _parsed(parse: Callable[[str], str], value: str) -> str:
    try:
        return parse(value)
    except addresses.AddressError as bad:
        raise BadValueError(bad.why, bad.fix, bad.secret) from bad


def parse_text(value: Any) -> str:
    """Return a string; accept numbers, but not booleans."""
    if isinstance(value, bool) or not isinstance(value, (str, int, float)):
        raise BadValueError("not a string", "Use a string, and quote it if YAML would read it as something else")
    return str(value).strip()


def cluster_name(value: Any) -> str:
    """Return a name that is safe as unit name, file name and label."""
    _refuse_decimal(value, "name")
    name = parse_text(value)
    if not CLUSTER_NAME.fullmatch(name):
        raise BadValueError(
            "not a cluster name",
            "Use up to 63 letters, digits, dots, underscores and hyphens, starting with a letter or digit",
        )
    return name


def _refuse_decimal(value: Any, what: str) -> None:
    if isinstance(value, float):
        why = "a decimal number, which YAML may have changed: 1.0 and 1.00 become the same value"
        raise BadValueError(why, f"Quote the {what}")


def parse_rack(value: Any) -> str | None:
    """Return a rack, or None for an empty one."""
    if value is None or value == "":
        return None
    _refuse_decimal(value, "rack")
    name = parse_text(value)
    if not RACK.fullmatch(name):
        raise BadValueError("not a rack name", "Use letters, digits and . _ - : / only")
    return name


def parse_address(value: Any) -> str:
    """Return a host name verbatim, or an IP address in its canonical form, as other hosts would use it."""
    return _parsed(addresses.parse_reachable, parse_text(value))


def parse_names(value: Any) -> list[str]:
    """Return names and addresses of a host, each as parse_address does."""
    return parse_elements(value, parse_address, "names or addresses", '["kafka.example.com"]')


def bind_address(value: Any) -> str:
    """Return a program's bind address: an IP address or name of its host, or an empty string for all addresses."""
    return _parsed(addresses.parse_bound, parse_text(value))


def bind_ip(value: Any) -> str:
    """Return the bind address of a program that accepts only IP addresses."""
    return _parsed(addresses.parse_bound_ip, parse_text(value))


def parse_web_link(value: Any) -> str:
    """Return a link, which may contain a Grafana template, or empty."""
    return _parsed(lambda name: addresses.parse_link(name) if name else "", parse_text(value))


def root_url(value: Any) -> str:
    """Return Grafana's root URL verbatim; it may refer to Grafana's settings: %(protocol)s://%(domain)s/grafana/."""
    found = parse_text(value)
    return found if "%(" in found else parse_web_link(found)


def parse_source(value: Any) -> str:
    """Return where artifacts come from: official, a mirror, or a directory on each host or on the control node."""
    found = parse_text(value)
    if found == "official" or found.startswith(("/", "~")):
        return found
    if ":" not in found:
        fix = "Use official, an https:// mirror, file:/// with a directory on each host, or a directory on the control node"
        raise BadValueError("not a source of artifacts", fix)
    return _parsed(addresses.parse_mirror, found)


def parse_proxy(value: Any) -> str:
    """Return the address of an HTTP proxy, which may have a name and a password, or empty."""
    try:
        found = parse_text(value)
        if found:
            addresses.parse_web_address(re.sub("(?<=://)[^/]*@", "", found, count=1))
    except (BadValueError, addresses.AddressError) as bad:
        fix = "Use http://proxy:3128 or http://name:password@proxy:3128, with special characters percent-encoded"
        raise BadValueError("not the address of a proxy", fix, secret=True) from bad
    return found


def artifacts_catalogue(value: Any) -> dict[str, Any]:
    """Return the user's additions to the catalogue, by component; their fields are checked when a version is requested."""
    found = parse_mapping(value)
    for name, component in found.items():
        versions = component.get("versions") if isinstance(component, dict) else component
        if not isinstance(component, dict) or not isinstance(versions, (dict, type(None))):
            raise BadValueError(f"{name} has no mapping of versions", _CATALOGUE_FIX)
        wrong = [
            str(version) for version, fields in (versions or {}).items() if not isinstance(fields, (dict, type(None)))
        ]
        if wrong:
            raise BadValueError(f"version {', '.join(wrong)} of {name} is not a mapping", _CATALOGUE_FIX)
    return found


def parse_version(value: Any) -> str:
    """Return a Kafka version of a supported minor version; its availability is checked elsewhere."""
    name = parse_text(value)
    if not is_known(name):
        raise BadValueError("not a version that this collection supports", f"Use one of {', '.join(SUPPORTED)}")
    return name


def one_of(*words: str) -> Callable[[Any], str]:
    """Return a parser that accepts these words only."""

    def parse(value: Any) -> str:
        if value not in words:
            raise BadValueError("not a valid value", f"Use {' or '.join(words)}")
        return str(value)

    return parse


def yes_or_no(value: Any) -> bool:
    """Return a boolean, including as an INI inventory or the command line spells it."""
    words = {"true": True, "yes": True, "on": True, "1": True, "false": False, "no": False, "off": False, "0": False}
    found = words.get(str(value).strip().lower())
    if found is None:
        raise BadValueError("neither true nor false", "Use true or false")
    return found


def parse_security(value: Any) -> str:
    """Return how a cluster is secured."""
    security = str(value).strip().lower()
    if security not in ("plaintext", "tls", "tls+scram", "found"):
        fix = "Use tls+scram (clients have passwords), tls (clients have certificates) or plaintext"
        raise BadValueError("not a security mode", fix)
    return security


def parse_principals(value: Any) -> list[str]:
    """Return the names of super users, as Kafka writes them, without `User:`."""
    found = parse_elements(value, parse_principal, "names", '["CN=broker-1,O=example"]')
    return list(dict.fromkeys(filter(None, found)))


def parse_principal(value: Any) -> str:
    """Return the name that Kafka gives to the owner of a certificate or to a user, without `User:`."""
    name = parse_text(value).strip().removeprefix("User:")
    if name in ("ANONYMOUS", "*"):
        raise BadValueError("would include everyone", "Name one user, or the subject of one certificate")
    if ";" in name:
        raise BadValueError("has a semicolon, which separates names in Kafka's super.users", "Use a list in YAML")
    try:
        return subjects.spell_name(name)
    except ValueError as bad:
        why = "not a certificate subject in the format that Kafka uses"
        raise BadValueError(why, f"Use the output of this command: {subjects.COMMAND}") from bad


def quorum_sizes(value: Any) -> list[int]:
    """Return the accepted numbers of controllers."""
    sizes = parse_elements(value or 0, _quorum_size, "numbers", "[3, 5]")
    return sorted(set(sizes))


def _quorum_size(value: Any) -> int:
    size = parse_integer(value, 1)
    if size % 2 == 0:
        why = "an even number of controllers tolerates no more failures than the odd number below it"
        raise BadValueError(why, "List odd numbers only")
    return size


def parse_heap(value: Any) -> str:
    """Return a heap size in the JVM's format."""
    match = re.fullmatch(r"([0-9]+)([mMgG])", str(value).strip())
    if isinstance(value, bool) or not match:
        raise BadValueError("not a heap size", "Use a number followed by m or g, such as 512m or 4g")
    if heap_bytes(match.group(0)) < SMALLEST_HEAP:
        raise BadValueError("too small for Kafka", "Use 256m or more")
    return match.group(0)


def heap_bytes(size: str) -> int:
    """Return a heap size in bytes."""
    return int(size[:-1]) * units.BINARY[size[-1].upper()]


def log_file_size(value: Any) -> int:
    """Return the size of a log file in bytes."""
    size = size_in_bytes(value, "100MiB")
    if not SMALLEST_LOG_FILE <= size <= LARGEST_INT:
        raise BadValueError("too small or too large for a log file", "Use 10KiB to 1GiB")
    return size


def size_in_bytes(value: Any, example: str) -> int:
    """Return a size in bytes: MB is 10^6, MiB 2^20."""
    try:
        return units.read_size(parse_text(value))
    except ValueError as bad:
        fix = f"Use a number and KB, MB, GB (powers of 1000) or KiB, MiB, GiB (powers of 1024), such as {example}"
        raise BadValueError("not a size", fix) from bad


def prometheus_size(value: Any) -> str:
    """Return a size in Prometheus' format, verbatim."""
    found = parse_text(value)
    try:
        units.read_prometheus_size(found)
    except ValueError as bad:
        raise BadValueError("not a Prometheus size", "Use a number and KB, MB, GB or TB, such as 10GB") from bad
    return found


def parse_share(value: Any) -> float:
    """Return a fraction above 0 and up to 1."""
    if isinstance(value, str) and re.fullmatch(r"[0-9]*\.?[0-9]+", value.strip()):
        value = float(value)
    if isinstance(value, bool) or not isinstance(value, (int, float)) or not 0 < value <= 1:
        raise BadValueError("not a fraction", "Use a number above 0 and up to 1, such as 0.5")
    return float(value)


def log_file_count(value: Any) -> int:
    """Return how many old log files are kept."""
    return parse_integer(value, 1, 1000)


def parse_folder(value: Any) -> str:
    """Return an absolute path on the control node, or an empty string."""
    path = parse_text(value).strip()
    if path and not path.startswith("/"):
        raise BadValueError("a relative path", "Use an absolute path; {{ inventory_dir }} is the inventory's folder")
    return path


def parse_directory(value: Any) -> str:
    """Return an absolute path in its simplest form."""
    path = value.strip() if isinstance(value, str) else ""
    if not path:
        raise BadValueError("not a directory", "Use an absolute path")
    if not path.startswith("/"):
        raise BadValueError("a relative path", "Use an absolute path")
    if not re.fullmatch(r"[A-Za-z0-9/._@+-]+", path):
        raise BadValueError(
            "a path with characters that Kafka or systemd would read as separators", "Use letters, digits and . _ - @ +"
        )
    if ".." in path.split("/"):
        raise BadValueError("a path with .. in it", "Use the path that it resolves to")
    path = posixpath.normpath("/" + path.lstrip("/"))
    fix = "Use a dedicated directory, such as /srv/data"
    if SYSTEM_DIRECTORIES.fullmatch(path):
        raise BadValueError("a system directory", fix)
    if EMPTIED_DIRECTORIES.match(path):
        raise BadValueError("a directory that is emptied at boot", fix)
    return path


def parse_service_directory(value: Any) -> str:
    """Return an absolute path that a service's unit can see. Preflight checks Kafka's own directories on the hosts."""
    path = parse_directory(value)
    if HIDDEN_DIRECTORIES.match(path):
        raise BadValueError(
            "a directory that systemd hides from services", "Use a dedicated directory, such as /srv/data"
        )
    return path


def parse_directories(value: Any) -> list[str]:
    """Return a list of directories."""
    return parse_elements(value or 0, parse_directory, "directories", '["/var/lib/kafka/data"]')


def parse_mapping(value: Any, secret: bool = False) -> dict[str, Any]:
    """Return a mapping with string keys. `secret`: do not show a value that is not a mapping."""
    if value is None:
        return {}
    if isinstance(value, str):
        raise text_instead("mapping", '{"key": "value"}', secret)
    if not isinstance(value, dict):
        raise BadValueError("not a mapping", "Use keys and values, or {} for none", secret)
    found = {str(key).strip(): item for key, item in value.items()}
    if len(found) < len(value):
        names = [str(key).strip() for key in value]
        twice = ", ".join(name for name in found if names.count(name) > 1)
        raise BadValueError(f"{twice} is listed twice, once with surrounding whitespace", "Remove one of them", secret)
    return found


def parse_listener_names(value: Any) -> dict[str, str]:
    """Return what the listeners CLIENT and CONTROLLER are called on the nodes of an adopted cluster."""
    found = {name.upper(): parse_text(item) for name, item in parse_mapping(value).items()}
    names = {"CLIENT": "CLIENT", "CONTROLLER": "CONTROLLER", **found}
    # There must be exactly two roles, with different names.
    if (len(names), len({*names.values()})) != (2, 2) or not all(map(_KAFKA_LISTENER.fullmatch, found.values())):
        fix = "Use the value that kraftops.kafka.adopt wrote, such as {client: PLAINTEXT, controller: CONTROLLER}"
        raise BadValueError("must name the two listeners without TLS", fix)
    taken = {*found.values()} & {"CLIENT_TLS", "CONTROLLER_TLS", "INTERNAL"}
    if taken:
        why = f"{', '.join(taken)} is the name of one of this collection's TLS listeners"
        raise BadValueError(why, "Rename the listener on the nodes before this collection manages them")
    return found


def parse_voters(value: Any) -> str:
    """Return the voters of a static quorum verbatim, or an empty string for a dynamic quorum."""
    found = parse_text(value)
    if found and not all(_VOTER.fullmatch(voter.strip()) for voter in found.split(",")):
        raise BadValueError(
            "not a list of voters", "Use the nodes' controller.quorum.voters, as kraftops.kafka.adopt writes it"
        )
    return found


def parse_logger(name: str) -> str:
    """Return a logger's name; reject the syntax of log4j files, and suggest Kafka's name for it."""
    if name.lower() == "root":
        return "root"
    if _ROOT_IN_FILES.fullmatch(name.lower()):
        raise BadValueError("a name from a log4j file, not a logger", "Use root")
    prefix = next((candidate for candidate in _PREFIXES_IN_FILES if name.lower().startswith(candidate)), "")
    if re.match(r"(log4j2?\.)?(appenders?|filters?|status|properties|property)\b", name, re.IGNORECASE):
        raise BadValueError("a line from a log4j file, not a logger", "Remove it: the collection writes the appenders")
    if prefix == "logger." and name.lower().endswith((".name", ".additivity")):
        raise BadValueError("a line from a log4j file, not a logger", "Use the logger's name and its level")
    if prefix:
        meant = name[len(prefix) :].removesuffix(".level")
        raise BadValueError("a name from a log4j file, not a logger", f"Use {meant or 'the name of the logger'}")
    if not LOGGER.fullmatch(name):
        raise BadValueError(
            "not a logger name", "Use the name of a package or class, such as kafka.server, or root for everything else"
        )
    return name


def parse_level(value: Any, logger: str = "") -> str:
    """Return a level in upper case. Kafka's admin API accepts only these six; a file could also have OFF and ALL."""
    word = value.strip().upper() if isinstance(value, str) else ""
    if word in LEVELS:
        return word
    if isinstance(value, dict):
        raise BadValueError("a mapping, not a level", "Use the logger's full name, such as kafka.server")
    why, fix = "not a log level", f"Use one of {' '.join(LEVELS)}"
    if isinstance(value, bool):
        why = "a boolean, not a log level: YAML reads on, off, yes and no as booleans"
    elif word.partition(",")[0].strip() in LEVELS:
        why, fix = (
            "a level followed by an appender, as in a log4j file",
            f"Use {word.partition(',')[0].strip()} alone",
        )
    elif word == "WARNING":
        fix = "Use WARN"
    elif word in ("OFF", "ALL"):
        why = f"{word} cannot be set on a running node"
        fix += "; " + ("FATAL is the quietest" if word == "OFF" else "TRACE includes everything")
    elif not word and value in (None, ""):
        why, fix = "no level", f"Omit the logger to inherit its level, or use one of {' '.join(LEVELS)}"
        if logger == "root":
            why, fix = "the root logger cannot be removed: all others inherit from it", f"Use one of {' '.join(LEVELS)}"
    raise BadValueError(why, fix)


def parse_seconds(value: Any) -> int:
    """Return a duration such as 30s, 30m, 2h, 1d or 1h30m in seconds."""
    try:
        total = units.read_seconds(value) if isinstance(value, str) else 0
    except ValueError:
        total = 0
    if not 1 <= total <= LARGEST_INT:
        raise BadValueError("not a duration", "Use a number followed by s, m, h or d, such as 90s, 30m or 2h")
    return total


def property_key(name: str) -> str:
    """Return a property's name."""
    if not PROPERTY_KEY.fullmatch(name):
        raise BadValueError("not a property name", "Use Kafka's own name, such as log.retention.ms")
    return name


def property_value(value: Any) -> str:
    """Return a property's value as a string: a list with commas, a boolean as Kafka writes it, any string verbatim."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list) and all(isinstance(item, (str, int, float)) for item in value):
        return ",".join(property_value(item).strip() for item in value)
    if value is None:
        raise BadValueError("no value", "Set a value, use '' for an empty string, or remove the key")
    if isinstance(value, dict):
        raise BadValueError("a mapping, not a value", "Use Kafka's full property name, such as log.retention.ms")
    if not isinstance(value, (str, int, float)):
        raise BadValueError("neither a string nor a number", "Use the value as it should appear in the properties file")
    return str(value)


def property_patterns(value: Any) -> list[str]:
    """Return patterns of property names; `*` stands for any characters."""
    if isinstance(value, str):
        raise text_instead("list", '["acme.reporter.*"]')
    if not isinstance(value, list) or not all(
        isinstance(item, str) and PROPERTY_PATTERN.fullmatch(item) for item in value
    ):
        raise BadValueError("not a list of property names", "Use a list such as [acme.reporter.*]")
    return [str(item) for item in value]
