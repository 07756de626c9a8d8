"""Carry out a step of the soak on real nodes: the operation, the accident, and then what an operator would do who follows the messages."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import time
from contextlib import suppress

from tests.lab.change import Background, docker, name_container, network, words
from tests.lab.live import playbook, wait_for
from tests.lab.power_failure import POWER_OFF, POWER_ON, read_cluster

LOCKED = "Lock | Take or renew the lock"
WIPE = "rm -rf /opt/kafka/data/* /var/lib/kafka/metadata/*"
ATTEMPTS = 5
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


class Operator:
    """Runs the steps. `failures` has the last message of each run that had to be repeated."""

    def __init__(self, live):
        """Begin with a whole cluster."""
        self.live, self.failures, self.recoveries = live, [], 0
        # A container that reboots ends, and Docker has to start it again.
        docker("update", "--restart=always", *(name_container(name) for name in live.nodes))

    def take_step(self, step):
        """Run the operation into its accident, repair what that has broken, and finish the operation."""
        book, *arguments = self._describe(step)
        if step.operation == "replace":
            self._on(step.targets[0], f"{POWER_OFF}; {WIPE}")
        first = Background(*arguments, book=f"playbooks/{book}.yml", tags="all")
        self._read_tasks(first, step.tasks)
        lost = self._strike(step, first)
        is_done = first.end() == 0
        self._note(step, first.output, is_done or step.accident == "run killed")
        self._switch_on(step, lost)
        leaves = step.operation == "remove" and lost in step.targets
        if lost and not leaves:
            self._repeat(step, lost, "replace", "-e", f"kafka_replace={lost}")
        if not is_done:
            self._repeat(step, lost, book, *arguments)
        wait_until_whole(self.live, step.members)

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
        """Let the accident happen; return the host that has lost its disks, if any."""
        if step.accident == "run killed":
            with suppress(ProcessLookupError):
                os.killpg(first.process.pid, signal.SIGKILL)
        elif step.accident == "kill -9":
            self._on(step.victims[0], "systemctl kill --signal=KILL kafka.service")
        elif step.accident == "cut off":
            others = [name for name in self.live.nodes if name != step.victims[0]]
            network(self.live, step.victims[0], "replace", others)
            time.sleep(CUT_SECONDS)
            self._on_network(step.victims[0], others)
        else:
            return self._switch_off(step)
        return None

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
        loses = "disk" in step.accident
        # The mark goes first: the run may start the node meanwhile, which it cannot without.
        self._on(
            last,
            f"rm -f /opt/kafka/data/meta.properties /var/lib/kafka/metadata/meta.properties; {POWER_OFF}; {WIPE}"
            if loses
            else POWER_OFF,
        )
        for host in others if loses else step.victims:
            self._start(host)
        return last if loses else None

    def _start(self, host):
        """Start Kafka as a boot would: if its unit is enabled. Without its disks, it would only fail again and again."""
        self._on(
            host,
            f"test -e /var/lib/kafka/metadata/meta.properties && systemctl is-enabled kafka.service && {{ {POWER_ON}; }}",
        )

    def _switch_on(self, step, lost):
        for host in {*step.victims, *step.targets} - {lost}:
            self._start(host)

    def _repeat(self, step, lost, book, *arguments):
        """Run a playbook until it ends well, and take the way out that it names."""
        for _attempt in range(ATTEMPTS):
            play = playbook(f"playbooks/{book}.yml", *arguments)
            self._note(step, play.output, play.code == 0)
            if play.code == 0:
                return
            if "run recover_partitions.yml" in words(play.output):
                without = lost or step.targets[0]
                recovery = playbook("playbooks/recover_partitions.yml", "-e", f"kafka_recover_without={without}")
                self._note(step, recovery.output, recovery.code == 0)
                self.recoveries += "recovered." in recovery.output
            else:
                time.sleep(10)
        raise AssertionError(f"{step}: {book}.yml did not end well in {ATTEMPTS} runs:\n{play.output}")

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
