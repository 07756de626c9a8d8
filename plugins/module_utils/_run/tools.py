# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The command line tools installed on a Kafka host: the class of each by version, and where they connect.

Kafka's own scripts are not used: a Kafka assembled from Maven has none, and they take heap and log settings from the
caller's environment. The tools share the server's safeguards: its umask, a UTF-8 locale, exit on the first out-of-memory error,
and a folder for native libraries that is not mounted noexec.
"""

from __future__ import annotations

import shlex
from dataclasses import dataclass
from typing import Any, Optional

from .._base.endpoint import AS_BROKER, AS_CONTROLLER, join_servers
from .._base.identity import CLIENT_FILE, name_client_file
from .._base.versions import minor_of
from .._model.model import Cluster, Node
from .tool_connection import READ_ARGUMENTS, READ_SERVERS, Routes, format_choice

Version = tuple[int, int]
SERVER, CONTROLLER, CONFIG = "--bootstrap-server", "--bootstrap-controller", "--command-config"
BROKER_LIST = (("--broker-list", SERVER),)
PRODUCER_TEST, CONSUMER_TEST = "kafka-producer-perf-test", "kafka-consumer-perf-test"
TOOL_OPTIONS = ("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError")
# The options for a quick start would slow a performance test down. The heap is that of Kafka's own scripts.
TEST_OPTIONS = ("-Xmx512m", "-XX:+ExitOnOutOfMemoryError")
# Only the second compiler uses the processor's AES instructions. Without it, reading a topic over TLS takes three times as long.
CONSOLE_OPTIONS = ("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError")


@dataclass(frozen=True)
class Tool:
    """One tool. `classes` lists (first version, class), oldest first.

    `connection` is the place of its address option: before a subcommand, after all arguments, or none (offline tool).
    """

    name: str
    classes: tuple[tuple[Version, str], ...]
    connection: str = "after"
    to_controllers: bool = False
    old_config: str = "--command-config"
    """The option for a file with connection settings before Kafka 4.2, when all tools got the same one (KIP-1147)."""
    aliases: tuple[tuple[str, str], ...] = ()
    """Further spellings, each with the option that it stands for. Other tools use the same words for something else."""
    java_options: tuple[str, ...] = TOOL_OPTIONS

    def config_option(self, version: Version) -> str:
        """Return the option for a file with connection settings."""
        return "--command-config" if version >= (4, 2) else self.old_config

    def java_class(self, version: Version) -> str:
        """Return the class of the tool in a Kafka version."""
        return [name for first, name in self.classes if version >= first][-1]


def build_tool(name: str, java_class: str, connection: str = "after", **more: Any) -> Tool:
    """Return a tool whose class has the same name in every supported version."""
    return Tool(name, (((3, 9), f"org.apache.kafka.tools.{java_class}"),), connection, **more)


# Class names by version: Kafka's source, bin/*.sh of 3.9 to 4.4.
TOOLS = (
    build_tool("kafka-topics", "TopicCommand"),
    build_tool("kafka-consumer-groups", "consumer.group.ConsumerGroupCommand"),
    Tool("kafka-share-groups", (((4, 1), "org.apache.kafka.tools.consumer.group.ShareGroupCommand"),)),
    Tool("kafka-streams-groups", (((4, 1), "org.apache.kafka.tools.streams.StreamsGroupCommand"),)),
    build_tool("kafka-metadata-quorum", "MetadataQuorumCommand", "before", to_controllers=True),
    build_tool("kafka-features", "FeatureCommand", "before", to_controllers=True),
    build_tool(
        "kafka-cluster",
        "ClusterTool",
        to_controllers=True,
        old_config="--config",
        aliases=(("-b", SERVER), ("-C", CONTROLLER), ("-c", CONFIG)),
    ),
    build_tool("kafka-leader-election", "LeaderElectionCommand", old_config="--admin.config"),
    build_tool("kafka-reassign-partitions", "reassign.ReassignPartitionsCommand"),
    build_tool("kafka-log-dirs", "LogDirsCommand"),
    build_tool("kafka-get-offsets", "GetOffsetShell", aliases=BROKER_LIST),
    build_tool("kafka-delete-records", "DeleteRecordsCommand"),
    build_tool(PRODUCER_TEST, "ProducerPerformance", old_config="--producer.config", java_options=TEST_OPTIONS),
    build_tool(
        CONSUMER_TEST,
        "ConsumerPerformance",
        old_config="--consumer.config",
        aliases=BROKER_LIST,
        java_options=TEST_OPTIONS,
    ),
    build_tool("kafka-transactions", "TransactionsCommand", "before"),
    build_tool(
        "kafka-console-consumer",
        "consumer.ConsoleConsumer",
        old_config="--consumer.config",
        java_options=CONSOLE_OPTIONS,
    ),
    Tool(
        "kafka-console-producer",
        (((3, 9), "kafka.tools.ConsoleProducer"), ((4, 0), "org.apache.kafka.tools.ConsoleProducer")),
        old_config="--producer.config",
        aliases=BROKER_LIST,
        java_options=CONSOLE_OPTIONS,
    ),
    Tool(
        "kafka-configs",
        (((3, 9), "kafka.admin.ConfigCommand"), ((4, 4), "org.apache.kafka.tools.ConfigCommand")),
        to_controllers=True,
    ),
    Tool(
        "kafka-acls",
        (((3, 9), "kafka.admin.AclCommand"), ((4, 0), "org.apache.kafka.tools.AclCommand")),
        to_controllers=True,
    ),
    Tool(
        "kafka-broker-api-versions",
        (((3, 9), "kafka.admin.BrokerApiVersionsCommand"), ((4, 0), "org.apache.kafka.tools.BrokerApiVersionsCommand")),
    ),
    Tool("kafka-storage", (((3, 9), "kafka.tools.StorageTool"),), "none"),
    Tool(
        "kafka-dump-log",
        (((3, 9), "kafka.tools.DumpLogSegments"), ((4, 3), "org.apache.kafka.tools.DumpLogSegments")),
        "none",
    ),
)

# The umask of kafka.service, and a locale that every system has.
UMASK = 0o027
FOLDER = "/usr/local/bin"
LOCALE = "C.UTF-8"
# The server's own cache (CacheDirectory= of its unit), for tools that run as its user.
SERVER_CACHE = "/var/cache/kafka"

# In every one of our scripts and no other program, so that tools dropped by a later version can be removed.
MARK = "Connects to it unless told otherwise."
SCRIPT = """\
#!/bin/sh
# Ansible managed
# {name} of Kafka {version}, for cluster {cluster}. {mark}
umask {umask:03o}
export LC_ALL={locale}
{connection}\
# Compression libraries are unpacked in java.io.tmpdir and loaded from there: not /tmp, which is often mounted noexec, but a
# folder where only the caller can write. On a noexec mount, test reports files as not executable.
libraries=''
for folder in "${{XDG_CACHE_HOME:-}}" "${{HOME:-}}/.cache" {cache} /root/.cache; do
  probe=$folder/kafka-tools/probe
  if [ -O "${{folder%/.cache}}" ] && mkdir -p -m 700 "$folder/kafka-tools" && [ -O "$folder/kafka-tools" ] \\
    && : >"$probe" && chmod 700 "$probe" && [ -x "$probe" ]; then
    libraries=-Djava.io.tmpdir=$folder/kafka-tools
    break
  fi 2>/dev/null
