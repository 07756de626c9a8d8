"""By default, Hypothesis fails a test whose examples are slow to generate or to run."""

from __future__ import annotations

from contextlib import suppress

with suppress(ImportError):  # the oldest and the newest ansible-core run only tests that do not need it
    from hypothesis import HealthCheck, settings

    settings.register_profile("any speed", deadline=None, suppress_health_check=[HealthCheck.too_slow])
    settings.load_profile("any speed")
