"""A connector that is declared as in its own manual works, and so does the daily work on it."""

from __future__ import annotations

import json
import re
import shlex

from tests.lab.change import words
from tests.lab.clients import write
from tests.lab.connect import confirm, read_pids, run_book
from tests.lab.live import wait_for

testinfra_hosts = ["ansible://worker-1"]
WORKER, SINK, COMMAND = "worker-1", "/srv/sink/numbers", "kafka-connectors"
MISTYPED = "mistyped-secret"
# The command is killed when the connector has stopped, and the file with its old offsets is about to get its name.
KILLED = f"""
import os, runpy, sys
sys.addaudithook(lambda event, _arguments: event == "os.rename" and os.kill(os.getpid(), 9))
runpy.run_path("/usr/local/bin/{COMMAND}", run_name="__main__")
"""
RUNNING = re.compile(r"archive: running\n  task 0: running on worker-1:8083\nshop-db: running\n  task 0: running")


def query(live, statement):
    return live.run(WORKER, f"mariadb --batch --skip-column-names shop -e {shlex.quote(statement)}").split()


def read_sink(live):
    return [json.loads(line)["after"] for line in live.run(WORKER, f"cat {SINK}").splitlines()]


def pass_row(live):
    """Insert a row, and return it once it is in the sink, after everything that came before it."""
    number = int(query(live, "insert into numbers values (); select last_insert_id()")[0])
    return wait_for("the row", 60, lambda: [row for row in read_sink(live) if row["id"] == number])[0]


def count_first(live):
    """Return how often the first row has reached the sink."""
    pass_row(live)
    return [row["id"] for row in read_sink(live)].count(1)


def count_messages(live, topic):
    ends = live.run("node-1", f"kafka-get-offsets --topic {topic} || true")
    return sum(map(int, re.findall(r":(\d+)$", ends, re.MULTILINE)))


def wait_until_running(live):
    wait_for("both connectors", 60, lambda: RUNNING.match(live.hosts[WORKER].run(f"{COMMAND} list").stdout))


def test_a_second_run_changes_nothing_and_no_file_has_the_login(live):
    before = read_pids(live)
    again = run_book("site", "--diff", "-vvv", short=False)
    assert again.total("changed") == 0
    assert "[connector_rights]" not in again.output
    assert read_pids(live) == before
    files = "grep -rlFf /srv/repository/.password /etc /opt/kafka_connect /var/log /root"
    assert live.run(WORKER, f"{files}; journalctl | grep -cFf /srv/repository/.password; true").split() == ["0"]


def test_the_schema_history_is_read_back_after_a_restart(live):
    query(live, "alter table numbers add column if not exists color varchar(9) default 'green'")
    assert pass_row(live)["color"] == "green"
    copies = count_first(live)
    live.run(WORKER, "systemctl restart kafka_connect")
    wait_until_running(live)
    # The binary log has no names of columns, so only the history knows them.
    assert pass_row(live)["color"] == "green"
    assert count_first(live) == copies, "the connector must not have started over"


def test_further_topics_get_their_rights_and_a_secret_in_a_config_stays_hidden(live):
    header = "Bearer Zq7vK2pLx9TmW4sRb8Nc"
    source = {
        "heartbeat.interval.ms": 1000,
        "provide.transaction.metadata": True,
        "offsets.storage.topic": "offsets.shop",
        "transforms": "tag",
        "transforms.tag.type": "org.apache.kafka.connect.transforms.InsertField$Value",
        "transforms.tag.static.field": "tag",
        "transforms.tag.static.value": header,
    }
    strict = {
        "connector.class": "org.apache.kafka.connect.file.FileStreamSinkConnector",
        "file": "/dev/null",
        "topics": "shop.shop.numbers",
        "value.converter": "org.apache.kafka.connect.converters.IntegerConverter",
        "errors.tolerance": "all",
        "errors.deadletterqueue.topic.name": "rejected",
        "errors.deadletterqueue.topic.replication.factor": 1,
    }
    changes = {"shop-db": {"config": source}, "strict": {"user": "archive", "config": strict}}
    properties = {"exactly.once.source.support": "enabled", "example.header": header}
    try:
        # The workers restart before the connectors change, so a source must have its own offsets topic first.
        assert header not in run_book("connect", "--diff", changes=changes).output
        done = run_book("connect", "--diff", changes=changes, kafka_connect_properties=properties)
        assert ("[secret_in_config]" in done.output, header in done.output) == (True, False)
        pass_row(live)
        assert json.loads(live.run(WORKER, f"tail -1 {SINK}"))["tag"] == header
        for topic in ("rejected", "offsets.shop", "__debezium-heartbeat.shop", "shop.transaction"):
            wait_for(f"a message in {topic}", 30, lambda topic=topic: count_messages(live, topic))
        saved = live.run(WORKER, f"{COMMAND} offsets shop-db --save").strip()
        confirm(live, WORKER, f"{COMMAND} move-offsets shop-db {saved}")
        pass_row(live)
        stored = "find /var/lib/kafka -path '*/__connect_configs*' -name '*.log' | xargs cat | tr -cd '[:print:]'"
        configs = live.run("node-1", stored)
        assert ("transforms.tag.static.value" in configs, header in configs) == (True, False)
    finally:
        run_book("connect", changes={"strict": {"state": "absent"}})
    assert pass_row(live)


