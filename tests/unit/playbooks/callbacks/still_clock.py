"""Stop the clock of the callback `short`, which prints more in a slow run. A file named `later` moves it on by 13 seconds."""

from __future__ import annotations

import os
import time
from types import SimpleNamespace

from ansible.plugins.callback import CallbackBase

from ansible_collections.kraftops.kafka.plugins.callback import short


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "still_clock"

    def __init__(self) -> None:
        super().__init__()
        now = time.monotonic()
        short.time = SimpleNamespace(monotonic=lambda: now + 13 * os.path.exists("later"), sleep=time.sleep)
