"""The order of a run: playbooks and their stages, which playbooks take the lock, and which failures end a run."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.unit.plugins.clock import HANG, wait_until

ROOT = Path(__file__).resolve().parents[3]
PLAYBOOKS = ROOT / "playbooks"
STAGES = PLAYBOOKS / "stages"
EXAMPLE = ROOT / "inventories" / "example"
ANSIBLE_PLAYBOOK = str(Path(sys.executable).parent / "ansible-playbook")
NODES = ["controller-1", "controller-2", "controller-3", "broker-1", "broker-2", "broker-3"]
CONTROLLERS = NODES[:3]
FRONT_DOORS = sorted(path.stem for path in PLAYBOOKS.glob("*.yml"))
READING = {
    "doctor",
    "what_if",
    "validate",
    "plan",
    "status",
    "log_report",
    "logs",
    "backup",
    "adopt",
    "create_authority",
}
WORKING = {
    *(
        "plan_changes",
        "set_up_cluster",
        "set_up_monitoring",
        "change",
        "log_levels_live",
        "log_levels_restart",
        "ship_logs",
    ),
    "settle",
    "connect",
}
CHANGING = {
    "connect",
    "switch_over",
    "load_test",
    "certificates",
    "free_space",
    *("site", "kafka", "security", "replace_authority", "upgrade", "finalize", "rolling_restart", "monitoring"),
    *("log_levels", "topics", "users", "balance", "replace", "remove", "reboot", "uninstall", "recover_quorum"),
    "recover_partitions",
}
BEN = {"run": "b", "who": "ben", "host": "ops-2", "what": "site.yml", "pid": 12}


def load(path: Path) -> list[dict[str, Any]]:
    return list(yaml.safe_load(path.read_text(encoding="utf-8")))


def imports(path: Path) -> list[str]:
    """Return the names of all files that a playbook imports, in order. For a conditional import, return both files."""
    found = []
    for play in load(path):
        for name in re.findall(r"[\w/]+\.yml", str(play.get("ansible.builtin.import_playbook", ""))):
            found += [Path(name).stem, *imports(path.parent / name)]
    return found


def plays(path: Path) -> list[dict[str, Any]]:
    return [play for play in load(path) if "hosts" in play]


# --- The playbooks that users run. ---
def test_what_people_type_is_what_the_documents_name() -> None:
    assert set(FRONT_DOORS) == READING | CHANGING
    section = (ROOT / "docs/operations.md").read_text(encoding="utf-8").partition("\n## Playbooks\n")[2]
    first_column = "".join(re.findall(r"^\|([^|]+)\|", section.partition("\n## ")[0], re.MULTILINE))
    assert sorted(re.findall(r"`([a-z_]+)`", first_column)) == FRONT_DOORS


def test_no_document_sends_anybody_to_a_stage() -> None:
    stages = {path.stem for path in STAGES.glob("*.yml")}
    texts = [
        *ROOT.glob("docs/**/*.md"),
        ROOT / "README.md",
        *ROOT.glob("templates/**/*.json"),
        *ROOT.glob("templates/**/*.yml"),
    ]
    named = {
        (path.name, name)
        for path in texts
        for name in re.findall(r"(?:playbooks/|kraftops\.kafka\.)(?:stages/)?([a-z_]+)\.yml", path.read_text("utf-8"))
    }
    assert [one for one in named if one[1] in stages] == []


# adopt.yml starts from an inventory that was not written for this collection.
@pytest.mark.parametrize("name", sorted(set(FRONT_DOORS) - {"validate", "adopt"}))
def test_a_front_door_begins_with_the_check_of_the_inventory(name: str) -> None:
    # A playbook may just import another playbook with options.
    stages = (found for found in imports(PLAYBOOKS / f"{name}.yml") if found not in FRONT_DOORS)
    assert next(stages) == "check_inventory"


OTHERS = {
    "connect",
    "switch_over",
    "load_test",
    "what_if",
    "create_authority",
    "recover_partitions",
    "adopt",
    "replace",
    "validate",
    "topics",
    "users",
    "balance",
    "status",
    "logs",
    "log_levels",
    "log_report",
}


@pytest.mark.parametrize("name", sorted(set(FRONT_DOORS) - OTHERS))
def test_a_front_door_started_alone_ends_in_words_when_no_host_answers(validate: Any, name: str) -> None:
    """The playbooks in OTHERS have this case in their own test files."""
    done = validate(EXAMPLE, playbook=str(PLAYBOOKS / f"{name}.yml"))
    assert done.connected
    assert "undefined" not in done.output, done.output
    assert "'monitoring': " not in done.output
    assert [node for node in NODES if node not in done.output] == [], done.output


def test_a_replacement_without_the_name_of_a_node_contacts_no_host(validate: Any) -> None:
    done = validate(EXAMPLE, playbook=str(PLAYBOOKS / "replace.yml"))
    assert (done.code, done.connected) == (2, False)
    assert "kafka_replace = : must be hosts of group kafka. Nothing was changed." in done.output


def test_a_replacement_is_not_limited_to_the_node_itself(validate: Any) -> None:
    """Only the other nodes know whether this node has the last in-sync copy, which its empty disk would delete."""
    arguments = ["--limit", "broker-3", "-e", "kafka_replace=broker-3"]
    done = validate(EXAMPLE, *arguments, playbook=str(PLAYBOOKS / "replace.yml"))
    assert (done.code, done.connected) == (2, False)
    assert "Run again without --limit" in " ".join(done.output.split())


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ((), "kafka_adopt_hosts = : must be a pattern that matches the hosts of the cluster. No host was contacted."),
        (("kafka_adopt_hosts=nobody",), "kafka_adopt_hosts = nobody: must be a pattern that matches"),
        (("kafka_adopt_hosts=kafka", "kafka_adopt_inventory=/etc"), "kafka_adopt_inventory = /etc: already exists."),
    ],
)
def test_an_adoption_with_wrong_options_contacts_no_host(
    validate: Any, arguments: tuple[str, ...], expected: str
) -> None:
    options = [word for argument in arguments for word in ("-e", argument)]
    done = validate(EXAMPLE, *options, playbook=str(PLAYBOOKS / "adopt.yml"))
    assert (done.code, done.connected) == (2, False)
    assert expected in " ".join(done.output.split())


def test_an_adoption_names_all_hosts_that_do_not_answer(validate: Any) -> None:
    done = validate(EXAMPLE, "-e", "kafka_adopt_hosts=kafka", playbook=str(PLAYBOOKS / "adopt.yml"))
    assert done.connected
    assert [node for node in NODES if f"{node}: cannot be read: " not in done.output] == [], done.output
    assert "6 problem(s) found, listed above. Nothing was changed or written." in done.output


# --- The lock. ---
@pytest.mark.parametrize("name", sorted(CHANGING))
def test_what_changes_something_takes_the_lock_before_it_plans_and_gives_it_back(name: str) -> None:
    order = imports(PLAYBOOKS / f"{name}.yml")
    # replace_authority first changes the CA on the control node; site.yml then renews the lock.
    assert order.count("lock") == (2 if name == "replace_authority" else 1)
    assert "unlock" in order
    work = [stage for stage in order if stage in WORKING]
    own_plays = ("certificates", "topics", "users", "balance", "finalize", "remove", "uninstall", "recover_quorum")
    assert work or name in (*own_plays, "switch_over", "load_test", "recover_partitions", "free_space")
    assert all(
        order.index("lock") < order.index(stage) < len(order) - 1 - order[::-1].index("unlock") for stage in work
    )
    if "preflight" in order and name != "log_levels":
        assert order.index("preflight") < order.index("lock")
    assert "report" not in order or order[-1] == "report" or name == "log_levels"


@pytest.mark.parametrize("name", ["upgrade", "replace", "remove"])
def test_a_risky_step_begins_with_a_backup(name: str) -> None:
    order = imports(PLAYBOOKS / f"{name}.yml")
    later = {order.index(stage) for stage in ("set_up_cluster", "change", "unlock") if stage in order}
    assert order.index("lock") < order.index("back_up") < min(later)


@pytest.mark.parametrize("name", sorted(READING))
def test_what_only_reads_takes_none(name: str) -> None:
    assert "lock" not in imports(PLAYBOOKS / f"{name}.yml")


@pytest.mark.parametrize("name", ["lock", "unlock"])
def test_whatever_part_of_a_run_is_chosen_is_locked(name: str) -> None:
    """If the play had any other tag, skipping that tag would skip the lock."""
    assert plays(STAGES / f"{name}.yml")[0]["tags"] == ["always"]


@pytest.fixture
def write_book(tmp_path: Path) -> Callable[..., list[str]]:
    """Return a function that writes stages with a play of ours between them, and returns the arguments of the run.

    This machine stands in for all hosts.
    """
    here = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
    }
    locks_here = json.dumps({"__kafka_lock_path": f"{tmp_path}/locks/{{{{ item }}}}.json"})

    def write(between: list[dict[str, Any]], stages: tuple[str, ...], hosts: dict[str, Any]) -> list[str]:
        where = tmp_path / "where.yml"
        where.write_text(json.dumps({"all": {"vars": here, "hosts": hosts}}))
        checked = {"hosts": "kafka", "gather_facts": False, "tasks": [{"group_by": {"key": "kafka_checked"}}]}
        book = [{"import_playbook": str(PLAYBOOKS / "validate.yml")}, checked]
        book += [{"import_playbook": str(STAGES / f"{stage}.yml")} for stage in stages]
        (tmp_path / "book.yml").write_text(json.dumps(book + between))
        return ["--inventory", str(EXAMPLE), "--inventory", str(where), "--extra-vars", locks_here]

    return write


@pytest.fixture
def run(validate: Any, write_book: Callable[..., list[str]], tmp_path: Path) -> Callable[..., Any]:
    """Return a function that runs such a playbook to its end."""

    def play_book(
        between: list[dict[str, Any]], *arguments: str, stages: tuple[str, ...] = ("lock",), **hosts: Any
    ) -> Any:
        return validate(None, *write_book(between, stages, hosts), *arguments, playbook=str(tmp_path / "book.yml"))

    return play_book


@pytest.fixture
def waiting_run(
    environment: dict[str, str], write_book: Callable[..., list[str]], tmp_path: Path
) -> Iterator[subprocess.Popen[bytes]]:
    """Start a run that takes the lock and keeps running."""
    command = [ANSIBLE_PLAYBOOK, *write_book(play(WAITING), ("lock",), {}), str(tmp_path / "book.yml")]
    with subprocess.Popen(command, env=environment, cwd=tmp_path, stdout=subprocess.DEVNULL) as process:
        yield process
        process.kill()


def locks(folder: Path) -> list[str]:
    return sorted(path.stem for path in (folder / "locks").glob("*.json"))


def lock(folder: Path, *hosts: str) -> None:
    """Let another control node's run have the lock on some hosts."""
    (folder / "locks").mkdir()
    for host in hosts:
        (folder / "locks" / f"{host}.json").write_text(json.dumps(BEN))


