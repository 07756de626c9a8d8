#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that this host can load the keys of token issuers."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_oauth_check
short_description: Check that this host can load the keys of token issuers
version_added: 0.2.0
description:
  - A broker with the mechanism OAUTHBEARER loads the keys once when it starts, and does not start without them.
  - Changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  sources:
    description: Where the keys are.
    type: list
    elements: dict
    required: true
    suboptions:
      url: {description: "An address that begins with C(https:), C(http:) or C(file:).", type: str, required: true}
      ca_file: {description: The CA of the server; empty for the CAs that this host trusts., type: str, default: ""}
      verify: {description: Whether to verify the server's certificate., type: bool, default: true}
      proxy: {description: The proxy for an https address; empty for none., type: str, default: ""}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Gate | Load the issuer's keys
  kraftops.kafka.kafka_oauth_check:
    sources: [{url: "https://sso.example.com/keys"}]
"""

RETURN = r"""
problems: {description: Why keys cannot be loaded., returned: failure, type: list, elements: str}
"""

import json
import ssl
from pathlib import Path
from urllib.parse import unquote, urlsplit

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.local_http import send_request
from ...module_utils._results.oauth import KeySource

TIMEOUT = 10
OK = 200
SOURCE = {
    "url": {"type": "str", "required": True},
    "ca_file": {"type": "str", "default": ""},
    "verify": {"type": "bool", "default": True},
    "proxy": {"type": "str", "default": ""},
}


def load_text(source: KeySource) -> str:
    """Return the document at a source; raise OSError."""
    if source["url"].startswith("file:"):
        return Path(unquote(urlsplit(source["url"]).path)).read_text(encoding="utf-8", errors="replace")
    # Unlike the default context of Python 3.13, this one is as tolerant of incomplete certificates as Java is.
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    if not source["verify"]:
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    elif source["ca_file"]:
        context.load_verify_locations(source["ca_file"])
    else:
        context.load_default_certs()
    answer = send_request("GET", source["url"], TIMEOUT, context, proxy=source["proxy"])
    if answer.status != OK:
        raise OSError(f"the server answered with status {answer.status}")
    return answer.text


def find_problem(source: KeySource) -> str:
    """Return why a source has no keys, or an empty string."""
    try:
        has_keys = any("kty" in key for key in json.loads(load_text(source))["keys"])
    except OSError as problem:
        return f"{source['url']}: {getattr(problem, 'reason', None) or problem}"
    except (ValueError, TypeError, KeyError):
        has_keys = False
    return "" if has_keys else f"{source['url']}: the document there is not a JSON Web Key Set with at least one key"


def main() -> None:
    """Run the module."""
    options = {"sources": {"type": "list", "elements": "dict", "required": True, "options": SOURCE}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    if problems := list(filter(None, map(find_problem, module.params["sources"]))):
        module.fail_json(
            msg=f"Kafka was not stopped, because it would not start again without the keys of the token issuer: {'; '.join(problems)}. "
            "Make the issuer reachable from this host, correct jwks_url or ca_file, or save the keys in a file and set jwks_file.",
            problems=problems,
        )
    module.exit_json(changed=False)


if __name__ == "__main__":
    main()
