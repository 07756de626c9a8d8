#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set the log levels of a running Kafka node, and read them back."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_log_levels
short_description: Set the log levels of a running Kafka node, and read them back
version_added: 0.1.0
description:
  - Sets the declared level of every logger on the node, live and without a restart, and reads the levels back. Works on brokers and
    controllers, on Kafka 3.9 and 4.x.
  - Loggers that are not declared (any more) inherit from their parent again. Active temporary levels are kept.
  - Skips loggers that do not exist on the node, and returns them in RV(missing_loggers). The log configuration creates declared
    loggers, on 4.x within seconds, on 3.9 at the next start.
  - Does not fail if the node is down or does not answer, or if a file cannot be written; see RV(reason). If the node is down, its log
    configuration is still written. If the node answers and refuses a level, restores the files and fails.
  - Runs on the node's own host.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff, kraftops.kafka.connection.address]
options:
  node_id: {description: The node's id., type: int, required: true}
  path:
    description: The log configuration of the node.
    type: path
    required: true
  content:
    description: The desired content of O(path), written only if it differs.
    type: str
  declared:
    description:
      - The declared levels by logger, as in O(content). All other loggers inherit.
      - Kept in C(loggers.json) beside O(path) for the commands on the host. Without this option, the levels in that file apply.
    type: dict
  temporary:
    description:
      - Levels by logger that end after O(ttl) seconds, in addition to active ones.
      - An empty dictionary ends all temporary levels of the node now. Without this option they are left unchanged.
    type: dict
  ttl:
    description: Seconds until the levels in O(temporary) end. A restart of Kafka ends them too.
    type: int
  log_dir:
    description: Directory of the node's own logs; if set, RV(log_filesystem) describes their file system.
    type: path
  await_reload:
    description:
      - Wait until the process has loaded a file that was just written; 4.x checks it every five seconds.
      - By default the module waits only if the levels would otherwise be lost.
    type: bool
    default: false
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Levels | Set the declared levels
  kraftops.kafka.kafka_log_levels:
    address: broker-1:9092
    node_id: 11
    path: /etc/kafka/log4j2.yaml
    content: "{{ (__kafka_model | kraftops.kafka.log_config(inventory_hostname)).content }}"
    declared: "{{ (__kafka_model | kraftops.kafka.log_config(inventory_hostname)).declared }}"

- name: Levels | Set a temporary level for half an hour
  kraftops.kafka.kafka_log_levels:
    address: broker-1:9092
    node_id: 11
    path: /etc/kafka/log4j2.yaml
    temporary: {kafka.server: DEBUG}
    ttl: 1800
"""

RETURN = r"""
answered: {description: Whether the node answered., returned: always, type: bool}
set_up: {description: Whether the host has a log configuration or a folder for it., returned: always, type: bool}
reason: {description: "Why the node did not answer, or what it refused; else empty.", returned: always, type: str}
why: {description: Deprecated name of RV(reason)., returned: with RV(reason), type: str}
version: {description: "The version of the running process; empty if unknown.", returned: always, type: str}
file_changed: {description: Whether the log configuration differed and was written., returned: always, type: bool}
loaded:
  description: Whether the process has loaded this log configuration (on 3.9, its appenders); null if the node did not answer.
  returned: always
  type: bool
changes:
  description:
    - The loggers whose C(live) level differed from the C(declared) one. C(live) is null if the logger did not exist.
    - For a temporary level, C(declared) is that level. Loggers that only inherit a change are omitted.
  returned: always
  type: list
  elements: dict
  sample: [{"logger": "kafka.server", "live": "INFO", "declared": "DEBUG", "temporary": false}]
missing_loggers:
  description: Loggers that do not exist on the node, each with the most similar existing ones.
  returned: always
  type: dict
  sample: {"kafka.sever": ["kafka.server"]}
unlisted: {description: Deprecated name of RV(missing_loggers)., returned: with RV(missing_loggers), type: dict}
log_filesystem:
  description: Mount point and space of the file system of O(log_dir), and the maximum size of the journal on it.
  returned: when O(log_dir) is given
  type: dict
temporary:
  description: The active temporary levels.
  returned: always
  type: list
  elements: dict
  sample: [{"logger": "kafka.server", "level": "DEBUG", "remaining_seconds": 1800}]
"""

import contextlib
import functools
import json
import os
import time
from typing import Optional, TypedDict

from ...module_utils._admin.configs import RefusedError
from ...module_utils._admin.module import ADDRESS, KafkaModule
from ...module_utils._admin.node import AdminError, LibraryError
from ...module_utils._base.programs import run_program
from ...module_utils._deprecated.results import with_old_names
from ...module_utils._files.atomic import replace_file
from ...module_utils._files.compare import Difference, read_text
from ...module_utils._host import log_filesystem as _log_filesystem
from ...module_utils._logging import declared_file
from ...module_utils._logging import temporary as temporary_levels
from ...module_utils._logging.levels import find_marker
from ...module_utils._logging.node_levels import NodeLevels, Outcome, Request
from ...module_utils._logging.temporary_end import UNIT, build_timer_command
from ...module_utils._results.log_levels import ChangedLevel, LogLevelsResult
from ...module_utils._steps.step import report_errors


class LevelsOptions(TypedDict):
    """The options that say which files to write and which levels to set."""

    path: str
    content: Optional[str]
    declared: Optional[dict[str, str]]
    temporary: Optional[dict[str, str]]
    ttl: Optional[int]
    await_reload: bool


def start_timer(module: KafkaModule, until: float) -> None:
    """Start a systemd timer on this host that ends temporary levels, independent of the control node."""
    unit = "/etc/systemd/system/" + UNIT.format("")
    if not os.path.exists(unit):
        module.fail_json(
            msg=f"{unit} does not exist, so nothing would end temporary levels. Run kraftops.kafka.site first."
        )
    with report_errors(module):
        done = run_program(*build_timer_command(until, time.time()))
    if done.code:
        module.fail_json(msg=f"Cannot start the timer that ends temporary levels; no level was set: {done.reason}")


def diff_levels(changes: list[ChangedLevel]) -> dict[str, str]:
    """Return the levels for Ansible's `--diff`, one line per logger."""
    return {
        "before_header": "live levels",
        "after_header": "live levels",
        "before": "".join(f"{change['logger']}={change['live'] or '(new)'}\n" for change in changes),
        "after": "".join(
            f"{change['logger']}={change['declared']}{' (temporary)' if change['temporary'] else ''}\n"
            for change in changes
        ),
    }


def compare_files(params: LevelsOptions) -> tuple[Difference, Difference]:
    """Compare the log configuration, and the declared levels beside it, with the desired content."""
    path, declared = params["path"], params["declared"]
    levels_path = os.path.join(os.path.dirname(path), declared_file.NAME)
    levels_text = None if declared is None else declared_file.render_declared_levels(declared)
    return _compare(path, params["content"]), _compare(levels_path, levels_text)


def _compare(path: str, content: Optional[str]) -> Difference:
    """Compare a file with the desired content; without `content`, it is left unchanged."""
    before = read_text(path)
    return Difference(path, before, (before or "") if content is None else content)


def find_obstacle(*files: Difference) -> str:
    """Return why the log levels cannot be set on this host, if so."""
    for file in files:
        if not file.after or not os.path.isdir(os.path.dirname(file.path)):
            return f"{file.path} does not exist; run kraftops.kafka.site to set up this host"
    return ""


def write_files(*files: Difference) -> str:
    """Write the files that differ; stop at the first error and return it."""
    for file in files:
        try:
            if file.changed:
                replace_file(file.path, file.after)
        except OSError as problem:
            return f"cannot write {file.path}: {problem.strerror}"
    return ""


def restore_files(*files: Difference) -> None:
    """Restore files after a refusal: a running node would load the new levels from them some seconds later."""
    write_files(*(Difference(file.path, file.after, file.before) for file in files if file.before))


def build_result(config: Difference, outcome: Outcome, levels_changed: bool = False) -> LogLevelsResult:
    """Return the module's result; `levels_changed` is for the file of declared levels, whose diff would be redundant."""
    changes = outcome.changes
    diffs = [config.as_diff()] if config.changed else []
    return {
        "changed": bool(config.changed or levels_changed or changes or outcome.temporary_changed),
        "file_changed": config.changed,
        "diff": [*diffs, diff_levels(changes)] if changes else diffs,
        **outcome.as_result(),
    }


def run(module: KafkaModule) -> LogLevelsResult:
    """Write the files, set the levels, and return the module's result."""
    params: LevelsOptions = module.params
    config, levels_file = compare_files(params)
    obstacle = find_obstacle(config, levels_file) or ("" if module.check_mode else write_files(config, levels_file))
    if obstacle:
        # Reported like a node that is down, so that a full disk does not stop the change on other nodes.
        return build_result(Difference(config.path, "", ""), Outcome(reason=obstacle, set_up=False))
    request = Request(
        path=config.path,
        declared=params["declared"] or json.loads(levels_file.after),
        marker=find_marker(config.after),
        temporary=params["temporary"],
        ttl=params["ttl"] or 0,
        await_reload=params["await_reload"],
        check_mode=module.check_mode,
    )
    outcome = ask_node(module, request)
    result = build_result(config, outcome, levels_file.changed)
    if outcome.refused:
        if not module.check_mode:
            restore_files(config, levels_file)
        module.fail_json(msg=f"refused: {result['reason']}", **with_old_names(result))
    return result


def ask_node(module: KafkaModule, request: Request) -> Outcome:
    """Set the levels on the node; without an answer, the outcome says why."""
    identity = module.read_address(), module.params["node_id"]
    node = NodeLevels(identity, request, functools.partial(start_timer, module))
    try:
        with contextlib.nullcontext() if module.check_mode else temporary_levels.lock_state():
            return node.apply(time.time())
    except RefusedError as problem:
        return Outcome(answered=True, refused=[problem.said])
    except (AdminError, LibraryError) as problem:
        return Outcome(reason=str(problem))


def set_levels(module: KafkaModule) -> LogLevelsResult:
    """Set the levels, and describe the file system of the node's own logs if requested."""
    log_dir = module.params["log_dir"]
    filesystem = _log_filesystem.log_filesystem(log_dir) if log_dir else None
    result = run(module)
    if filesystem:
        result["log_filesystem"] = filesystem
    return result


def main() -> None:
    """Run the module."""
    options = {
        **ADDRESS,
        "node_id": {"type": "int", "required": True},
        "path": {"type": "path", "required": True},
        "content": {"type": "str"},
        "declared": {"type": "dict"},
        "temporary": {"type": "dict"},
        "ttl": {"type": "int"},
        "log_dir": {"type": "path"},
        "await_reload": {"type": "bool", "default": False},
    }
    KafkaModule(options, required_together=[("content", "declared")]).run_action(
        lambda module: with_old_names(set_levels(module))
    )


if __name__ == "__main__":
    main()
