"""The filter that writes a text into a format."""

from __future__ import annotations

import inspect

import pytest
from ansible.errors import AnsibleFilterError

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import written_as
from ansible_collections.kraftops.kafka.plugins.module_utils._files.formats import WRITERS
from tools.record.filter_signatures import list_choices


def test_values_that_are_no_text() -> None:
    assert [written_as(value, "ini_value") for value in (True, "False", 12, "a b")] == ["true", "false", "12", "a b"]
    assert written_as(8080, "systemd_argument") == "8080"
    with pytest.raises(AnsibleFilterError, match="single line"):
        written_as("a\nb", "systemd_text")


def test_every_format_is_a_declared_choice() -> None:
    assert list_choices(inspect.signature(written_as).parameters["format"]) == list(WRITERS)
