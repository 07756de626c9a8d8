"""No group misses a message that nobody has given up, whatever has happened to its mirror.

KRAFTOPS_MIRROR_STORIES sets how many seeds are tried.
"""

from __future__ import annotations

import os

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import comparison, partition_log
from tests.unit.plugins.module_utils._switch_over.years import Years

STORIES, AT_ONCE = int(os.environ.get("KRAFTOPS_MIRROR_STORIES", "300")), 50


@pytest.mark.parametrize("first", range(0, STORIES, AT_ONCE))
def test_the_promise_holds_and_the_advice_ends(first):
    for seed in range(first, first + AT_ONCE):
        with pytest.MonkeyPatch.context() as patch:
            if seed % 2:
                # So that these short logs are sampled as long ones are.
                patch.setattr(comparison, "WINDOW", 12)
                patch.setattr(comparison, "SAMPLE", 6)
                patch.setattr(partition_log, "FAR", 200)
            years = Years(patch, seed)
            try:
                years.live()
            except AssertionError as error:
                pytest.fail("\n".join([*years.sites.story, f"seed {seed}: {error}"]))