def play(*tasks: dict[str, Any], hosts: str = "kafka") -> list[dict[str, Any]]:
    return [{"name": "Between", "hosts": hosts, "gather_facts": False, "tasks": list(tasks)}]


FAILING = {"name": "A full disk", "fail": {"msg": "No space left on device"}, "any_errors_fatal": True}
WAITING = {"name": "Long", "wait_for": {"timeout": HANG}, "run_once": True}


def test_a_run_that_fails_anywhere_gives_its_lock_back(run: Any, tmp_path: Path) -> None:
    there = {"stat": {"path": f"{tmp_path}/locks/{{{{ inventory_hostname }}}}.json"}, "register": "there"}
    told = {"debug": {"msg": "held: {{ there.stat.exists }}"}}
    done = run(play(there, told, FAILING, hosts="kafka_controllers"))
    output = done.output
    assert done.code == 2
    assert output.count("held: True") == len(CONTROLLERS), output
    wait_until(lambda: locks(tmp_path) == [])


def test_a_run_that_is_killed_gives_its_lock_back(waiting_run: Any, tmp_path: Path) -> None:
    wait_until(lambda: locks(tmp_path) == CONTROLLERS)
    owner = json.loads((tmp_path / "locks/controller-1.json").read_text())
    assert (owner["pid"], owner["what"]) == (waiting_run.pid, "book.yml")
    waiting_run.kill()
    wait_until(lambda: locks(tmp_path) == [])


