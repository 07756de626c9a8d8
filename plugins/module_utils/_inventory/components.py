# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The collection's components, and the hosts that run them.

A component is a role, a row here and, if its program is downloaded, an entry with the role's name in packaging/catalogue.yml.
Its place in a run, the checks of its variables, its preflight, firewall openings, scrape targets, the doctor's questions and the
reference follow from these. The variables <role>_version, <role>_bind_address and <role>_arguments are recognised by their names.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, TypedDict

from .._model.external import ExternalCluster
from .._model.model import FOUND, Cluster
from .._model.service import Service

KAFKA, CONTROLLERS, BROKERS, MONITORING = "kafka", "kafka_controllers", "kafka_brokers", "monitoring"
# Hosts whose Kafka is only monitored. The group is not a child of kafka, so that no play that changes a node includes them.
EXTERNAL = "kafka_external"
# The workers of Kafka Connect are clients, so their group is not a child of kafka either.
CONNECT = "kafka_connect"
# The variables of that group that lack its prefix.
CONNECT_ENTRIES = ("kafka_connectors", "kafka_mirrors")
JMX_PROXY = "monitoring_tls_jmx"
WITH_TLS = ("tls+scram", "tls")
# Not a variable, but the property that has the ports of a found cluster.
FOUND_LISTENERS = "listeners"
Settings = Callable[[str, str], Any]
"""The value of a variable on a host."""


@dataclass(frozen=True)
class Component:
    """What a role runs, and on which hosts."""

    name: str
    """The role, and the prefix of its variables."""
    groups: tuple[str, ...]
    """Inventory groups; it runs on all hosts of each."""
    ports: tuple[str, ...] = ()
    """Variables with the ports that it opens. Prometheus scrapes the first."""
    job: str = ""
    """Prometheus' job; empty where there is nothing to scrape."""
    directories: tuple[str, ...] = ()
    """Variables with its data directories. Kafka's have separate checks."""
    switch: str = ""
    """The variable that enables it, usually <role>_install. Without one, it is always installed."""
    scrape_existing: bool = False
    """Whether Prometheus also scrapes an existing instance that the collection did not install."""
    tls: bool = False
    """Whether it serves TLS with monitoring_tls."""
    proxy: str = ""
    """The variable that puts a proxy in front of it, which Prometheus then scrapes instead."""
    peer_port: str = ""
    """The variable with the port for other instances of it. That port is open, for TCP and UDP, only if there are several."""
    unit: str = ""
    """Its systemd unit, if not named after the role."""
    user: str = ""
    """Its user, if not named after the unit."""
    named_ports: str = ""
    """A variable with more ports, by name."""
    security: tuple[str, ...] = ()
    """The values of kafka_security that it applies to, if not all."""
    each_cluster: bool = False
    """Whether each Kafka cluster has its own instance, all on the first host of the group."""
    tags: tuple[str, ...] = ()
    """The tags with which a run sets the role up on these groups, in the order of the rows. Only a role's first row has them."""
    in_opt: bool = True
    """Whether its service runs a program in /opt, and not Java or a program from a system package."""
    pages: bool = False
    """Whether people open its first port in a browser."""
    fixed_options: Mapping[str, str] = field(default_factory=dict)
    """Options that its unit sets and <role>_arguments must not repeat, each with the variable to set instead, if there is one."""

    @property
    def serves(self) -> bool:
        """Whether it runs a service, and does not only write files."""
        return bool(self.ports or self.switch or self.named_ports)

    @property
    def all_ports(self) -> tuple[str, ...]:
        """The variables of all its ports, including the port for its peers."""
        return (*self.ports, *filter(None, [self.peer_port]))


