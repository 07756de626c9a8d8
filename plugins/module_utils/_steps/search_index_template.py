# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the index template for Kafka's events on a search server up to date."""

from __future__ import annotations

import json
from typing import Any, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._log_shipping.search import Search, SearchRefusedError, UnreachableError, same_words
from .._results.task import TaskResult

ARGUMENTS = {
    "urls": {"type": "list", "elements": "str", "required": True},
    "user": {"type": "str", "default": ""},
    "password": {"type": "str", "default": "", "no_log": True},
    "ca_file": {"type": "str", "default": ""},
    "name": {"type": "str", "required": True},
    "template": {"type": "dict", "required": True},
    "require": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 10},
}


class TemplateOptions(TypedDict):
    """The options of search_index_template."""

    urls: list[str]
    user: str
    password: str
    ca_file: str
    name: str
    template: dict[str, Any]
    require: bool
    timeout: int


class TemplateResult(TaskResult, total=False):
    """The result of search_index_template."""

    reachable: bool
    url: str
    diff: dict[str, str]


def compare_template(module: AnsibleModule, search: Search) -> TemplateResult:
    """Compare the templates, and update the server's if they differ."""
    params: TemplateOptions = module.params
    name, wanted = params["name"], same_words(params["template"])
    stored = search.template(name)
    before = same_words(stored) if stored is not None else None
    changed = before != wanted
    if changed and not module.check_mode:
        search.put_template(name, params["template"])
    texts = {
        side: json.dumps(value, indent=2, sort_keys=True) + "\n" if value is not None else ""
        for side, value in (("before", before), ("after", wanted))
    }
    header = f"index template {name} at {search.url}"
    return {"changed": changed, "diff": {**texts, "before_header": header, "after_header": header}}


def put_template(module: AnsibleModule) -> TemplateResult:
    """Update the template if a server answers, and return the module's result."""
    params: TemplateOptions = module.params
    search = Search(params["urls"], params["user"], params["password"], params["ca_file"], params["timeout"])
    try:
        return {"reachable": True, **compare_template(module, search), "url": search.url}
    except SearchRefusedError as refused:
        module.fail_json(msg=str(refused))
    except UnreachableError as silent:
        if params["require"]:
            module.fail_json(msg=f"{silent} log_shipper_require is true, so this is an error.")
        module.warn(
            f"{silent} The log shipper will start in a later run when one answers; until then, the events remain in Kafka's log files."
        )
    return {"changed": False, "reachable": False, "url": ""}
