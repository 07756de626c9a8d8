"""The workers of Kafka Connect, asked without the collection's code."""

from __future__ import annotations

import json
import os
import shlex
from pathlib import Path

from tests.lab.live import SHORT, playbook, wait_for
from tests.lab.metrics import Prometheus

TLS = "/etc/kafka_connect/tls"
REQUEST = f"""
import json, ssl, sys, urllib.request
method, url, certificate = sys.argv[1:]
context = ssl.create_default_context(cafile="{TLS}/trust.pem")
if certificate:
    context.load_cert_chain(certificate)
opener = urllib.request.build_opener(urllib.request.ProxyHandler(dict()), urllib.request.HTTPSHandler(context=context))
try:
    print(opener.open(urllib.request.Request(url, method=method)).read().decode() or "null")
except OSError as error:
    print(json.dumps(dict(error=str(error))))
"""


def ask_worker(live, host, path, method="GET", certificate=f"{TLS}/worker.pem"):
    """Return the answer of a worker's REST API, or the `error`."""
    command = ["python3", "-c", REQUEST, method, f"https://{host}:8083{path}", certificate]
    return json.loads(live.run(host, shlex.join(command)))


def read_pids(live):
    """Return the process of each worker."""
    return live.everywhere("systemctl show --value --property=MainPID kafka_connect", live.workers)


def read_sink(live, name):
    """Return the numbers that a file sink has written, on whichever workers its task has run."""
    files = live.everywhere(f"cat /srv/sink/{name} 2>/dev/null; true", live.workers)
    return list(map(int, " ".join(files.values()).split()))


def confirm(live, host, command):
    """Type a command of kafka-connectors, and then again with what its refusal says to add."""
    refused = live.hosts[host].run(command)
    assert (refused.rc, refused.stdout) == (1, ""), refused.stderr
    return live.run(host, f"{command} {refused.stderr.rpartition('add: ')[2]}")


def find_private_folder():
    """Return the folder with the inventory's passwords and authorities."""
    return Path(os.environ["ANSIBLE_INVENTORY"].split(",")[0]) / ".kafka_tls"


def read_passwords():
    """Return the inventory's passwords by name."""
    return {file.stem: file.read_text("utf-8").split()[0] for file in find_private_folder().glob("*.password")}


def run_book(book, *arguments, code=0, short=True, **variables):
    """Run a playbook, which must end with an exit code and print no password."""
    extra = ["-e", json.dumps(variables)] if variables else []
    play = playbook(f"kraftops.kafka.{book}", *extra, *arguments, env=SHORT if short else None)
    if short:
        print(play.output)
    assert play.code == code
    assert [name for name, password in read_passwords().items() if password in play.output] == []
    return play


def wait_for_alert(live, name):
    """Return when an alert fires."""
    wait_for(name, 30, lambda: Prometheus(live).query(f'ALERTS{{alertname="{name}", alertstate="firing"}}'))
