# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the index template for Kafka's events on a search server up to date."""

from __future__ import annotations

import json
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._log_shipping.search import Search, SearchRefusedError, UnreachableError, same_words

ARGUMENTS: dict[str, Any] = {
    "urls": {"type": "list", "elements": "str", "required": True},
    "user": {"type": "str", "default": ""},
    "password": {"type": "str", "default": "", "no_log": True},
    "ca_file": {"type": "str", "default": ""},
    "name": {"type": "str", "required": True},
    "template": {"type": "dict", "required": True},
    "require": {"type": "bool", "default": False},
    "timeout": {"type": "int", "default": 10},
}


def compare_template(module: AnsibleModule, search: Search) -> dict[str, Any]:
    """Compare the templates, and update the server's if they differ."""
    name, wanted = module.params["name"], same_words(module.params["template"])
    found = search.template(name)
    before = same_words(found) if found is not None else None
    changed = before != wanted
    if changed and not module.check_mode:
        search.put_template(name, module.params["template"])
    texts = {
        side: json.dumps(value, indent=2, sort_keys=True) + "\n" if value is not None else ""
        for side, value in (("before", before), ("after", wanted))
    }
    header = f"index template {name} at {search.url}"
    return {"changed": changed, "diff": {**texts, "before_header": header, "after_header": header}}


def put_template(module: AnsibleModule) -> dict[str, Any]:
    """Update the template if a server answers, and return the module's result."""
    given = module.params
    search = Search(given["urls"], given["user"], given["password"], given["ca_file"], given["timeout"])
    try:
        return {"reachable": True, **compare_template(module, search), "url": search.url}
    except SearchRefusedError as refused:
        module.fail_json(msg=str(refused))
    except UnreachableError as silent:
        if given["require"]:
            module.fail_json(msg=f"{silent} log_shipper_require is true, so this is an error.")
        module.warn(
            f"{silent} The log shipper will start in a later run when one answers; until then, the events remain in Kafka's log files."
        )
    return {"changed": False, "reachable": False, "url": ""}
