"""Operations and accidents chosen by a seed. The same seed gives the same steps; only their timing on real nodes differs."""

from __future__ import annotations

import random
from dataclasses import dataclass

OPERATIONS = ("roll", "remove", "replace", "add", "reboot", "balance")
ACCIDENTS = (
    "run killed",
    "kill -9",
    "power failure",
    "lost disk",
    "dead data disk",
    "power failure and lost disk",
    "cut off",
)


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
    disk: int = 0
    """Which of the two data disks dies."""
    share: float = 0.0
    """How much of its unflushed bytes the last victim of a power failure loses."""

    def __str__(self):
        """One line."""
        detail = {"dead data disk": f", disk {self.disk}", "power failure": f", {self.share:.0%} cut off"}
        return (
            f"step {self.number}: {self.operation} {','.join(self.targets)}; "
            f"after {self.tasks} tasks: {self.accident} {','.join(self.victims)}{detail.get(self.accident, '')}"
        )


def choose_steps(seed, count, controllers, brokers):
    """Yield the steps, with each accident once in every seven.

    No step loses two disks, so with three replicas of which two are in sync, no message may be lost.
    """
    chance, members, accidents = random.Random(seed), list(brokers), []  # noqa: S311
    for number in range(1, count + 1):
        accidents = accidents or chance.sample(ACCIDENTS, len(ACCIDENTS))
        accident, absent = accidents.pop(), [name for name in brokers if name not in members]
        excluded = ("remove" if absent else "add", "replace" if "disk" in accident else "")
        operation = chance.choice([name for name in OPERATIONS if name not in excluded])
        nodes = [*controllers, *members]
        targets = {
            "roll": chance.sample(nodes, 2),
            "remove": [chance.choice(members)],
            "replace": [chance.choice([*nodes, *members])],
            "add": absent,
            "reboot": [chance.choice(nodes)],
            "balance": [],
        }[operation]
        victims = choose_victims(chance, accident, controllers, members, targets)
        members = sorted(
            {*members, *absent} if operation == "add" else set(members) - set(targets if operation == "remove" else ())
        )
        tasks, disk, share = chance.randint(1, 30), chance.randrange(2), chance.choice((0.01, 0.1, 0.5, 1.0))
        yield Step(number, operation, tuple(targets), accident, tuple(victims), tasks, tuple(members), disk, share)


def choose_victims(chance, accident, controllers, members, targets):
    """Return the hosts that an accident hits, in order."""
    # The operation does not stop this one, so its disk dies while it runs. Nor does it start it, which after a cut only the guard may.
    bystander = chance.choice([name for name in members if name not in targets])
    if accident.startswith("power"):
        last = bystander if accident == "power failure" else chance.choice(members)
        others = [name for name in members if name != last]
        return [*chance.sample(controllers, chance.choice((0, 0, 3))), *chance.sample(others, len(others)), last]
    if accident == "dead data disk":
        return [bystander]
    return [] if accident == "run killed" else [chance.choice([*controllers, *members, *members])]
