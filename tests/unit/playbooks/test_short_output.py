"""The callback `short` in real runs: what it leaves out, and what it never hides."""

from __future__ import annotations

import re

import pytest

from tests.lab.answers import COMPARE, Record
from tests.unit.playbooks.conftest import NODES, ROOT

EXAMPLE = ROOT / "inventories/example"
TOLERANCE = "tolerates the loss of"
HOSTS = "[kafka]\n" + "".join(f"{name} ansible_connection=local\n" for name in "abc") + "gone\n"


@pytest.fixture(autouse=True)
def short(environment):
    environment["ANSIBLE_STDOUT_CALLBACK"] = "kraftops.kafka.short"
    environment["ANSIBLE_CALLBACK_PLUGINS"] = str(ROOT / "tests/unit/playbooks/callbacks")


@pytest.fixture
def play(validate, tmp_path):
    def run(text, *arguments):
        (tmp_path / "hosts").write_text(HOSTS)
        (tmp_path / "play.yml").write_text(text)
        python = ("-e", "ansible_python_interpreter={{ansible_playbook_python}}")
        return validate(tmp_path / "hosts", *python, *arguments, playbook=str(tmp_path / "play.yml"))

    return run


@pytest.mark.parametrize(
    ("playbook", "last"),
    [("site.yml", "orders: no node was set up or restarted."), ("playbooks/status.yml", "broker-3")],
)
def test_a_run_without_changes_fits_on_a_screen(replay, playbook, last):
    run = replay(playbook)
    assert run.code == 0, run.output
    assert len(run.output.splitlines()) <= 30, run.output
    assert last in run.output
    assert TOLERANCE not in run.output
    assert run.output.endswith("Finished: changed nothing.\n")


def test_a_plan_has_one_file_on_a_line_and_says_what_a_cluster_survives(replay):
    lines = ["change /etc/a", "restart kafka_mtail.service", "write /etc/b"]
    differs = {"components": {"mtail": {"changed": True, "lines": lines, "steps": {}}}}
    run = replay("playbooks/plan.yml", changes=[Record("component_info", ["broker-1"], differs, {"task": COMPARE})])
    assert "broker-1: mtail: restart kafka_mtail.service\n  change /etc/a\n  write /etc/b\n" in run.output
    assert TOLERANCE in run.output
    assert "no host was changed" in run.output


def test_a_host_that_does_not_answer_is_named_once_and_at_the_end(replay):
    run = replay("site.yml", "--tags", "host", dies={NODES[2]: "Preflight | Read this host"})
    assert run.output.count("UNREACHABLE: controller-3: ") == 1
    outcome, step, command = run.output.splitlines()[-3:]
    assert outcome.endswith("FAILED (see above): changed nothing; could not reach controller-3.")
    assert step == "Next: Make controller-3 reachable, then run again:"
    assert command.endswith("site.yml --tags host")


def test_verbose_output_is_that_of_ansible(validate, environment):
    ours = validate(EXAMPLE, "-v").output
    environment["ANSIBLE_STDOUT_CALLBACK"] = "default"
    assert "PLAY RECAP" in ours
    assert ours == validate(EXAMPLE, "-v").output


def test_nothing_that_matters_is_hidden(play, tmp_path):
    (tmp_path / "library").mkdir()
    (tmp_path / "library/warns.py").write_text(
        "from ansible.module_utils.basic import AnsibleModule\n"
        "module = AnsibleModule({})\nmodule.warn('the disk is slow')\nmodule.exit_json()\n"
    )
    done = play(
        f"""
- name: Quiet
  hosts: a
  gather_facts: false
  tasks: [{{set_fact: {{x: 1}}}}]
- name: Loud
  hosts: a,b,c
  gather_facts: false
  tasks:
    - {{name: Warn, warns: {{}}, run_once: true}}
    - {{name: Note, debug: {{msg: look here}}}}
    - {{name: Write, copy: {{content: "new\\n", dest: {tmp_path}/file}}, run_once: true}}
    - {{name: Items, fail: {{msg: "no {{{{ item }}}}"}}, loop: [x], ignore_errors: true, when: inventory_hostname == 'a'}}
    - {{name: Secret, raw: "echo {{{{ secret }}}}; false", no_log: true, ignore_errors: true, run_once: true}}
    - {{name: Break, raw: echo first; echo second >&2; false}}
""",
        *("--diff", "-e", "secret=hunter2"),
    )
    assert done.code == 2
    assert "Quiet" not in done.output
    assert "hunter2" not in done.output
    once = ["Loud", "the disk is slow", "look here", "diff on a: Write", "+new", "changed a: Write", "item x: no x"]
    once += ["FAILED on a (ignored): Secret", ": Break", "first", "second", "FAILED (see above): changed a."]
    assert [text for text in once if done.output.count(text) != 1] == [], done.output
    assert len(re.findall(r"the same on [abc], [abc]\n", done.output)) == 2


def test_a_long_wait_names_the_node_of_the_whole_roll(play):
    turn = """
- name: Restart
  hosts: "{{ groups['kafka_roll_%s'] }}"
  serial: 1
  gather_facts: false
  tasks:
    - name: Wait | Wait for it
      raw: "[ {{ inventory_hostname }} != c ] || { touch later; timeout 300 sh -c 'until grep -q so.far stdout; do sleep 0.1; done'; }"
      changed_when: false
"""
    order = """
- hosts: a
  gather_facts: false
  tasks:
    - add_host: {name: "{{ item[0] }}", groups: "kafka_roll_{{ item[1] }}"}
      loop: [[b, first], [a, first], [c, last]]
      changed_when: false
"""
    lines = [line[8:] for line in play(order + turn % "first" + turn % "last").output.splitlines()]
    turns = [f"Restart: {host} (node {place} of 3)" for place, host in enumerate("bac", 1)]
    assert [line for line in lines if line.startswith("Restart")] == turns
    assert any(re.fullmatch(r"  c \(node 3 of 3\): Wait for it \(13 s so far\)", line) for line in lines), lines


@pytest.mark.parametrize(
    ("playbook", "last"),
    [
        ("users", "orders: has no TLS, so it has no users; nothing was changed."),
        ("certificates", "No certificate of a running node was due for renewal, so none was renewed."),
    ],
)
def test_a_playbook_with_nothing_to_do_says_so_last(replay, playbook, last):
    run = replay(f"playbooks/{playbook}.yml")
    assert run.output.splitlines()[-2] == last, run.output
