"""Carry out a step of the soak on real nodes: the operation, the accident, and then what an operator would do who follows the messages."""

from __future__ import annotations

import os
import re
import shlex
import signal
import subprocess
import time
from contextlib import suppress

from tests.lab.change import Background, docker, name_container, network, words
from tests.lab.disks import METADATA, SECOND, fail_disk
from tests.lab.live import SHORT, playbook, wait_for
from tests.lab.next_steps import read_commands
from tests.lab.power_failure import POWER_OFF, POWER_ON, cut_unflushed, read_cluster

LOCKED = "Lock | Take or renew the lock"
DATA_DISKS = ("/opt/kafka/data", SECOND)
DISKS = (*DATA_DISKS, METADATA)
WIPE = f"rm -rf {' '.join(f'{path}/*' for path in DISKS)}"
STOP_BY_HAND = re.compile(r"Next: Stop Kafka on (.+?) \(sudo systemctl stop kafka\)")
# Only Kafka loses power here, and not its host, so a run that went on could start a broker whose logs are being cut.
KILL_THE_RUN = ("run killed", "power failure")
# For one way out: its printed steps, and runs that have to be repeated because nodes are still starting.
MOST_RUNS = 8
# Longer than broker.session.timeout.ms, so that the last broker of a power failure is the last one in sync.
LAST_SECONDS, CUT_SECONDS = 11, 15


def run(book, *arguments):
    """Run a playbook that must end well."""
    play = playbook(f"playbooks/{book}.yml", *arguments)
    assert play.code == 0, play.output
    return play


def refuse(book, *arguments):
    """Run a playbook that must fail; return what it said."""
    play = playbook(f"playbooks/{book}.yml", *arguments)
    assert play.code != 0, play.output
    return words(play.output)


def wait_until_whole(live, members):
    """Return once exactly these brokers serve, and every replica is in sync."""
    brokers = [live.nodes[name] for name in members]

    def is_whole():
        known = read_cluster(brokers)
        in_sync = known and all(item.leader >= 0 and set(item.isr) == set(item.replicas) for item in known.partitions)
        return in_sync and known.unfenced == {node.node_id for node in brokers}

    wait_for("a whole cluster", 120, is_whole)


def command(host, text):
    """Run a command as root even while the host reboots or is cut off; return whether it ran."""
    with suppress(subprocess.CalledProcessError):
        docker("exec", name_container(host), "sh", "-c", f"{text}; true")
        return True
    return False


def read_advice(play):
    """Return the hosts on which a run asks to stop Kafka, and the arguments of the run that it advises; none if it advises none."""
    # The doctor changes nothing, and a step has no time for it.
    printed = [command for command in read_commands(play.output) if "kraftops.kafka.doctor" not in command]
    if not printed:
        return [], []
    assert "kafka_confirm_data_loss" not in " ".join(printed[0]), f"an intact disk has every message:\n{play.output}"
    named = " ".join(STOP_BY_HAND.findall(words(play.output).partition(words(shlex.join(printed[0])))[0]))
    return re.findall(r"\w+-\d+", named), printed[0][1:]


