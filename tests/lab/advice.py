"""An operator who types nothing of their own after a refusal: each run is the first command that the run before it has printed."""

from __future__ import annotations

from dataclasses import dataclass

from tests.lab.change import words
from tests.lab.live import SHORT, playbook
from tests.lab.next_steps import read_commands

MOST_RUNS = 5


@dataclass
class Way:
    """The runs from the first one to the one that had nothing more to say."""

    commands: list[list[str]]
    plays: list

    @property
    def playbooks(self):
        """The names of the playbooks, in order."""
        return [
            next(word for word in command if "kraftops.kafka." in word).rpartition(".")[2] for command in self.commands
        ]

    @property
    def said(self):
        """All output, without line breaks."""
        return words(" ".join(play.output for play in self.plays))

    @property
    def confirms_loss(self):
        """Whether any run gave up messages."""
        return any(word.startswith("kafka_confirm_data_loss") for command in self.commands for word in command)


def follow_advice(book, *arguments):
    """Run a playbook, and then the printed commands until a run ends well and prints none."""
    way = Way([[f"kraftops.kafka.{book}", *arguments]], [])
    while True:
        play = playbook(*way.commands[-1], artifacts=not way.plays, env=SHORT)
        print(" ".join(way.commands[-1]), play.output, sep="\n", flush=True)
        way.plays.append(play)
        printed = read_commands(play.output)
        if not printed:
            assert play.code == 0, "the run has failed, and printed no command"
            return way
        assert len(way.plays) <= MOST_RUNS, f"no way out: {way.playbooks}"
        way.commands.append(printed[0][1:])
