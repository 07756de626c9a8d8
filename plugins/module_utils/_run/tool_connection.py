# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The part of a tool's script that chooses the address and the login together.

A Java client with the wrong login for a listener retries in silence, so the script completes the half that the caller has left out.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterable
from dataclasses import dataclass, field

from .._base.endpoint import AS_BROKER, Endpoint
from .._base.identity import ADMIN_FILE, NODE_FILE
from .._config.links import read_links
from .._config.listener import CLIENT, CLIENTS, Listener
from .._config.listeners import list_listeners
from .._model.model import Cluster, Model, Node


@dataclass(frozen=True)
class Routes:
    """What a script knows about the brokers' listeners."""

    servers: dict[str, list[str]] = field(default_factory=dict)
    """The brokers for each kind of login, such as `SASL_SSL/PLAIN`; none if it is the kind for the script's default address."""
    plaintext: set[Endpoint] = field(default_factory=set)
    for_applications: set[Endpoint] = field(default_factory=set)
    """Where the script's own login does not work."""
    closed: set[Endpoint] = field(default_factory=set)
    """The plaintext port of a secured cluster, which most examples use."""


def find_routes(model: Model, node: Node) -> Routes:
    """Return the routes for the scripts of one node."""
    cluster, routes = model.clusters[node.cluster], Routes()
    chosen: dict[str, str] = {}
    for broker in model.brokers_of(cluster.name):
        own, listeners = _name_own_login(cluster, broker), list_listeners(cluster, broker)
        hosts = {broker.name, broker.address, *(("localhost", "127.0.0.1", "::1") if broker.name == node.name else ())}
        routes.servers.setdefault(own, [])
        for listener in (item for item in listeners if item.audience == CLIENTS):
            logins = _name_logins(listener)
            for login in logins:
                if (login != own or cluster.secured) and chosen.setdefault(login, listener.name) == listener.name:
                    routes.servers.setdefault(login, []).append(str(listener.advertised))
            places = {listener.advertised, *(Endpoint(host, listener.bound.port) for host in hosts)}
            if listener.protocol == "PLAINTEXT":
                routes.plaintext.update(places)
            elif own not in logins or not (cluster.is_found or listener.certificate == NODE_FILE):
                routes.for_applications.update(places)
        if not cluster.is_found and all(listener.bound.port != broker.ports[CLIENT] for listener in listeners):
            routes.closed.update(Endpoint(host, broker.ports[CLIENT]) for host in hosts)
    return routes


def _name_own_login(cluster: Cluster, broker: Node) -> str:
    if not cluster.is_found:
        return "SSL" if cluster.secured else "PLAINTEXT"
    link = read_links(broker.found_properties, is_broker=True)[AS_BROKER]
    return f"{link.protocol}/{link.mechanism}".rstrip("/")


def _name_logins(listener: Listener) -> list[str]:
    return [f"{listener.protocol}/{mechanism}" for mechanism in listener.mechanisms] or [listener.protocol]