def test_a_majority_or_nothing(run: Any, tmp_path: Path) -> None:
    lock(tmp_path, "controller-1", "controller-3")
    output = run(play(WAITING)).output
    said = " ".join(output.split())
    assert re.search(
        r"Cluster orders is being changed by ben@ops-2 \(site.yml, process 12\) since \S+ \S+ UTC, \d+ [\w ]+ old, "
        r"until \S+ \S+ UTC unless it is renewed \(controller-1, controller-3\)\. Nothing was changed\.",
        said,
    ), output
    assert "TASK [Long]" not in output
    wait_until(lambda: locks(tmp_path) == ["controller-1", "controller-3"])


def test_a_run_limited_to_monitoring_hosts_hears_of_another_one(run: Any, tmp_path: Path) -> None:
    """Its preflight contacts no node, and that must not make the controllers count as unreachable."""
    lock(tmp_path, "controller-1", "controller-3")
    done = run(play(hosts="all"), "--limit", "monitor-1", stages=("preflight", "lock"))
    output = done.output
    assert "Cluster orders is being changed by ben@ops-2" in output, output
    assert done.code == 2


def test_on_one_of_three_a_lock_is_in_nobodys_way_and_one_that_is_broken_is_named(run: Any, tmp_path: Path) -> None:
    lock(tmp_path, "controller-2")
    output = run(play()).output
    assert "orders: locked on 2 of 3 controllers, not on ben@ops-2" in output, output
    wait_until(lambda: locks(tmp_path) == ["controller-2"])
    output = run(play(), "--extra-vars", "kafka_break_lock=true").output
    assert "Replaced the lock of ben@ops-2 (site.yml, process 12) since" in output, output
    assert ": kafka_break_lock is true." in output, output