COMPONENTS = (
    Component("host", (KAFKA,), tags=("host",)),
    # The certificate of the monitoring programs.
    Component("monitoring", (KAFKA, EXTERNAL, MONITORING, CONNECT), tags=("exporters",)),
    Component(
        "node_exporter",
        (KAFKA, EXTERNAL, MONITORING, CONNECT),
        ports=("node_exporter_port",),
        job="node",
        switch="node_exporter_install",
        scrape_existing=True,
        tags=("exporters",),
        tls=True,
        fixed_options={"collector.textfile.directory": "node_exporter_textfile_dir"},
    ),
    Component(
        "jmx_exporter",
        (KAFKA, EXTERNAL),
        ports=("jmx_exporter_port",),
        job="kafka",
        unit="kafka",
        proxy=JMX_PROXY,
        tags=("exporters", "kafka"),
        in_opt=False,
    ),
    Component(
        "monitoring",
        (KAFKA, EXTERNAL),
        ports=("monitoring_tls_jmx_port",),
        job="kafka",
        switch=JMX_PROXY,
        tls=True,
        unit="kafka_jmx_proxy",
        user="stunnel4",
        in_opt=False,
    ),
    # Debian's package creates the user; the collection provides the unit.
    Component(
        "mtail",
        (KAFKA, EXTERNAL),
        ports=("mtail_port",),
        job="mtail",
        switch="mtail_enabled",
        unit="kafka_mtail",
        user="mtail",
        tags=("exporters",),
        in_opt=False,
        fixed_options={
            "address": "mtail_bind_address",
            "poll_interval": "mtail_poll_interval",
            "port": "mtail_port",
            "progs": "",
        },
    ),
    Component("kafka_tls", (KAFKA,), tags=("kafka",)),
    Component("kafka", (KAFKA,), tags=("kafka", "restart")),
    Component("kafka", (CONTROLLERS,), ports=("kafka_controller_port",), security=("plaintext",), in_opt=False),
    Component("kafka", (BROKERS,), ports=("kafka_port",), security=("plaintext",), in_opt=False),
    Component("kafka", (CONTROLLERS,), ports=("kafka_controller_tls_port",), security=WITH_TLS, in_opt=False),
    Component(
        "kafka",
        (BROKERS,),
        ports=("kafka_tls_port", "kafka_internal_port"),
        named_ports="kafka_listeners",
        security=WITH_TLS,
        in_opt=False,
    ),
    Component("kafka", (KAFKA,), named_ports=FOUND_LISTENERS, security=(FOUND,), in_opt=False),
    Component("log_shipper", (KAFKA,), switch="log_shipper_enabled", tags=("log_shipper",)),
    Component(
        "prometheus",
        (MONITORING,),
        ports=("prometheus_port",),
        job="prometheus",
        directories=("prometheus_data_dir",),
        switch="prometheus_install",
        tags=("monitoring",),
        tls=True,
        pages=True,
        fixed_options={
            "config.file": "",
            "storage.tsdb.path": "prometheus_data_dir",
            "storage.tsdb.retention.size": "prometheus_retention_size",
            "storage.tsdb.retention.time": "prometheus_retention_time",
        },
    ),
    Component(
        "alertmanager",
        (MONITORING,),
        ports=("alertmanager_port",),
        job="alertmanager",
        directories=("alertmanager_data_dir",),
        switch="alertmanager_install",
        tags=("monitoring",),
        peer_port="alertmanager_cluster_port",
        tls=True,
        pages=True,
        fixed_options={
            "cluster.advertise-address": "",
            "cluster.listen-address": "alertmanager_cluster_port",
            "config.file": "",
            "data.retention": "alertmanager_retention",
            "storage.path": "alertmanager_data_dir",
            "web.external-url": "alertmanager_external_url",
        },
    ),
    Component(
        "grafana",
        (MONITORING,),
        ports=("grafana_port",),
        directories=("grafana_data_dir",),
        switch="grafana_install",
        tags=("monitoring",),
        pages=True,
    ),
    Component(
        "kafka_exporter",
        (MONITORING,),
        ports=("kafka_exporter_port",),
        job="kafka_exporter",
        each_cluster=True,
        tags=("exporters",),
        fixed_options={
            "config": "",
            "group.exclude": "kafka_exporter_group_exclude",
            "group.filter": "kafka_exporter_group_filter",
            "kafka.version": "",
            "no-offset.show-all": "kafka_exporter_show_all",
            "offset.show-all": "kafka_exporter_show_all",
            "topic.exclude": "kafka_exporter_topic_exclude",
            "topic.filter": "kafka_exporter_topic_filter",
            "web.listen-address": "kafka_exporter_port",
        },
    ),
    # It opens no port, and connects to the brokers' port for clients.
    Component("kafka_canary", (MONITORING,), tags=("exporters",)),
    Component(
        "kafka_connect",
        (CONNECT,),
        ports=("kafka_connect_jmx_port", "kafka_connect_port"),
        job="kafka_connect",
        tags=("connect",),
        in_opt=False,
    ),
    Component("kafka_firewall", (KAFKA, EXTERNAL, MONITORING, CONNECT), tags=("firewall",)),
)