READ_ARGUMENTS = """\
say() {{ printf '{name}: %s\\n' "$*" >&2; }}
stop() {{ say "$@"; exit 1; }}
# Print a setting of the caller. A pipe is left unread, because Java could not read it again.
setting() {{
  {{ [ -f "$config" ] && cat <"$config"; printf '\\n%s\\n' "$settings"; }} \\
    | sed -n "s/[[:space:]]*\\$//; s/^[[:space:]]*$1[[:space:]=:]\\{{1,\\}}//p" | tail -n 1
}}
# Take the address and the login out of the arguments, in any of their spellings.
target=--bootstrap-server servers='' config='' settings='' expected='' help=''
for argument in "$@"; do
  shift
  [ -z "$expected" ] || argument=$expected=$argument expected=''
  case $argument in
    {all_options}) expected=$argument; continue ;;
    {empty_options}) stop "${{argument%=}} needs a value." ;;
    {server_options}) target=--bootstrap-server servers=${{argument#*=}}; continue ;;
    {controller_options}) target=--bootstrap-controller servers=${{argument#*=}}; continue ;;
    {config_options}) config=${{argument#*=}}; continue ;;
    -h|--help|--version) help=yes ;;
    security.protocol=*|sasl.mechanism=*|bootstrap.servers=*|--*-property=*) settings="$settings
${{argument#--*-property=}}" ;;
  esac
  set -- "$@" "$argument"
done
[ -z "$expected" ] || stop "$expected needs a value."
[ -z "$config" ] || [ -r "$config" ] || stop "cannot read $config."
"""
# For the one tool that Kafka lets take its address from its settings.
READ_SERVERS = "[ -n \"$servers\" ] || servers=$(setting bootstrap.servers | tr -d '\\\\')\n"
CHOOSE = """\
login=$(setting security.protocol | tr a-z A-Z)
case $login in SASL*) login=$login/$(setting sasl.mechanism) ;; esac
if [ -n "$help" ]; then
  :
elif [ -z "$config$login" ]; then
  config={client_file}
  case ${{servers%%,*}} in
{by_address}  esac
  [ -z "$config" ] || [ -r "$config" ] || stop {unreadable}
elif [ -z "$servers" ] && [ "$(setting ssl.keystore.location)" != {admin_file} ]; then
  [ -n "$login" ] || ! [ -f "$config" ] || login=PLAINTEXT
  case $login in
{by_login}  esac
fi
[ -n "$servers$help" ] || target={target} servers={servers}
"""


def format_choice(routes: Routes, connection: str, client_file: str, unreadable: str) -> str:
    """Return the lines that complete `$target`, `$servers` and `$config`. `client_file` is empty if the tools need no login."""
    target, _space, servers = connection.partition(" ")
    return CHOOSE.format(
        client_file=shlex.quote(client_file),
        by_address=_format_by_address(routes) if client_file else "",
        unreadable=shlex.quote(unreadable),
        admin_file=ADMIN_FILE,
        by_login=_format_by_login(routes, client_file),
        target=target,
        servers=shlex.quote(servers),
    )


def _format_by_address(routes: Routes) -> str:
    needs_login = "$servers needs the login of an application (--command-config)"
    omit = "To act as the administrator of this cluster, leave out the address."
    ports = sorted({endpoint.port for endpoint in routes.for_applications})
    cases = (
        (_match(routes.plaintext), "config=''"),
        (
            _match(routes.for_applications),
            f"say \"{needs_login}, so the administrator's listener is used instead.\"; servers=''",
        ),
        (_match(routes.closed), f'stop "this cluster has no listener at $servers. {omit}"'),
        # An unknown name may belong to another cluster, so the command must not be sent to this one.
        ("|".join(f"*:{port}" for port in ports), f'stop "{needs_login}. {omit}"'),
    )
    return "".join(f"    {pattern}) {command} ;;\n" for pattern, command in cases if pattern)


def _match(endpoints: Iterable[Endpoint]) -> str:
    return "|".join(sorted(shlex.quote(str(endpoint)) for endpoint in endpoints))


def _format_by_login(routes: Routes, client_file: str) -> str:
    cases = [
        f"{shlex.quote(login)}) servers={shlex.quote(','.join(servers))}" for login, servers in routes.servers.items()
    ]
    if len(cases) > 1:
        cases.append("'') stop \"$config is not a regular file, so its listener is unknown. Add --bootstrap-server.\"")
    if cases:
        example = f", start from a copy of {client_file}" if client_file else ""
        cases.append(
            f'?*) stop "your settings ask for $login, but this cluster accepts only {", ".join(routes.servers)}. '
            f'Correct security.protocol and sasl.mechanism{example}, or add --bootstrap-server."'
        )
    return "".join(f"    {case} ;;\n" for case in cases)
