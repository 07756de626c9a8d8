"""Secured clusters as companies run them without this collection: their own user, unit, listeners, stores and logins."""

from __future__ import annotations

import os
from collections import namedtuple
from concurrent.futures import ThreadPoolExecutor

import testinfra

from ansible_collections.kraftops.kafka.plugins.module_utils._base.mechanisms import LOGIN_MODULES
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import TOOLS
from tests.lab.applications import Place, describe_java
from tests.lab.change import SECRET
from tests.lab.clients import AUTHORITY, Client, log_in, write
from tests.lab.live import Live, wait_for
from tests.lab.lived_in import AGENT
from tests.lab.stores import Identity

HOME, UNIT, MONITOR = "/home/bus", "message-bus.service", "monitor-1"
CLIENTS = Place(MONITOR, f"{HOME}/kafka_2.13-4.3.2", "/root/kafka_python.whl")
AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
# Each contains SECRET, so one search finds them all.
OF_STORE, OF_KEY, OF_ADMIN, OF_APP = (f"{SECRET}-{kind}" for kind in ("store", "key", "admin", "app"))
AS_ADMIN = f'required username="admin" password="{OF_ADMIN}"'
UNIT_TEXT = """\
[Service]
User=bus
WorkingDirectory={home}
EnvironmentFile={home}/environment
ExecStart={java} {options} kafka.Kafka server.properties
SuccessExitStatus=143
LimitNOFILE=100000
[Install]
WantedBy=multi-user.target
"""
Broker = namedtuple("Broker", "name")


class OldCluster:
    """The hosts of one cluster. Clients can use it in place of Live."""

    run, everywhere, at_once = Live.run, Live.everywhere, Live.at_once
    group, version, names, copies, options = "", "", (), 1, AGENT
    programs = "/opt/kafka"

    def __init__(self):
        self.hosts = {name: testinfra.get_host(f"ansible://{name}") for name in (*self.names, MONITOR)}
        self.monitors, self.authority = [MONITOR], Identity("CN=Company CA")
        self.connection = os.environ["ANSIBLE_INVENTORY"].split(",")[1]
        self.ips = {name: text.split()[0] for name, text in self.everywhere("hostname -I").items()}
        self.brokers = [Broker(name) for name in self.names if "broker" in self.describe(name)["process.roles"]]

    def describe(self, name):
        raise NotImplementedError

    def make_files(self, _name):
        return {}

    def list_format_options(self, _name):
        return ""

    def start(self):
        write(self, AUTHORITY, self.authority.chain)
        with ThreadPoolExecutor() as pool:
            list(pool.map(self._start_node, self.names))
        self.wait_until_whole()

    def _start_node(self, name):
        replication = (
            "default.replication.factor",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
        )
        properties = {
            "node.id": name[-1],
            "broker.rack": "abc"[int(name[-1]) - 1],
            "log.dirs": "/srv/messages",
            "controller.listener.names": "CONTROLLER",
            "offsets.topic.num.partitions": 3,
            "transaction.state.log.num.partitions": 3,
            **dict.fromkeys(replication, self.copies),
            **dict.fromkeys(("min.insync.replicas", "transaction.state.log.min.isr"), max(self.copies - 1, 1)),
            **self.describe(name),
        }
        files = {"environment": "", **self.make_files(name)}
        files["server.properties"] = "".join(f"{key}={value}\n" for key, value in properties.items())
        for file, content in files.items():
            write(self, f"{HOME}/{file}", content, name)
        if "jaas.conf" in files:  # only its folder protects it, and a rollback needs it
            self.run(name, f"install --mode=0644 {HOME}/jaas.conf /etc/kafka")
        java = f"/usr/bin/java -Xms384m -Xmx384m -XX:TieredStopAtLevel=1 -cp {self.programs}/libs/*"
        write(self, f"/etc/systemd/system/{UNIT}", UNIT_TEXT.format(home=HOME, java=java, options=self.options), name)
        storage = f"kafka.tools.StorageTool format -t q1Sh-9_ISia_zwGINzRvyQ -c server.properties {self.list_format_options(name)}"
        prepare = f"cd {HOME}; mkdir /srv/messages; set -fa; . ./environment; {java} {storage} && chown -R bus: {HOME} /srv/messages"
        self.run(name, f"{prepare} && systemctl enable --now {UNIT}")

    def stop(self):
        # Kafka is killed, because a broker whose controllers are gone takes five minutes to give up its controlled shutdown.
        units = f"kafka.service {UNIT}"
        self.everywhere(
            f"systemctl stop --no-block {units}; systemctl kill --signal=KILL {units}; systemctl stop {units} || true"
        )

    def use_tool(self, name, arguments):
        """Run one of Kafka's tools as the cluster's administrator."""
        tool = next(tool for tool in TOOLS if tool.name == name)
        write(self, "/root/admin.properties", describe_java(self.admin))
        connection = f"--bootstrap-server {self.admin.servers} --command-config /root/admin.properties"
        return self.run(
            MONITOR,
            f"java -XX:TieredStopAtLevel=1 -cp '{CLIENTS.kafka}/libs/*' {tool.java_class((4, 3))} {connection} {arguments}",
        )

    def wait_until_whole(self):
        def is_whole():
            listing = self.run(MONITOR, f"{self.admin.command} -L 2>&1 || true")
            isrs = [line.partition("isrs: ")[2].split(",") for line in listing.splitlines() if "isrs: " in line]
            return f" {len(self.brokers)} brokers:" in listing and all(len(isr) == self.copies for isr in isrs)

        wait_for(f"all brokers of {self.group}", 60, is_whole)

    def list_processes(self):
        """Return the id and the user of Kafka's process on each host."""
        return self.everywhere("ps -C java -o pid=,user=,args= | awk '/ kafka[.]Kafka / { print $1, $2 }'")


