"""The filter that writes a text into a format."""

from __future__ import annotations

import pytest
import yaml
from ansible.errors import AnsibleFilterError

from ansible_collections.kraftops.kafka.plugins.filter.internal import _written_as as plugin
from ansible_collections.kraftops.kafka.plugins.module_utils._files.formats import WRITERS


def test_values_that_are_no_text() -> None:
    written_as = plugin.FilterModule().filters()["_written_as"]
    assert [written_as(value, "ini_value") for value in (True, "False", 12, "a b")] == ["true", "false", "12", "a b"]
    assert written_as(8080, "systemd_argument") == "8080"
    with pytest.raises(AnsibleFilterError, match="single line"):
        written_as("a\nb", "systemd_text")


def test_every_format_is_documented() -> None:
    assert yaml.safe_load(plugin.DOCUMENTATION)["options"]["format"]["choices"] == list(WRITERS)