done
exec {java} {options} ${{libraries:+"$libraries"}} {log_option} \\
  -cp '{class_path}' {java_class} "$@"
"""

# Why the file with the login cannot be read.
NOT_ADMIN = (
    "only administrators of this cluster may use this. Run it with sudo, or as a member of the group kafka-admins."
)
NOT_ROOT = "this logs in as the node does. Run it with sudo."
NOT_BROKER = "a controller has no login for the brokers. Run it on a broker."
# Before Kafka 4.2, the producer's test takes its address as a property, and reads only the last --producer-props.
AS_PROPERTY = """\
set -- --producer-props "$@"
for argument in "$@"; do
  shift
  case $argument in
    --producer-props) set -- "$@" "$argument" "bootstrap.servers=$servers" ;;
    --producer-props=*) set -- "$@" --producer-props "bootstrap.servers=$servers" "${argument#*=}" ;;
    *) set -- "$@" "$argument" ;;
  esac
done
servers=''
"""

LOG4J2 = """\
# Ansible managed
# Log configuration of the command line tools: warnings to standard error.
Configuration:
  status: warn
  Appenders:
    Console:
      name: STDERR
      target: SYSTEM_ERR
      PatternLayout:
        pattern: "[%d] %p %m (%c)%n"
  Loggers:
    Root:
      level: WARN
      AppenderRef:
        - ref: STDERR
"""

RELOAD4J = """\
# Ansible managed
# Log configuration of the command line tools: warnings to standard error.
log4j.rootLogger=WARN, stderr
log4j.appender.stderr=org.apache.log4j.ConsoleAppender
log4j.appender.stderr.Target=System.err
log4j.appender.stderr.layout=org.apache.log4j.PatternLayout
log4j.appender.stderr.layout.ConversionPattern=[%d] %p %m (%c)%n
"""


def list_tools(version: str) -> list[Tool]:
    """Return the tools that a Kafka version has."""
    return [item for item in TOOLS if item.classes[0][0] <= tuple(int(part) for part in version.split(".")[:2])]


def log_file(version: Version) -> dict[str, str]:
    """Return the tools' log configuration as a file to write, and the JVM option that names it."""
    if version >= (4, 0):
        return {"path": "/etc/kafka/tools-log4j2.yaml", "content": LOG4J2, "option": "-Dlog4j2.configurationFile="}
    return {"path": "/etc/kafka/tools-log4j.properties", "content": RELOAD4J, "option": "-Dlog4j.configuration=file:"}


