# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Parse host names (RFC 1123), IP addresses and web addresses, and compare them by meaning."""

from __future__ import annotations

import ipaddress
import re
from dataclasses import dataclass
from typing import Optional, Union
from urllib.parse import SplitResult, urlsplit

from .endpoint import Endpoint

# RFC 1123, section 2.1. Underscores are not part of it, but resolvers, Kafka and Prometheus accept them, and inventories use them.
LABEL = re.compile(r"[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?")
LONGEST_NAME = 253
# A last label like this makes inet_aton(3) read the whole as an IPv4 address; so no top-level domain looks like it.
NUMBER = re.compile(r"[0-9]+|0[xX][0-9A-Fa-f]*")
# RFC 3986, section 3.3, without characters that would need quoting in some file.
URL_PATH = re.compile(r"(?:/(?:[A-Za-z0-9._~!*+,;=:@-]|%[0-9A-Fa-f]{2})*)*")
SOURCE_LOGIN = (
    "username and password in a plug-in's entry, "
    "or kafka_artifacts_username and kafka_artifacts_password for the mirror in kafka_artifacts"
)

IPAddress = Union[ipaddress.IPv4Address, ipaddress.IPv6Address]


class AddressError(ValueError):
    """Why a text is not an address, and what to use instead. The text is never quoted; `secret` is true if it contains a secret."""

    def __init__(self, why: str, fix: str, secret: bool = False) -> None:
        """Keep both halves of the message."""
        super().__init__(f"{why}. {fix}")
        self.why, self.fix, self.secret = why, fix, secret


def ip_of(host: str) -> Optional[IPAddress]:
    """Return a host's IP address, or None for a name or anything else."""
    if re.search(r"(?:^|\.)0[0-9]", host):
        return None  # Python before 3.9.5 reads 010 as 10
    try:
        return ipaddress.ip_address(host)
    except ValueError:
        return None


def parse_host(text: str) -> str:
    """Return a host name verbatim, or an IP address in its canonical form; raise AddressError."""
    _refuse_more_than_a_host(text)
    if ":" in text:
        return str(_ipv6(text))
    labels = text.rstrip(".").split(".") if text.endswith(".") and not text.endswith("..") else text.split(".")
    if NUMBER.fullmatch(labels[-1]):
        return str(_ipv4(text))
    for label in labels:
        _check_label(label)
    if len(text.rstrip(".")) > LONGEST_NAME:
        raise AddressError(f"a name of more than {LONGEST_NAME} characters", "Use a shorter name")
    return text


def parse_reachable(text: str) -> str:
    """Return a host as parse_host does, if it can mean the same host everywhere; loopback addresses are checked elsewhere."""
    host = parse_host(text)
    address = ip_of(host)
    why, fix = _unreachable(address) if address is not None else ("", "")
    if why:
        raise AddressError(why, fix or "Use the address that other hosts connect to")
    return host


def normalize_host(host: str) -> str:
    """Return a host in its canonical form: names ignore case, and an IPv6 address has many forms."""
    address = ip_of(host)
    return str(address) if address is not None else host.lower().rstrip(".")


def is_loopback(host: str) -> bool:
    """Return whether an address means the host itself, whichever host that is (RFC 6761, section 6.3, and Debian's names)."""
    address = ip_of(host)
    if address is not None:
        mapped = getattr(address, "ipv4_mapped", None)
        return (mapped or address).is_loopback
    name = normalize_host(host)
    known = ("localhost", "localhost.localdomain", "localhost6", "ip6-localhost", "ip6-loopback")
    return name in known or name.endswith(".localhost")


@dataclass(frozen=True)
class WebAddress:
    """A parsed web address; without a port, the default of its scheme applies."""

    scheme: str
    host: str
    port: Optional[int]
    path: str

    def __str__(self) -> str:
        """Return it in its canonical form, without a trailing slash."""
        place = str(Endpoint(self.host, self.port or 1))
        return f"{self.scheme}://{place if self.port else place[:-2]}{self.path}"


