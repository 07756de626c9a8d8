"""A template's output stays text on every ansible-core. Versions before 2.19 turn text that looks like Python into data."""

import json

TEXTS = ['{"topic": "a"}\n', '["a", 1]\n', "True"]


def test_output_that_looks_like_data_stays_text(validate, tmp_path):
    tasks = []
    for number, text in enumerate(TEXTS):
        template = tmp_path / f"{number}.j2"
        template.write_text("{{ '' }}" + text)
        rendered = f"lookup('kraftops.kafka.template_text', '{template}')"
        checks = [f"{rendered} is string", f"{rendered} | length == {len(text)}"]
        tasks.append({"ansible.builtin.assert": {"that": checks}})
    play = tmp_path / "play.yml"
    play.write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    done = validate(None, playbook=str(play))
    assert done.code == 0, done.output
    assert "DEPRECATION" not in done.output
