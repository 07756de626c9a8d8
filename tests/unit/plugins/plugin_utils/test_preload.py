"""What the main process loads for the workers takes effect in Ansible's own templates, and hides no plugin."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

from ansible_collections.kraftops.kafka.plugins.plugin_utils._preload import TASKS

ROOT = Path(__file__).resolve().parents[4]
START = """
import json, os, sys
from ansible import constants
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import action_loader, filter_loader, init_plugin_loader
from ansible.template import Templar
init_plugin_loader()
action_loader.get("kraftops.kafka.host_info", class_only=True)
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_steps import load_variables
"""


def ask_ansible(code):
    """Return what code prints as JSON. It runs in a process of its own, because the preload cannot be undone."""
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections")}
    command = [sys.executable, "-c", START + code]
    return json.loads(subprocess.check_output(command, env=environment, stdin=subprocess.DEVNULL))


def test_the_code_of_a_role_variable_is_shared():
    code = """
value = Templar(DataLoader(), {"__mtail_programs": "/here"}).template(load_variables("mtail")["__mtail_program"])
print(json.dumps([value, sum(name.startswith("template-") for name in os.listdir(constants.DEFAULT_LOCAL_TMP))]))
"""
    assert ask_ansible(code) == ["/here/kafka_log.mtail", 1]


def test_a_role_that_is_loaded_later_can_replace_a_filter_of_jinja(tmp_path):
    plugin = "class FilterModule:\n    def filters(self):\n        return {'length': lambda value: 'mine'}\n"
    (tmp_path / "mine.py").write_text(plugin)
    code = f"""
filter_loader.add_directory({str(tmp_path)!r})
print(json.dumps(filter_loader.get("length").j2_function([])))
"""
    assert ask_ansible(code) == "mine"


def test_the_listed_tasks_exist():
    paths = [ROOT / "roles" / role / f"{name}.yml" for role, names in TASKS.items() for name in names]
    assert [path for path in paths if not path.is_file()] == []
