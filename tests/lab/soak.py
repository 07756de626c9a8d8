"""Operations and accidents chosen by a seed. The same seed gives the same steps; only their timing on real nodes differs."""

from __future__ import annotations

import random
from dataclasses import dataclass

OPERATIONS = ("roll", "remove", "replace", "add", "reboot", "balance")
ACCIDENTS = ("run killed", "kill -9", "power failure", "lost disk", "power failure and lost disk", "cut off")


@dataclass(frozen=True)
class Step:
    """An operation on `targets`. The accident hits `victims`, in this order, when the run has begun `tasks` tasks under its lock."""

    number: int
    operation: str
    targets: tuple[str, ...]
    accident: str
    victims: tuple[str, ...]
    tasks: int
    members: tuple[str, ...]
    """The brokers of the cluster after the step."""

    def __str__(self):
        """One line."""
        return (
            f"step {self.number}: {self.operation} {','.join(self.targets)}; "
            f"after {self.tasks} tasks: {self.accident} {','.join(self.victims)}"
        )


def choose_steps(seed, count, controllers, brokers):
    """Yield the steps. No step loses two disks, so with three replicas of which two are in sync, no message may be lost."""
    chance, members = random.Random(seed), list(brokers)  # noqa: S311
    for number in range(1, count + 1):
        absent = [name for name in brokers if name not in members]
        operation = chance.choice([name for name in OPERATIONS if name != ("remove" if absent else "add")])
        nodes = [*controllers, *members]
        targets = {
            "roll": chance.sample(nodes, 2),
            "remove": [chance.choice(members)],
            "replace": [chance.choice([*nodes, *members])],
            "add": absent,
            "reboot": [chance.choice(nodes)],
            "balance": [],
        }[operation]
        accident = chance.choice([name for name in ACCIDENTS if operation != "replace" or "disk" not in name])
        if accident.startswith("power"):
            victims = chance.sample(controllers, chance.choice((0, 0, 3))) + chance.sample(members, len(members))
        else:
            victims = [chance.choice([*nodes, *members])] if accident != "run killed" else []
        members = sorted(
            {*members, *absent} if operation == "add" else set(members) - set(targets if operation == "remove" else ())
        )
        yield Step(number, operation, tuple(targets), accident, tuple(victims), chance.randint(1, 30), tuple(members))
