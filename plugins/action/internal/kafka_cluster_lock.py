# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module kafka_cluster_lock for this run, keep the lock, and find out whether the run that holds another lock has ended."""

from __future__ import annotations

import hashlib
import os
import shutil
import tempfile
from functools import partial
from typing import Any

from ansible import constants, context
from ansible.errors import AnsibleActionFail, AnsibleError
from ansible.plugins.action import ActionBase

from ...module_utils._results.lock import LockResult
from ...module_utils._run import lease as _lease
from ...module_utils._run.lock import describe_lock
from ...module_utils._run.owner import has_ended, is_gone, is_over, this_run

MODULE = "kraftops.kafka.kafka_cluster_lock"


class ActionModule(ActionBase):
    """Only the control node knows the identity of this run, and whether another run on it has ended."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> LockResult:
        """Return the module's result, with `text` for people."""
        super().run(tmp, task_vars)
        owner = this_run(context.CLIARGS.get("args") or ())
        if is_over():  # checked after this_run(), which would otherwise name a process that is already gone
            raise AnsibleActionFail("The run has ended in the meantime; its locks are left unchanged.")
        arguments = {**self._task.args, "owner": owner}
        lease = self._lease(task_vars or {})
        if arguments.get("state") == "released":
            _lease.let_go(lease)
        result = self._module(arguments, task_vars)
        other = result.get("refused")
        if other and has_ended(other, owner):
            result = self._module({**arguments, "replace": other["run"]}, task_vars)
        for lock in (result.get("refused"), result.get("replaced")):
            if lock:
                result["text"] = describe_lock(lock)
        if result.get("held") and not self._task.check_mode:
            again = partial(self._again, arguments, task_vars)
            _lease.keep_lock(
                lease,
                partial(is_gone, owner),
                partial(again, "renewed"),
                partial(self._give_back, arguments, task_vars),
            )
        return result

    def _module(self, arguments: dict[str, Any], task_vars: dict[str, Any] | None) -> LockResult:
        result: LockResult = self._execute_module(MODULE, module_args=arguments, task_vars=task_vars)
        return result

    def _lease(self, task_vars: dict[str, Any]) -> str:
        """Return the file for this host's lock in the run's temporary folder."""
        host = str(self._task.delegate_to or task_vars.get("inventory_hostname", ""))
        return os.path.join(constants.DEFAULT_LOCAL_TMP, "lease-" + hashlib.sha256(host.encode()).hexdigest()[:16])

    def _give_back(self, arguments: dict[str, Any], task_vars: dict[str, Any] | None) -> None:
        """Release the lock after the run has ended, from the process that keeps it.

        The run's temporary folder is removed when it ends, by ansible-playbook or by the first such process that is done. So
        each of them has its own.
        """
        run_folder = constants.DEFAULT_LOCAL_TMP
        os.makedirs(os.path.dirname(run_folder), mode=0o700, exist_ok=True)
        constants.DEFAULT_LOCAL_TMP = tempfile.mkdtemp(prefix="ansible-local-", dir=os.path.dirname(run_folder))
        try:
            self._again(arguments, task_vars, "released")
        finally:
            for folder in (constants.DEFAULT_LOCAL_TMP, run_folder):
                shutil.rmtree(folder, ignore_errors=True)

    def _again(self, arguments: dict[str, Any], task_vars: dict[str, Any] | None, state: str) -> bool:
        """Renew or release the lock from the process that keeps it; return whether this run may still hold it."""
        self._connection._shell.tmpdir = None  # the task's folder is gone
        try:
            result = self._module({**arguments, "state": state}, task_vars)
            return bool(result.get("held", True))
        except (AnsibleError, OSError):
            return True  # the host may be reachable again soon
        finally:
            self._clean()

    def _clean(self) -> None:
        try:
            self.cleanup(force=True)
        except (AnsibleError, OSError):
            return