SILENT = {name: {"ansible_connection": "ssh"} for name in CONTROLLERS[1:]}


def test_without_a_majority_nothing_is_changed(run: Any, tmp_path: Path) -> None:
    done = run(play(), **SILENT)
    output = done.output
    assert done.code == 2
    said = " ".join(output.split())
    why = "Cluster orders could be locked on only 1 of 3 controllers (2 required). Without a lock on controller-2 (does not answer), "
    assert why in said, output
    wait_until(lambda: locks(tmp_path) == [])


@pytest.mark.parametrize("arguments", [("--limit", "monitor-1"), ("--extra-vars", "kafka_break_lock=true")])
def test_monitoring_alone_and_who_insists_need_no_majority(run: Any, arguments: tuple[str, ...]) -> None:
    """It must be possible to change an alert while controllers are down."""
    output = run(play(hosts="all"), *arguments, **SILENT).output
    assert "orders: locked on 1 of 3 controllers, not on controller-2 (does not answer)" in output, output


# --- Failures outside Kafka. ---
BROKEN = {"ansible_python_interpreter": "/nonexistent"}  # each module fails, and nothing is done
GOING_ON = {"name": "Kafka goes on", "debug": {"msg": "node {{ inventory_hostname }}"}}
REPORT = [{"import_playbook": str(STAGES / "report.yml")}]


def told(output: str) -> str:
    return " ".join(output.partition("Report | Show what was not completed]")[2].split())


@pytest.mark.parametrize(
    ("how", "why"),
    [
        (
            BROKEN,
            "monitoring is not set up: Monitoring | Set up the host's exporters: Remove the metrics of the certificate: The module",
        ),
        (
            {"ansible_connection": "ssh"},
            "dropped out of this run, because a task failed or the host became unreachable",
        ),
    ],
)
def test_a_monitoring_host_that_fails_is_told_in_the_report_and_ends_no_run(run: Any, how: Any, why: str) -> None:
    done = run(play(GOING_ON) + REPORT, stages=("set_up_monitoring",), **{"monitor-1": how})
    output = done.output
    assert [node for node in NODES if f"node {node}" not in output] == [], output
    assert f"monitor-1: {why}" in told(output), output
    assert "action(s) were not completed (listed above)." in output
    assert done.code != 0


@pytest.mark.parametrize(("tag", "begun"), [("exporters", False), ("monitoring", True)])
def test_of_a_monitoring_host_only_what_is_asked_for_is_set_up(run: Any, tag: str, begun: bool) -> None:
    done = run([], "--tags", f"{tag},always", "--list-tasks", stages=("set_up_monitoring",))
    output = done.output
    assert "Set up the host's exporters" in output
    assert ("Set up the servers\tTAGS: [monitoring]" in output) is begun, output


