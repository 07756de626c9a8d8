#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep one pinned artifact installed in its versioned folder."""

from __future__ import annotations

DOCUMENTATION = r"""
module: artifact_install
short_description: Keep a pinned artifact installed in its versioned folder
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
description:
  - Installs one component and version of the artifact catalogue as C(<root>/<component>/<component>-<version>).
  - Verifies the digest of the artifact before unpacking it, and the content of the installed files in every run.
    Modified or damaged files are restored.
  - Replaces the old folder as a whole; after a failure, the previous installation is unchanged.
  - Refuses an unknown component, version or architecture, and an artifact without a digest.
options:
  component:
    description: Name of the component in the catalogue, C(packaging/catalogue.yml) of this collection.
    type: str
    required: true
  version:
    description: Version of the component.
    type: str
    required: true
  source:
    description:
      - Where the artifact comes from.
      - V(official) is the address in the catalogue; the host downloads it. Python wheels are fetched with pip on the control node.
      - C(https://…) is a mirror that has the official file names in one folder; the host downloads from there.
      - C(file:///…) is a folder on the host with the official file names.
      - C(/…) is a folder on the control node, either created by C(make artifacts) (with its C(manifest.json)) or with the official
        files; the file is copied to the host.
    type: str
    default: official
  catalogue:
    description:
      - Components, versions and digests to add to the catalogue, or to replace in it.
      - Same shape as C(components) in C(packaging/catalogue.yml).
    type: dict
    default: {}
  optional:
    description: Whether an artifact that the folder's manifest declares missing is reported (RV(available) is false) instead of failing.
    type: bool
    default: false
  root:
    description: Folder that holds the components.
    type: path
    default: /opt
  proxy:
    description: Address of the HTTP proxy through which the host downloads. By default, the variable C(host_download_proxy).
    type: str
  work_dir:
    description: Existing folder on the same file system in which to download and unpack. By default, C(<root>/<component>).
    type: path
  listed_in:
    description: The variable that lists this plug-in, and may have its login. Otherwise, only C(kafka_artifacts) gets a login.
    type: str
  no_proxy: {description: The variable C(host_download_no_proxy). Set by the action plugin., type: list, elements: str}
  username: {description: The user name for O(source). Set by the action plugin., type: str}
  password: {description: The password for O(source). Set by the action plugin., type: str}
  plan:
    description: The installation plan for each architecture. Set by the action plugin.
    type: dict
  upload:
    description: Path on the host of the file that the action plugin copied. Set by the action plugin.
    type: path
attributes:
  check_mode:
    description: Predicts the change without downloading or copying anything.
    support: full
  diff_mode:
    description: Shows version and digest before and after.
    support: full
author:
  - The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Install Prometheus from its official address
  kraftops.kafka.artifact_install:
    component: prometheus
    version: 3.13.4

- name: Install a version that is not in the catalogue, from a mirror
  kraftops.kafka.artifact_install:
    component: node_exporter
    version: 1.13.0
    source: https://mirror.example.com/kafka
    catalogue:
      node_exporter:
        versions:
          "1.13.0":
            digests:
              amd64: sha256:0000000000000000000000000000000000000000000000000000000000000000

- name: Install Grafana if the staged folder has it
  kraftops.kafka.artifact_install:
    component: grafana
    version: 13.2.3
    source: /srv/artifacts
    optional: true
  register: grafana
"""

RETURN = r"""
path:
  description: The versioned folder.
  type: str
  returned: success
  sample: /opt/prometheus/prometheus-3.13.4
available:
  description: Whether the artifact is available; false only with O(optional=true).
  type: bool
  returned: success
reason:
  description: Why it is not available, or why it was installed.
  type: str
  returned: success
  sample: prometheus has changed
origin:
  description: Where the artifact comes from.
  type: str
  returned: success
digest:
  description: SHA-256 of the installed key files; empty if nothing is installed yet (check mode).
  type: dict
  returned: success
  sample: {prometheus: 87f21a66f96c597a189cef8d640e8921b621fc17a9feff707c332c4f3b3ddd56}
packages:
  description: Deprecated; the roles install them. Debian packages that the program needs on this host.
  type: list
  elements: str
  returned: with RV(path)
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._artifact.install import InstallError
from ...module_utils._deprecated.artifact_packages import find_packages
from ...module_utils._host.info import operating_system
from ...module_utils._steps.artifact_install import ARGUMENTS, install_component


def main() -> None:
    """Run as a module."""
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    if not module.params["plan"]:
        module.fail_json(msg="kraftops.kafka.artifact_install runs through its action plugin only.")
    # Not in the task's environment, which is a part of the command line: the address may have a password.
    os.environ.update(
        dict.fromkeys(("http_proxy", "https_proxy"), module.params["proxy"]) if module.params["proxy"] else {}
    )
    if direct := module.params["no_proxy"]:
        os.environ["no_proxy"] = ",".join(f"[{host}]" if ":" in host else host for host in direct)
    try:
        packages = find_packages(module.params, operating_system())
        module.exit_json(**install_component(module.params, module.check_mode), packages=packages)
    except (InstallError, OSError) as error:
        label = f"{module.params['component']} {module.params['version']}"
        module.fail_json(msg=str(error) if str(error).startswith(label) else f"{label}: {error}")


if __name__ == "__main__":
    main()
