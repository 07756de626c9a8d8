"""What can happen to a mirror over the years, in an order that a seed decides, and the promise that must hold at the end."""

from __future__ import annotations

import random
from contextlib import suppress

from tests.unit.plugins.module_utils._switch_over.clusters import Log
from tests.unit.plugins.module_utils._switch_over.sites import ORDERS, KilledError, Sites
from tests.unit.plugins.module_utils._switch_over.worker import SOURCE

USUAL = {"produce": 10, "copy": 5, "work": 6, "consume": 5, "probe": 5, "crash": 2, "site": 1, "pause": 1}
RARE = (
    *("rewind", "expire", "compact", "grow", "wrong_clock", "same_messages", "squeezed_message", "huge_message"),
    *(
        "delete_copy",
        "trim_copy",
        "truncate_copy",
        "replace_source",
        "truncate_source",
        "write_target",
        "remove_mirror",
    ),
    *("lose_leader", "leave_open", "lose_source", "share_group", "kill_run"),
)
GROUPS = ("billing", "audit")


class Years:
    """Each story has only a few kinds of rare events, so that one does not hide the effects of another."""

    def __init__(self, monkeypatch, seed):
        self.chance = chance = random.Random(seed)  # noqa: S311
        self.sites = sites = Sites(monkeypatch, chance.choice(["", "east"]))
        sites.shortest_sleep, sites.is_secured, sites.source.has_ids = 10, chance.random() < 0.8, chance.random() < 0.8
        sites.source.add("orders-state", 1, {"cleanup.policy": chance.choice(["compact", "compact,delete"])})
        self.kinds = chance.choice([["plain"], ["plain", "committed", "committed", "aborted"]])
        self.rare = chance.sample(RARE, chance.choice([1, 1, 2, 3]))
        self.name, self.state = ORDERS, "running"

    @property
    def log(self):
        return self.sites.source.find(self.name)

    @property
    def copy_log(self):
        return self.sites.target.find(self.sites.name_copy(self.name)) or Log()

    def live(self):
        sites, chance = self.sites, self.chance
        assert sites.play("connect").is_green
        events = {**USUAL, **dict.fromkeys(self.rare, 2)}
        for event in chance.choices(list(events), list(events.values()), k=chance.randint(15, 60)):
            topic = chance.choice(list(sites.source.topics))
            self.name = topic, chance.randrange(len(sites.source.topics[topic].logs))
            getattr(self, event)()
            sites.story.append(
                f"{event} {self.name}: {self.log.start}-{self.log.end}, copy {self.copy_log.start}-{self.copy_log.end}"
            )
        sites.follow("connect", self.choose)
        self.switch_over()
        if "kafka_confirm_source_lost" in sites.confirmed:
            # All that was copied must still arrive, except where a group was rewound, as the refusal says.
            sites.given_up |= {it for written in sites.history.values() for _offset, it in written} - self.list_safe()
        assert not sites.find_missed(), f"groups have missed messages: {sites.find_missed()}"
        self.go_on()

    def list_safe(self):
        logs = [log for topic in self.sites.target.topics.values() for log in topic.logs]
        is_rewound = {"rewind", "lose_leader", "replace_source", "truncate_source"} & {*self.rare}
        return set() if is_rewound else {message for log in logs for message in log.read().values()}

    def choose(self, commands):
        """Prefer the first command, unless it is only to wait for what will not end."""
        changing = [
            step for step in commands if step["variables"] and "kafka_switch_over_cancel" not in step["variables"]
        ]
        return self.chance.choice([changing[0]] * 3 + changing) if changing else commands[0]

    def switch_over(self):
        sites, chance = self.sites, self.chance
        if "lose_leader" in self.rare:
            self.produce()
            self.log.has_leader = False
            self.name = chance.choice([ORDERS, ("orders-state", 0)])
            self.produce()
            self.rewind()
        if "leave_open" in self.rare:
            sites.produce(2, self.name, "open")
        sites.source.is_dead = "lose_source" in self.rare
        if "kill_run" in self.rare:
            sites.killed_at = sites.writes + chance.randint(1, 30)
            with suppress(KilledError):
                sites.follow("switch_over", self.choose)
            sites.killed_at = 0
            if "kraftops.mark.offsets.committed" not in sites.worker.configs[SOURCE]:
                if chance.random() < 0.5:
                    self.write_target()
                if chance.random() < 0.3:
                    sites.play("switch_over", {"kafka_switch_over_cancel": "west"})
                # A killed repair leaves the mirror stopped.
                sites.play("connect")
        sites.follow("switch_over", self.choose)

    def go_on(self):
        """Applications work on the target. The source comes back and takes writes, and somebody reverts the inventory."""
        sites, self.name = self.sites, ORDERS
        sites.source.is_dead, self.log.has_leader = False, True
        new = sites.write_target(3)
        readers = [group for group, own in sites.target.groups.items() if sites.name_copy(ORDERS) in own.offsets]
        readers = [group for group in readers if new[0] in sites.read_target(group)]
        self.log.batches = [batch for batch in self.log.batches if batch.kind != "open"]
        sites.produce(4)
        for group in GROUPS:
            sites.source.move(group, {ORDERS: self.log.end})
        rerun = sites.play("switch_over")
        assert sites.fence or not sites.is_secured, "the source is not fenced"
        assert "orders-0: the source has uncopied messages" in rerun.said, "stranded messages are not named"
        sites.play("connect", state="absent")
        assert not sites.play("connect").is_green, "the mirror has started again"
        sites.follow("connect", self.choose)
        for group in readers:
            assert {*new} <= {*sites.read_target(group)}, "a group skips the target's new messages"

    def produce(self, **traits):
        keys = 9 * (self.name[0] == "orders-state")
        self.sites.produce(self.chance.randint(1, 25), self.name, self.chance.choice(self.kinds), keys=keys, **traits)

    def wrong_clock(self):
        self.produce(shift=self.chance.choice([-1, 1]) * 1_000_000)

    def same_messages(self):
        self.sites.produce(self.chance.randint(2, 12), self.name, keys=1, value=b"ping")

    def squeezed_message(self):
        self.sites.produce(1, self.name, value=b"x" * 2000)

    def huge_message(self):
        # Each takes a run to give up, so a story has only one.
        if "huge_message" in self.rare:
            self.rare.remove("huge_message")
            self.sites.produce(1, self.name, value=bytes(range(256)) * 8)

    def copy(self):
        self.sites.worker.copy(self.chance.randint(1, 30))

    def work(self):
        self.sites.worker.work()

    def crash(self):
        self.sites.worker.crash()

    def probe(self):
        self.sites.probe()

    def site(self):
        self.sites.play("connect", state=self.state)

    def pause(self):
        self.state = self.chance.choice(["running", "running", "stopped", "paused"])
        self.site()

    def remove_mirror(self):
        self.state = "absent"
        self.site()

    def consume(self):
        group = self.chance.choice(GROUPS)
        own = self.sites.source.groups.get(group)
        first = min(max(own.offsets.get(self.name, 0) if own else 0, self.log.start), self.log.end)
        self.sites.source.move(
            group, {self.name: self.chance.choice([self.log.end, self.chance.randint(first, self.log.end)])}
        )

    def rewind(self):
        self.sites.source.move(
            self.chance.choice(GROUPS), {self.name: self.chance.randint(self.log.start, self.log.end)}
        )

    def expire(self):
        if self.may_delete():
            self.sites.expire(self.chance.randint(self.log.start, self.log.end), self.name)

    def may_delete(self):
        return "delete" in self.sites.source.topics[self.name[0]].configs["cleanup.policy"]

    def compact(self):
        if self.name[0] == "orders-state":
            self.chance.choice([self.log, self.copy_log]).compact()

    def grow(self):
        self.sites.source.topics[self.name[0]].logs.append(Log())

    def delete_copy(self):
        if self.sites.target.find(self.sites.name_copy(self.name)):
            self.sites.target.delete(self.sites.name_copy(self.name)[0])

    def trim_copy(self):
        if self.may_delete():
            self.copy_log.trim(self.chance.randint(0, self.copy_log.end))

    def truncate_copy(self):
        self.copy_log.truncate(self.chance.randint(1, 3))

    def replace_source(self):
        self.sites.replace_source(self.name[0])

    def truncate_source(self):
        self.log.truncate(self.chance.randint(1, 3))
        for group, own in self.sites.source.groups.items():
            self.sites.source.move(
                group, {at: min(to, self.log.end) for at, to in own.offsets.items() if at == self.name}
            )

    def write_target(self):
        if self.sites.target.find(self.sites.name_copy(self.name)):
            self.sites.history.setdefault(self.name, [])
            self.sites.write_target(self.chance.randint(1, 6), self.name)

    def share_group(self):
        self.sites.source.share_groups = ["queue"]

    def _at_the_end(self):
        """These happen around the switch-over."""

    lose_leader = leave_open = lose_source = kill_run = _at_the_end