def select_workers(groups: Mapping[str, list[str]], hostvars: Mapping[str, Any]) -> list[str]:
    """Return the workers. cp-ansible has a group of the same name, so a host also needs a variable that only this collection has."""
    workers = []
    for host in groups.get(CONNECT) or []:
        variables = hostvars.get(host) or {}
        if any(name in variables for name in ("kafka_connect_password", *CONNECT_ENTRIES)):
            workers.append(str(host))
    return workers


def find_roles(group: str) -> dict[str, tuple[str, ...]]:
    """Return the roles that set up the hosts of a group, with their tags. On a monitoring host, the tag monitoring selects every role."""
    everywhere = (MONITORING,) if group == MONITORING else ()
    return {item.name: (*item.tags, *everywhere) for item in COMPONENTS if item.tags and group in item.groups}


def find_services(
    groups: Mapping[str, list[str]],
    clusters: Mapping[str, Cluster | ExternalCluster],
    addresses: Mapping[str, str],
    settings: Settings,
) -> dict[str, list[Service]]:
    """Return the services by host; a host without any has an empty list."""
    services: dict[str, list[Service]] = {host: [] for host in addresses}
    for component in (item for item in COMPONENTS if item.serves):
        hosts = [
            host
            for host in addresses
            if any(host in groups.get(group, ()) for group in component.groups)
            and (not component.security or settings(host, "kafka_security") in component.security)
        ]
        if component.each_cluster:
            for host in sorted(hosts)[:1]:
                services[host] += _cluster_services(component, addresses[host], clusters)
            continue
        installed = {host: not component.switch or bool(settings(host, component.switch)) for host in hosts}
        peers = sum(installed.values()) > 1
        for host in hosts:
            ports = component.all_ports
            services[host].append(
                Service(
                    component.name,
                    next(group for group in component.groups if host in groups.get(group, ())),
                    addresses[host],
                    component.unit or component.name,
                    component.user or component.unit or component.name,
                    installed[host],
                    {name: settings(host, name) for name in ports} | _named_ports(component, host, settings),
                    {name: settings(host, name) for name in component.directories},
                    component.job,
                    _is_scraped(component, host, installed[host], settings),
                    "",
                    [] if peers else list(ports[len(component.ports) :]),
                    component.tls and installed[host] and bool(settings(host, "monitoring_tls")),
                    **_copy_traits(component),
                )
            )
    return services


class _Traits(TypedDict):
    """The fields of Service that depend only on the component."""

    in_opt: bool
    pages: bool
    exporter: bool
    on_monitoring: bool


def _copy_traits(component: Component) -> _Traits:
    """Return what the preflight, the firewall and the doctor need from a row; their layers cannot import this table."""
    return {
        "in_opt": component.in_opt,
        "pages": component.pages,
        "exporter": bool(component.job) and "exporters" in component.tags,
        "on_monitoring": MONITORING in component.groups,
    }


def _is_scraped(component: Component, host: str, installed: bool, settings: Settings) -> bool:
    if component.proxy and settings(host, component.proxy):
        return False
    return bool(component.job) and (installed or component.scrape_existing)


def _named_ports(component: Component, host: str, settings: Settings) -> dict[str, int]:
    variable = component.named_ports
    listeners = settings(host, variable) if variable else {}
    return {f"{variable}[{name.lower()}]": item["port"] for name, item in listeners.items()}


def _cluster_services(
    component: Component, address: str, clusters: Mapping[str, Cluster | ExternalCluster]
) -> Iterator[Service]:
    """Yield an instance for each cluster; its port belongs to the cluster, and its unit is named after it."""
    [variable] = component.ports
    for cluster in clusters.values():
        unit, port = f"{component.name}-{cluster.name}", {variable: cluster.kafka_exporter_port}
        yield Service(
            component.name,
            MONITORING,
            address,
            unit,
            component.name,
            ports=port,
            job=component.job,
            scraped=True,
            cluster=cluster.name,
            **_copy_traits(component),
        )