class Bus(OldCluster):
    """Combined nodes with a static quorum, JKS stores, PLAIN from a JAAS file on both links, and resources that are open by default."""

    group, version, names, copies = "bus", "3.9.2", ("bus-1", "bus-2", "bus-3"), 3
    options = f"{AGENT} -Djava.security.auth.login.config=/etc/kafka/jaas.conf"

    def describe(self, name):
        return {
            "process.roles": "broker,controller",
            "controller.quorum.voters": "1@bus-1:9093,2@bus-2:9093,3@bus-3:9093",
            "listeners": "INTERNAL://:9092,EXTERNAL://127.0.0.1:9094,CONTROLLER://:9093",
            "advertised.listeners": f"INTERNAL://{name}:9092,EXTERNAL://{self.ips[name]}:19094",
            "listener.security.protocol.map": "INTERNAL:SASL_SSL,EXTERNAL:SASL_SSL,CONTROLLER:SASL_SSL",
            "inter.broker.listener.name": "INTERNAL",
            **dict.fromkeys(
                (
                    "sasl.enabled.mechanisms",
                    "sasl.mechanism.inter.broker.protocol",
                    "sasl.mechanism.controller.protocol",
                ),
                "PLAIN",
            ),
            "ssl.keystore.location": f"{HOME}/{name}.jks",
            "ssl.keystore.password": OF_STORE,
            "ssl.key.password": "${env:KEY_PASSWORD}",
            "ssl.truststore.location": "trust.jks",
            "ssl.truststore.password": OF_STORE,
            "config.providers": "env",
            "config.providers.env.class": "org.apache.kafka.common.config.provider.EnvVarConfigProvider",
            "authorizer.class.name": AUTHORIZER,
            "super.users": "User:admin",
            "allow.everyone.if.no.acl.found": "true",
        }

    def make_files(self, name):
        users = f'user_admin="{OF_ADMIN}" user_app="{OF_APP}" user_lag="{OF_APP}"'
        forward = "systemd-socket-activate --listen=19094 /usr/lib/systemd/systemd-socket-proxyd 127.0.0.1:9094"
        self.run(name, f"systemd-run --unit=forward {forward}")
        return {
            f"{name}.jks": Identity(f"CN={name}", self.authority, [name, self.ips[name]]).format_jks(OF_STORE, OF_KEY),
            "trust.jks": self.authority.format_trust_store("JKS", OF_STORE),
            "jaas.conf": f'KafkaServer {{\n {LOGIN_MODULES["PLAIN"]} required\n username="admin" password="{OF_ADMIN}"\n {users};\n}};\n',
            "environment": f"KEY_PASSWORD={OF_KEY}\n",
        }

    @property
    def admin(self):
        return Client(self, 9092, log_in(self, "admin", OF_ADMIN, "PLAIN").settings)

    @property
    def app(self):
        return Client(self, 19094, log_in(self, "app", OF_APP, "PLAIN").settings)


