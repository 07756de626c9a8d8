"""The only controller loses its disk for good, and gets its metadata back from the broker, which serves all the time."""

from __future__ import annotations

from tests.lab.change import Processes, words
from tests.lab.live import Live, figure, playbook
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire

BOOK = "playbooks/recover_quorum.yml"


def test_the_broker_brings_the_controller_back_and_no_message_is_lost(live: Live) -> None:
    (controller,), (broker,) = live.controllers, live.brokers
    before, traffic = Processes(live), Traffic(live, broker.name)
    with traffic:
        with Wire(broker.endpoint) as wire:
            topics, voters = wire.replicas(), wire.quorum().voters
        lose = "systemctl kill --signal=SIGKILL kafka.service && find /var/lib/kafka/metadata -mindepth 1 -delete"
        live.run(controller.name, lose)
        look = playbook(BOOK)
        assert look.code == 0, look.output
        assert f"To recover: -e kafka_recover_from={broker.name}" in words(look.output)
        done = playbook(BOOK, "-e", f"kafka_recover_from={broker.name}")
        assert done.code == 0, done.output
        with Wire(broker.endpoint) as wire:
            assert wire.replicas() == topics
            after = wire.quorum().voters
    assert {voter.directory_id for voter in after.values()} == {voter.directory_id for voter in voters.values()}
    assert list(before.restarted(Processes(live))) == [controller.name]
    traffic.check("the only controller lost")
    traffic.remove()
    # systemd has counted its attempts to start the controller without a disk, and another test expects none.
    live.run(controller.name, "systemctl reset-failed kafka.service")
    figure(f"the recovery from a broker: {done.wall:.0f} s")