class Operator:
    """Runs the steps. `failures` has the last message of each run that had to be repeated."""

    def __init__(self, live):
        """Begin with a whole cluster."""
        self.live, self.failures, self.recoveries, self.cut_bytes = live, [], 0, 0
        # A container that reboots ends, and Docker has to start it again.
        docker("update", "--restart=always", *(name_container(name) for name in live.nodes))

    def take_step(self, step):
        """Run the operation into its accident, repair what that has broken, and finish the operation."""
        book, *arguments = self._describe(step)
        if step.operation == "replace":
            self._on(step.targets[0], f"{POWER_OFF}; {WIPE}")
        first = Background(*arguments, book=f"playbooks/{book}.yml", tags="all")
        self._read_tasks(first, step.tasks)
        self._strike(step, first)
        is_done = first.end() == 0
        self._note(step, first.output, is_done or step.accident in KILL_THE_RUN)
        ended = self._repair(step)
        wanted = {f"kraftops.kafka.{book}", *arguments}
        # A way out may have been the operation itself, or have led away from it.
        for _attempt in range(2):
            if not is_done and not any(wanted <= set(command) for command in ended):
                ended += self._follow(step, book, *arguments)
        assert is_done or any(wanted <= set(command) for command in ended), f"{step}: only these ended well: {ended}"
        wait_until_whole(self.live, step.members)

    def _repair(self, step):
        """Bring the victims back; return the runs that have ended well."""
        damaged = step.victims[-1] if "disk" in step.accident or step.accident == "power failure" else None
        for host in {*step.victims, *step.targets} - {damaged}:
            self._start(host)
        if step.accident.startswith("power"):
            self._wait_for_brokers(set(step.members) - {damaged, *step.targets})
        if step.accident == "power failure":
            # Started by systemctl or at boot, it would lead with its short copies, and no playbook could prevent that.
            return self._follow(step, "site")
        if step.accident == "dead data disk":
            self.live.run(damaged, f"find {DATA_DISKS[step.disk]} -mindepth 1 -delete")
        leaves = step.operation == "remove" and damaged in step.targets
        return self._follow(step, "replace", "-e", f"kafka_replace={damaged}") if damaged and not leaves else []

    def _wait_for_brokers(self, names):
        """Wait until they serve; until then, the runs would only advise to start them."""
        brokers = [self.live.nodes[name] for name in sorted(names)]
        ids = {node.node_id for node in brokers}
        if brokers:
            wait_for(
                "the brokers that have started", 120, lambda: (known := read_cluster(brokers)) and ids <= known.unfenced
            )

    def _describe(self, step):
        targets = ",".join(step.targets)
        return {
            "roll": ("rolling_restart", "--limit", targets),
            "reboot": ("reboot", "--limit", targets),
            "remove": ("remove", "-e", f"kafka_remove={targets}"),
            "replace": ("replace", "-e", f"kafka_replace={targets}"),
            "add": ("replace", "-e", f"kafka_replace={targets}"),
            "balance": ("balance", "-e", "kafka_balance_execute=true"),
        }[step.operation]

    def _on(self, host, text):
        wait_for(f"{host} to take a command", 60, lambda: command(host, text))

    def _read_tasks(self, first, count):
        """Return when so many tasks have begun after the lock was taken, or the run has ended."""
        begun = 0
        for line in first.process.stdout:
            first.said.append(line)
            begun += line.startswith("TASK ") and (begun > 0 or LOCKED in line)
            if begun > count:
                return

    def _strike(self, step, first):
        """Let the accident happen."""
        if step.accident in KILL_THE_RUN:
            with suppress(ProcessLookupError):
                os.killpg(first.process.pid, signal.SIGKILL)
        if step.accident == "kill -9":
            self._on(step.victims[0], "systemctl kill --signal=KILL kafka.service")
        elif step.accident == "dead data disk":
            fail_disk(self.live, step.victims[0], DATA_DISKS[step.disk])
        elif step.accident == "cut off":
            others = [name for name in self.live.nodes if name != step.victims[0]]
            network(self.live, step.victims[0], "replace", others)
            time.sleep(CUT_SECONDS)
            self._on_network(step.victims[0], others)
        elif step.victims:
            self._switch_off(step)

    def _on_network(self, host, others):
        """Reconnect a host, unless its reboot has done that."""
        for other in others:
            with suppress(subprocess.CalledProcessError):
                network(self.live, host, "del", [other])

    def _switch_off(self, step):
        *others, last = step.victims
        for host in others:
            self._on(host, POWER_OFF)
        time.sleep(LAST_SECONDS if others else 0)
        if "disk" in step.accident:
            # The mark goes first: the run may start the node meanwhile, which it cannot without.
            self._on(last, f"rm -f {' '.join(f'{path}/meta.properties' for path in DISKS)}; {POWER_OFF}; {WIPE}")
        else:
            # The others keep their page cache: with two short copies, Kafka may lose an acknowledged message by right.
            self._on(last, POWER_OFF)
            self.cut_bytes += cut_unflushed(last, DATA_DISKS, step.share)
        for host in others:
            self._start(host)

    def _start(self, host):
        """Start Kafka as a boot would: if its unit is enabled. Without its disks, it would only fail again and again."""
        self._on(
            host,
            f"test -e {METADATA}/meta.properties && systemctl is-enabled kafka.service && {{ {POWER_ON}; }}",
        )

    def _follow(self, step, book, *arguments):
        """Run a playbook, and then what each run advises, until one ends well and advises nothing. Return those that ended well."""
        first = [f"kraftops.kafka.{book}", *arguments]
        following, commands, ended = first, [], []
        while len(commands) < MOST_RUNS:
            # A printed command has the file with the artifacts already.
            play = playbook(*following, artifacts=not any(word.startswith("@") for word in following), env=SHORT)
            commands.append(following)
            print(f"  {play.wall:.0f} s, exit {play.code}: {shlex.join(following[-5:])}", flush=True)
            self._note(step, play.output, play.code == 0)
            self.recoveries += "recovered." in play.output
            ended += [following] if play.code == 0 else []
            stopping, advised = read_advice(play)
            if play.code == 0 and not advised:
                return ended
            for host in stopping:
                self._on(host, "systemctl stop kafka")
            if not advised or advised == following:
                time.sleep(10)
            following = advised or first
        raise AssertionError(f"{step}: no way out in {commands}:\n{play.output}")

    def _note(self, step, output, ended_well):
        if not ended_well:
            text = words(
                re.sub(
                    r"^(TASK|PLAY|ok:|skipping:|changed:|included:).*$",
                    "",
                    output.partition("PLAY RECAP")[0],
                    flags=re.M,
                )
            )
            self.failures.append(f"{step}: {text[-900:]}")
            print(self.failures[-1], flush=True)