def parse_web_address(text: str) -> WebAddress:
    """Return the web address that a text names; raise AddressError."""
    found = _split(text)
    if "@" in found.netloc:
        raise AddressError("an address that contains a name or password", "Use an address without them", secret=True)
    if found.scheme not in ("http", "https") or not found.netloc:
        raise AddressError("not a web address", "Start it with http:// or https:// and a host")
    if found.query or found.fragment or text.endswith(("?", "#")):
        raise AddressError("a web address with a query or fragment", "Remove everything from the ? or # on")
    if not URL_PATH.fullmatch(found.path):
        raise AddressError("a web address with special characters", "Use letters, digits and . _ ~ - / in its path")
    host, port = _place(found.netloc)
    return WebAddress(found.scheme, normalize_host(parse_bracketed(host)), port, found.path.rstrip("/"))


def parse_link(text: str) -> str:
    """Return a link verbatim; check only scheme, host and port: the rest may be a Grafana template."""
    scheme, there, rest = text.partition("://")
    place = re.split(r"[/?#]", rest, maxsplit=1)[0]
    if there and "${" not in place:
        parse_web_address(f"{scheme}://{place}")
    elif not there and not text.startswith("/"):
        raise AddressError("not a link", "Start it with http://, https:// or /")
    return text


def parse_mirror(text: str) -> str:
    """Return the address of a directory of files: http://, https://, or file:/// with a path on each host."""
    if not text.startswith("file:"):
        try:
            return str(parse_web_address(text))
        except AddressError as bad:
            if "@" not in text:
                raise
            # A slash or another special character in the password leads to any other error first.
            fix = f"Use an address without them, and set {SOURCE_LOGIN}"
            raise AddressError("an address that contains a name or password", fix, secret=True) from bad
    if not text.startswith("file:///"):
        raise AddressError("not a directory on the hosts", "Use file:// and an absolute path: file:///srv/artifacts")
    # A directory may have any name; file:///my%20files is one with a space.
    found = _split(re.sub("%[0-9A-Fa-f]{2}", "", text))
    if found.netloc or not found.path.startswith("/") or found.query or found.fragment:
        raise AddressError("not a directory on the hosts", "Use file:// and an absolute path: file:///srv/artifacts")
    return text


def parse_bracketed(text: str) -> str:
    """Return the host of a web address, in which an IPv6 address is in brackets."""
    if text.startswith("[") and text.endswith("]"):
        return str(_ipv6(text[1:-1]))
    host = parse_host(text)
    if host in ("0.0.0.0", ""):  # noqa: S104 (refused, not bound)
        raise AddressError("an address that no other host can reach", "Use the address that other hosts connect to")
    return host


def parse_bound(text: str) -> str:
    """Return what a program binds to: an IP address or name of its host, or an empty string for all addresses."""
    if text:
        _refuse_port(text, "Use the address alone; the port has its own variable")
    return parse_host(text) if text else ""


def parse_bound_ip(text: str) -> str:
    """Return the bind address of a program that accepts only IP addresses."""
    host = parse_bound(text)
    if host and ip_of(host) is None:
        raise AddressError("a name, but this program binds to IP addresses only", "Use an IP address of the host")
    return host


def _split(text: str) -> SplitResult:
    if any(
        not character.isascii() or not character.isprintable() or character in " \"'\\<>^`{|}$" for character in text
    ):
        raise AddressError("a web address with special characters", "Use letters, digits and . _ ~ - / : [ ]")
    try:
        return urlsplit(text)
    except ValueError as bad:
        raise AddressError("not a web address", "Write an IPv6 address in brackets: http://[fd00::1]:9093") from bad


def _place(netloc: str) -> tuple[str, Optional[int]]:
    """Return host and port of the part between :// and the path."""
    host, colon, port = netloc.rpartition(":")
    if not colon or port.endswith("]"):
        return netloc, None
    if ":" in host and not host.startswith("["):
        raise AddressError("an IPv6 address without brackets", "Write it in brackets: http://[fd00::1]:9093")
    if not port.isdecimal() or not 0 < int(port) < 65536:
        raise AddressError("a web address with an invalid port", "Use a port from 1 to 65535")
    return host, int(port)