def connection_of(item: Tool, node: Node, cluster: Cluster) -> str:
    """Return the address option of a tool on a node: the controllers on a pure controller, if the tool supports that."""
    if node.role == "controller" and item.to_controllers:
        return "--bootstrap-controller " + join_servers(cluster.controller_bootstrap)
    return "--bootstrap-server " + join_servers(cluster.bootstrap)


def find_login(item: Tool, node: Node, cluster: Cluster) -> tuple[str, str]:
    """Return the file with which a tool logs in, and what to say if the caller cannot read it."""
    if not cluster.is_found:
        return CLIENT_FILE, NOT_ADMIN
    if node.role != "controller":
        return name_client_file(AS_BROKER), NOT_ROOT
    if item.to_controllers:
        return name_client_file(AS_CONTROLLER), NOT_ROOT
    return name_client_file(AS_BROKER), NOT_BROKER


def _format_reading(item: Tool) -> str:
    """Return the lines of a script that read the caller's address and login."""
    meanings = {SERVER: SERVER, CONTROLLER: CONTROLLER, CONFIG: CONFIG, item.old_config: CONFIG, **dict(item.aliases)}
    patterns = {
        option: "|".join(f"{word}=*" for word, meant in meanings.items() if meant == option)
        for option in (SERVER, CONTROLLER, CONFIG)
    }
    lines = READ_ARGUMENTS.format(
        name=item.name,
        all_options="|".join(meanings),
        empty_options="|".join(f"{word}=" for word in meanings),
        server_options=patterns[SERVER],
        controller_options=patterns[CONTROLLER],
        config_options=patterns[CONFIG],
    )
    return lines + READ_SERVERS if item.name == PRODUCER_TEST else lines


def _format_connection(item: Tool, node: Node, cluster: Cluster, routes: Routes) -> str:
    """Return the lines of a script that put the address and the login among its arguments."""
    if item.connection == "none":
        return ""
    version, is_found = minor_of(cluster.version), cluster.is_found
    connection, (client_file, unreadable) = connection_of(item, node, cluster), find_login(item, node, cluster)
    if is_found and connection.startswith(CONTROLLER):
        routes = Routes()  # these controllers have their own logins, which the brokers' listeners say nothing about
    lines = _format_reading(item)
    lines += format_choice(routes, connection, client_file if cluster.secured or is_found else "", unreadable)
    if item.name == PRODUCER_TEST and version < (4, 2):
        lines += AS_PROPERTY
    added = f'${{servers:+"$target" "$servers"}} ${{config:+{item.config_option(version)} "$config"}}'
    return lines + (f'set -- {added} "$@"\n' if item.connection == "before" else f'set -- "$@" {added}\n')


def tool_files(node: Node, cluster: Cluster, java: str, routes: Optional[Routes] = None) -> list[dict[str, str]]:
    """Return the files to write on a node, with path, content and mode."""
    major, minor = (int(part) for part in cluster.version.split(".")[:2])
    log = log_file((major, minor))
    files = [{"path": log["path"], "content": log["content"], "mode": "0644"}]
    for item in list_tools(cluster.version):
        script = SCRIPT.format(
            name=item.name,
            mark=MARK,
            version=cluster.version,
            cluster=cluster.name,
            connection=_format_connection(item, node, cluster, routes or Routes()),
            umask=UMASK,
            locale=LOCALE,
            cache=SERVER_CACHE,
            options=" ".join(item.java_options),
            java=shlex.quote(java),
            log_option=log["option"] + log["path"],
            class_path=f"{node.program_dir}/kafka-{cluster.version}/libs/*",
            java_class=item.java_class((major, minor)),
        )
        files.append({"path": f"{FOLDER}/{item.name}", "content": script, "mode": "0755"})
    return files


def relay_files(folder: str, version: str) -> list[dict[str, str]]:
    """Return a script in another folder for each tool, for a sudo whose path lacks FOLDER."""
    script = '#!/bin/sh\n# Ansible managed\n# {name} of this node, for sudo. {mark}\nexec {home}/{name} "$@"\n'
    return [
        {
            "path": f"{folder}/{item.name}",
            "content": script.format(name=item.name, mark=MARK, home=FOLDER),
            "mode": "0755",
        }
        for item in list_tools(version)
    ]