class Ledger(OldCluster):
    """A dedicated controller with PKCS#12, client certificates and mapping rules; SCRAM between brokers; PEM for clients; ACLs."""

    group, version, names, copies = "ledger", "4.3.2", ("ledger-1", "ledger-2", "ledger-3"), 2

    def describe(self, name):
        common = {
            "controller.quorum.bootstrap.servers": "ledger-1:9093",
            "listener.security.protocol.map": "CONTROLLER:SSL,REPLICATION:SASL_SSL,APPS:SSL",
            **{
                f"listener.name.{listener}.ssl.{kind}store.{key}": value
                for listener in ("controller", "replication")
                for kind in ("key", "trust")
                for key, value in (("type", "PKCS12"), ("location", f"{HOME}/{kind}.p12"), ("password", OF_STORE))
            },
            "ssl.client.auth": "required",
            "ssl.principal.mapping.rules": "RULE:^CN=[^,]+,OU=([^,]+)$/$1/L",
            "authorizer.class.name": AUTHORIZER,
            "super.users": "User:nodes;User:admin",
        }
        if name == "ledger-1":
            return {**common, "process.roles": "controller", "listeners": f"CONTROLLER://{name}:9093"}
        return {
            **common,
            "process.roles": "broker",
            "listeners": f"REPLICATION://{name}:9092,APPS://{name}:9094",
            "inter.broker.listener.name": "REPLICATION",
            "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
            "listener.name.replication.sasl.enabled.mechanisms": "SCRAM-SHA-512",
            "listener.name.replication.scram-sha-512.sasl.jaas.config": f"{LOGIN_MODULES['SCRAM-SHA-512']} {AS_ADMIN};",
            "listener.name.apps.ssl.keystore.type": "PEM",
            "listener.name.apps.ssl.keystore.location": f"{HOME}/apps.pem",
            "listener.name.apps.ssl.truststore.type": "PEM",
            "listener.name.apps.ssl.truststore.certificates": " ".join(self.authority.chain.split()),
        }

    def make_files(self, name):
        public = Identity(f"CN={name}", self.authority, [name])
        return {
            "key.p12": self.make_key_store(name),
            "trust.p12": self.authority.format_trust_store("PKCS12", OF_STORE),
            "apps.pem": public.format_key() + public.chain,
        }

    def make_key_store(self, name, days=90):
        return Identity(f"CN={name},OU=Nodes", self.authority, [name], days).format_pkcs12(OF_STORE)

    def list_format_options(self, name):
        return (
            f"--standalone --add-scram SCRAM-SHA-512=[name=admin,password={OF_ADMIN}]"
            if name == "ledger-1"
            else "--no-initial-controllers"
        )

    @property
    def admin(self):
        return Client(self, 9092, log_in(self, "admin", OF_ADMIN).settings)

    @property
    def app(self):
        own = Identity("CN=shop,OU=App", self.authority)
        write(self, "/root/app.pem", own.format_key() + own.chain)
        files = dict.fromkeys(("ssl.key.location", "ssl.certificate.location"), "/root/app.pem")
        return Client(self, 9094, {"security.protocol": "SSL", **files})


class Audit(OldCluster):
    """One node with SCRAM-SHA-256 for clients, PLAIN to its controller, and neither TLS nor an authorizer."""

    group, version, names = "audit", "4.3.2", ("audit-1",)
    programs, options = f"{HOME}/kafka_2.13-{version}", ""

    def describe(self, name):
        return {
            "process.roles": "broker,controller",
            "controller.quorum.bootstrap.servers": f"{name}:9093",
            "listeners": "SASL_PLAINTEXT://:9092,CONTROLLER://:9093",
            "advertised.listeners": f"SASL_PLAINTEXT://{name}:9092,CONTROLLER://{name}:9093",
            "listener.security.protocol.map": "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
            "security.inter.broker.protocol": "SASL_PLAINTEXT",
            "sasl.enabled.mechanisms": "SCRAM-SHA-256",
            "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-256",
            "sasl.mechanism.controller.protocol": "PLAIN",
            "listener.name.controller.sasl.enabled.mechanisms": "PLAIN",
            "listener.name.controller.plain.sasl.jaas.config": f'{LOGIN_MODULES["PLAIN"]} {AS_ADMIN} user_admin="{OF_ADMIN}";',
            "listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config": f"{LOGIN_MODULES['SCRAM-SHA-256']} {AS_ADMIN};",
        }

    def list_format_options(self, _name):
        return f"--standalone --add-scram SCRAM-SHA-256=[name=admin,password={OF_ADMIN}]"

    def log_in(self, user, password):
        return Client(
            self,
            9092,
            {**log_in(self, user, password, "SCRAM-SHA-256").settings, "security.protocol": "SASL_PLAINTEXT"},
        )

    @property
    def admin(self):
        return self.log_in("admin", OF_ADMIN)