def _refuse_more_than_a_host(text: str) -> None:
    """Raise AddressError for anything around a host; the message says what to remove."""
    if not text:
        raise AddressError("empty", "Use a name or address, or omit the variable")
    if any(not character.isprintable() and not character.isspace() for character in text):
        raise AddressError("an address with an invisible character", "Type it instead of copying it")
    if "://" in text:
        raise AddressError("an address with a scheme", "Use the name or address alone, without the part before ://")
    if any(character.isspace() or character in ",;" for character in text):
        raise AddressError("not a single address", "Use one name or address, without spaces or commas")
    if "@" in text:
        raise AddressError(
            "an address with a user in it", "Use the name or address alone; set the user in ansible_user"
        )
    if "/" in text:
        raise AddressError("an address with a path or a prefix length", "Use the name or address alone")
    if "%" in text:
        why = "an address with a zone, which differs between hosts"
        raise AddressError(why, "Use an address that means the same on every host")
    _refuse_port(text)


def _refuse_port(text: str, fix: str = "") -> None:
    """Raise AddressError for a port, except in `fd00::1:9092`, which is also a valid IPv6 address."""
    host, colon, port = text.partition(":")
    if text.startswith("["):
        host, bracket, rest = text[1:].partition("]")
        if bracket and not rest and ip_of(host) is not None:
            raise AddressError("an IPv6 address in brackets", "Remove the brackets")
        colon = ":" if rest.startswith(":") else ""
    elif ":" in port:
        return
    if colon:
        own = "ports have their own variables (kafka_port, kafka_controller_port, ansible_port)"
        raise AddressError("an address with a port in it", fix or f"Use the name or address alone; {own}")


def _ipv4(text: str) -> ipaddress.IPv4Address:
    address = ip_of(text)
    if isinstance(address, ipaddress.IPv4Address):
        return address
    if re.fullmatch(r"[0-9]+(\.[0-9]+){3}", text) and re.search(r"(?:^|\.)0[0-9]", text):
        why = "an address with leading zeros, which some programs read as octal numbers"
        raise AddressError(why, "Remove them, as in 10.0.0.1")
    why = "not an IP address, and a name cannot end with a number"
    raise AddressError(why, "Use four numbers from 0 to 255, or a name whose last part has a letter")


def _ipv6(text: str) -> ipaddress.IPv6Address:
    try:
        return ipaddress.IPv6Address(text)
    except ValueError as bad:
        raise AddressError("not an IPv6 address", "Use an address such as fd00::11") from bad


def _check_label(label: str) -> None:
    fix = "Use letters, digits and hyphens, with dots between the parts of a name"
    if not label:
        raise AddressError("a name with an empty part", fix)
    if len(label) > 63:
        raise AddressError("a name with a part of more than 63 characters", "Use a shorter name")
    if not label.isascii():
        raise AddressError("a name with non-ASCII characters", "Use its DNS form, which starts with xn--")
    if not LABEL.fullmatch(label):
        why = (
            "a name with a part that starts or ends with a hyphen"
            if "-" in (label[0], label[-1])
            else "not a host name"
        )
        raise AddressError(why, fix)


def _unreachable(address: IPAddress) -> tuple[str, str]:
    """Return why an address cannot mean the same host everywhere, and what to use instead, if known."""
    if isinstance(address, ipaddress.IPv6Address):
        if address.ipv4_mapped is not None:
            return "an IPv4 address in IPv6 form", "Write it as an IPv4 address, such as 10.0.0.1"
        if address.is_link_local:
            return "a link-local address, which means a different host on each network", ""
        if int(address) >> 32 == 0 and int(address) > 1:
            return "an IPv4 address in an obsolete form", "Write it as an IPv4 address, such as 10.0.0.1"
    elif address in ipaddress.IPv4Network("240.0.0.0/4"):
        return "a reserved or broadcast address, which no host has", ""
    if address.is_unspecified or (address.version == 4 and address in ipaddress.IPv4Network("0.0.0.0/8")):
        return "an address that no other host can reach", ""
    return ("a multicast address, which no host has", "") if address.is_multicast else ("", "")
