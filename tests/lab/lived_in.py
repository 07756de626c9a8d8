"""What to check and to do after the takeover of hosts with a past (molecule/adopt/tasks/lived_in.yml)."""

from __future__ import annotations

AGENT = "-javaagent:/opt/old-agent/jmx_prometheus_javaagent.jar=7071:/opt/old-agent/rules.yml"


def check_neighbors(hosts) -> None:
    """Check that old secrets are as closed as before, and that the old ports serve the collection's metrics."""
    readers = "for user in bus nobody; do if runuser -u $user -- test -r /etc/kafka/admin.properties; then echo $user; fi; done"
    assert set(hosts.everywhere(readers).values()) == {"bus\n"}
    assert set(hosts.everywhere("ps -C node_exporter -o user=").values()) == {"nobody\n"}
    for port, text in ((9100, "kafka.prom"), (7071, "^kafka_")):
        read = f"import urllib.request as r; print(r.build_opener(r.ProxyHandler(dict())).open('http://127.0.0.1:{port}/metrics').read().decode())"
        assert "0\n" not in hosts.everywhere(f"python3 -c \"{read}\" | grep -c '{text}' || true").values(), port


def delete_old_installation(hosts, home: str) -> None:
    """Delete what docs/adopt.md lists, and check that the collection's Kafka was not in it."""
    files = "/etc/systemd/system/message-bus.service /etc/kafka/admin.properties /etc/kafka/jaas.conf"
    hosts.everywhere(
        f'rm -rf "$(realpath /opt/kafka)" /opt/kafka /opt/old-agent {home} {files} && systemctl daemon-reload'
    )
    for jars in hosts.everywhere("ls $(tail -n 1 /etc/kafka/jvm.options)").values():
        assert "kafka-clients" in jars