def test_the_driver_works_only_beside_its_connector(live):
    refused = run_book("connect", code=2, place={})
    assert "Rolled back worker-1" in words(refused.output)
    run_book("connect")
    assert pass_row(live)


def test_a_wrong_login_is_named_and_the_right_one_repairs_the_driver(live):
    live.run(WORKER, "find /opt/kafka_connect/plugins -type f -name 'mariadb-java-client-*.jar' -delete")
    try:
        refused = run_book("connect", "-vvv", code=2, short=False, repository_password=MISTYPED)
        assert "401" in refused.output
        assert MISTYPED not in refused.output
    finally:
        run_book("connect", "-vvv", short=False)
    live.run(WORKER, "systemctl restart kafka_connect")
    wait_until_running(live)
    assert pass_row(live)


def test_a_failed_task_is_shown_without_secrets_and_restarted(live):
    live.run(WORKER, "systemctl stop kafka_connect_probe.timer kafka_connect_probe.service; chmod 0 /srv/sink")
    try:
        assert "add --all" in live.run(WORKER, f"{COMMAND} restart archive")
        live.run(WORKER, f"{COMMAND} restart archive --all")
        wait_for("the failure", 30, lambda: "archive: failed" in live.run(WORKER, f"{COMMAND} list"))
        trace = live.run(WORKER, f"{COMMAND} trace archive")
        assert "AccessDeniedException: ********" in trace
        assert SINK not in trace
        live.run(WORKER, f"chmod 0750 /srv/sink; {COMMAND} restart archive")
        wait_until_running(live)
    finally:
        live.run(WORKER, "chmod 0750 /srv/sink; systemctl start kafka_connect_probe.timer")
    assert pass_row(live)


def test_a_source_reads_its_table_again_after_a_reset(live):
    copies = count_first(live)
    confirm(live, WORKER, f"{COMMAND} reset-offsets shop-db")
    wait_until_running(live)
    wait_for("the new snapshot", 60, lambda: count_first(live) > copies)
    assert count_first(live) == copies + 1


def test_a_sink_skips_ahead_and_returns_with_the_printed_command(live):
    pass_row(live)
    run_book("connect", changes={"archive": {"state": "stopped"}})
    skipped = int(query(live, "insert into numbers values (); select last_insert_id()")[0])
    offsets = json.loads(live.run(WORKER, f"{COMMAND} offsets archive"))["offsets"]
    offsets[0]["offset"]["kafka_offset"] += 1
    write(live, "/root/offsets.json", json.dumps({"offsets": offsets}), WORKER)
    said = confirm(live, WORKER, f"{COMMAND} move-offsets archive /root/offsets.json")
    assert "archive: stopped" in live.run(WORKER, f"{COMMAND} list")
    run_book("connect")
    pass_row(live)
    assert skipped not in [row["id"] for row in read_sink(live)]

    live.run(WORKER, re.search(r"run: (.*)", said)[1])
    wait_for("the skipped row", 60, lambda: skipped in [row["id"] for row in read_sink(live)])


def test_a_sink_reads_its_topic_again_after_a_reset(live):
    copies = count_first(live)
    confirm(live, WORKER, f"{COMMAND} reset-offsets archive")
    assert count_first(live) > copies


def test_a_killed_change_keeps_the_offsets_and_the_playbook_starts_the_connector(live):
    copies = count_first(live)
    killed = live.hosts[WORKER].run(f"python3 -B -c {shlex.quote(KILLED)} reset-offsets shop-db --confirm shop-db")
    assert (killed.failed, "run the playbook connect" in killed.stdout) == (True, True), killed.stderr
    refused = live.hosts[WORKER].run(f"{COMMAND} restart shop-db")
    assert (refused.rc, refused.stderr) == (
        1,
        "shop-db is stopped. Give it `state: running`, and run the playbook connect.\n",
    )
    run_book("connect")
    assert count_first(live) == copies


def test_offsets_that_name_a_secret_are_edited_in_a_saved_file(live):
    path = "/srv/sink/lines"
    config = {"connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector", "topic": "shop.lines"}
    before = count_messages(live, "shop.lines")
    live.run(WORKER, f"seq 3 >> {path}; chmod 0644 {path}")
    try:
        run_book("connect", changes={"lines": {"user": "cdc", "config": config, "secrets": {"file": path}}})
        wait_for("the lines", 30, lambda: count_messages(live, "shop.lines") == before + 3)
        show = f"{COMMAND} offsets lines | tee /root/lines.json"
        shown = wait_for("the stored offset", 30, lambda: json.loads(live.run(WORKER, show))["offsets"])
        assert shown[0]["partition"] == {"filename": "********"}
        refused = live.hosts[WORKER].run(f"{COMMAND} move-offsets lines /root/lines.json --confirm lines")
        saved = live.run(WORKER, refused.stderr.rpartition("run: ")[2]).strip()
        live.run(WORKER, f"""sed -i "s/: [0-9]*$/: $(($(wc -c < {path}) - 2))/" {saved}""")
        confirm(live, WORKER, f"{COMMAND} move-offsets lines {saved}")
        wait_for("the last line again", 30, lambda: count_messages(live, "shop.lines") == before + 4)
    finally:
        run_book("connect", changes={"lines": {"state": "absent"}})


def test_an_ordinary_user_is_told_to_use_sudo(live):
    refused = live.hosts[WORKER].run(f"runuser -u nobody -- {COMMAND} list")
    assert (refused.rc, "Run this with sudo" in refused.stderr) == (1, True), refused.stderr
