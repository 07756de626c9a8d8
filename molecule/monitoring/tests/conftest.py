"""What the tests of this claim share: Prometheus at twenty times its pace, a receiver of alerts, traffic, and unrest that lasts."""

from __future__ import annotations

import time
from collections.abc import Iterator

import pytest

from tests.lab.dashboards import Boards
from tests.lab.live import Live, figure, playbook
from tests.lab.load import Load
from tests.lab.metrics import Prometheus
from tests.lab.receiver import Receiver
from tests.lab.rehearsal import DECLARED, MONITORING, QUICK, Demo, SecondExporter, Unrest, assert_green, is_quick
from tests.lab.wire import Wire


def quicken(prometheus: Prometheus) -> None:
    """Give Prometheus its quick pace and Alertmanager its receivers, unless they have them."""
    if not is_quick(prometheus):
        assert_green(playbook(*MONITORING, *QUICK))


class Lasting:
    """What takes minutes to show, and so is begun before the first test. If a test uses it up, the next that needs it begins it again."""

    def __init__(self, live: Live, prometheus: Prometheus) -> None:
        """Begin the unrest, the traffic of the demo, and a load of known numbers, whose group leaves messages behind."""
        self.live, self.prometheus = live, prometheus
        self.unrest = Unrest(live)
        self.demo = Demo(live)
        self.demo.start()
        self._begin_load()

    def _begin_load(self) -> None:
        self.second: SecondExporter | None = SecondExporter(self.live, self.prometheus)
        self.load = Load(self.live)
        self.load.start()

    def _has_topic(self, name: str) -> bool:
        with Wire(self.live.brokers[0].endpoint) as wire:
            return name in wire.replicas()

    def remove_second_exporter(self) -> None:
        """Leave one lag exporter. Call this before anything that may disturb the numbers of the load."""
        if self.second:
            self.second.leave()
            self.second = None

    def ensure_undisturbed_load(self) -> None:
        """Return once a load has ended that two lag exporters have seen from its beginning."""
        if not self.second:
            self.load.remove()
            self._begin_load()
        self.load.wait()

    def ensure_load_and_unrest(self) -> None:
        """Return once the group of a load has stopped, one broker leads a topic alone, and a level is left on."""
        self.load.join()
        if self.load.problem or not self._has_topic(self.load.topic):
            self.load.remove()
            self.load = Load(self.live)
            self.load.start()
        self.load.wait()
        if not self._has_topic(self.unrest.topic):
            self.unrest = Unrest(self.live)
        self.ensure_level_left_on()

    def ensure_level_left_on(self) -> None:
        """Set the level by hand again, if a test has set it back."""
        if self.unrest.level == DECLARED:
            self.unrest = Unrest(self.live)

    def remove(self) -> None:
        """Take all of it away."""
        self.load.remove()
        self.remove_second_exporter()
        self.demo.remove()
        self.unrest.restore_level()
        self.unrest.remove_topic()


@pytest.fixture(scope="session")
def receiver(live: Live) -> Iterator[Receiver]:
    """Who is told: somebody on call, the team, and one for the Watchdog."""
    made = Receiver(live)
    yield made
    made.stop()


@pytest.fixture(scope="session")
def prometheus(live: Live, receiver: Receiver) -> Iterator[Prometheus]:
    """Prometheus at its quick pace; afterwards as the inventory says."""
    started, prometheus = time.monotonic(), Prometheus(live)
    quicken(prometheus)
    yield prometheus
    if is_quick(prometheus):
        assert_green(playbook(*MONITORING))
    figure(f"claim monitoring: {time.monotonic() - started:.0f} s of tests")


@pytest.fixture(scope="session", autouse=True)
def lasting(live: Live, prometheus: Prometheus) -> Iterator[Lasting]:
    """The unrest, the traffic of the demo and the load."""
    made = Lasting(live, prometheus)
    yield made
    made.remove()


@pytest.fixture(scope="module", autouse=True)
def quick_for_the_file(prometheus: Prometheus) -> None:
    """One test sets the pace back, and the fixtures of a file need the quick one."""
    quicken(prometheus)


@pytest.fixture(autouse=True)
def quick(prometheus: Prometheus) -> None:
    """So does every test."""
    quicken(prometheus)


@pytest.fixture(scope="module")
def settled(lasting: Lasting) -> None:
    """The topics of the demo and of the load exist, the load has ended, and there is one lag exporter."""
    lasting.demo.wait()
    lasting.load.join()
    lasting.remove_second_exporter()


@pytest.fixture(scope="session")
def boards(live: Live, prometheus: Prometheus) -> Boards:
    """All dashboards."""
    return Boards(live)