def test_log_shipping_that_fails_everywhere_is_told_in_the_report_and_ends_no_run(run: Any) -> None:
    wish = json.dumps({"log_shipper_enabled": True, "log_shipper_urls": ["http://192.0.2.1:9200"], **BROKEN})
    done = run(play(GOING_ON) + REPORT, "--extra-vars", wish, stages=("ship_logs",))
    output = done.output
    assert [node for node in NODES if f"node {node}" not in output] == [], output
    assert [node for node in NODES if f"{node}: logs are not shipped: " not in told(output)] == [], output
    assert done.code != 0


@pytest.mark.parametrize(
    ("stage", "roles"),
    [
        ("set_up_cluster", {"Exporters | Set them up"}),
        ("ship_logs", {"Log shipper"}),
    ],
)
def test_roles_beside_kafka_run_where_a_failure_is_rescued(stage: str, roles: set[str]) -> None:
    tasks = [
        task
        for one in plays(STAGES / f"{stage}.yml")
        for block in one.get("tasks", ())
        if "rescue" in block and not one.get("any_errors_fatal")
        for task in block["block"]
    ]
    assert {task["name"] for task in tasks} == roles


@pytest.mark.parametrize("stage", sorted(path.stem for path in STAGES.glob("*.yml")))
def test_a_rescue_is_never_everybodys(stage: str) -> None:
    """In a play with any_errors_fatal a failure on one host sends all others into its rescue."""
    for one in plays(STAGES / f"{stage}.yml"):
        for task in one.get("tasks", ()):
            if "rescue" in task and one.get("any_errors_fatal") and one.get("serial") != 1 and not task.get("run_once"):
                assert task.get("any_errors_fatal") is False, task["name"]


@pytest.mark.parametrize(
    "name",
    ["kafka_lock/tasks/hold", "kafka_lock/tasks/release", "kafka_roll/tasks/silence", "kafka_roll/tasks/unsilence"],
)
def test_another_host_that_is_silent_ends_no_play(name: str) -> None:
    """With any_errors_fatal Ansible silently ends the play at an unreachable host, even with ignore_unreachable."""
    for task in yaml.safe_load((ROOT / f"roles/{name}.yml").read_text(encoding="utf-8")):
        if "delegate_to" in task:
            assert (task["ignore_unreachable"], task["any_errors_fatal"], task["failed_when"]) == (True, False, False)


# --- A group means one thing. ---
def test_a_group_that_a_run_makes_has_one_meaning() -> None:
    places: dict[str, set[str]] = {}
    for path in [*PLAYBOOKS.rglob("*.yml"), *ROOT.glob("roles/kafka*/tasks/*.yml")]:
        text = path.read_text(encoding="utf-8")
        made = re.findall(r"^ +key: (.+)$", text, re.MULTILINE) + re.findall(r"groups: \[(.+)\]", text)
        for name in re.findall(r"kafka_\w+", " ".join(made)):
            if not name.startswith("kafka_look"):
                places.setdefault(name, set()).add(path.name)
    assert {name: sorted(files) for name, files in places.items() if not name.startswith("__")} == {
        "kafka_checked": ["accept_hosts.yml"],
        "kafka_seen": ["status.yml"],
        "kafka_found": ["backup.yml"],
        "kafka_reached": ["reach.yml"],
        "kafka_levels_read": ["log_levels.yml"],
        "kafka_roll_first": ["change.yml"],
        "kafka_roll_last": ["change.yml"],
        "kafka_roll_together": ["change.yml"],
        "kafka_roll_apart": ["check_batch.yml"],
        "kafka_roll_deferred": ["gate.yml"],
        "kafka_recovering": ["recover_quorum.yml"],
        "kafka_held": ["configure.yml"],
        "kafka_replaced": ["replace.yml"],
        "kafka_leaving": ["main.yml"],
        "kafka_retired_first": ["uninstall.yml"],
        "kafka_retired_last": ["uninstall.yml"],
    }


def test_changes_are_made_on_nodes_that_passed_preflight_only() -> None:
    """This also holds for log_levels.yml with a restart, which has reached other nodes earlier in the run."""
    assert "kafka_checked" not in (PLAYBOOKS / "log_levels.yml").read_text(encoding="utf-8")
    groups = {"kafka_levels_read", "kafka_reached", "kafka_seen"}
    for path in [
        STAGES / f"{name}.yml" for name in ("set_up_cluster", "change", "settle", "plan_changes", "log_levels_restart")
    ]:
        assert not groups & set(re.findall(r"\w+", path.read_text(encoding="utf-8"))), path
