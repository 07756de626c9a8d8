# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A step of a component's set-up, run by its own module or compared together with others."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._base.errors import InputError
from .._results.task import TaskResult


class ActionsResult(TaskResult, total=False):
    """The result of a step that describes each of its changes in one line."""

    actions: list[str]
    diff: dict[str, str]


class StepError(Exception):
    """A step cannot be compared; the message is what its module would fail with."""


class ComparedStep(AnsibleModule):
    """One of several steps in the process of another module: it changes nothing, and its failure ends only itself."""

    def __init__(self, module: AnsibleModule, arguments: dict[str, Any]) -> None:
        """Take over everything but the arguments from the module of this process."""
        self.__dict__.update(module.__dict__)
        self.params, self.check_mode = arguments, True

    def fail_json(self, msg: str, **_more: Any) -> None:
        """End the step."""
        raise StepError(msg)


@contextmanager
def report_errors(module: AnsibleModule) -> Iterator[None]:
    """Fail the module with a message, not a traceback, after invalid input, a failed program, or an error such as a full disk."""
    try:
        yield
    except OSError as error:
        module.fail_json(msg=describe_error(error))
    except InputError as problem:
        module.fail_json(msg=f"{problem}.")


def give_warning(module: AnsibleModule, name: str, text: str) -> int:
    """Show a warning with its name, unless the option `acknowledged` has that name. Return how many are only to be counted."""
    if name in module.params["acknowledged"]:
        return 1
    module.warn(f"{text} [{name}]")
    return 0


def finish_step(module: AnsibleModule, action: Callable[[AnsibleModule], Mapping[str, object]]) -> None:
    """End a module with the result of its step."""
    with report_errors(module):
        result = action(module)
    module.exit_json(**result)


def describe_error(error: OSError) -> str:
    """Return the message for an error of the operating system, or for a program that failed or took too long."""
    return f"{error.filename or 'A file'}: {error.strerror}. Fix this and run again." if error.strerror else str(error)
