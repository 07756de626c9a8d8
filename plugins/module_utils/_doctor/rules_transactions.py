# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about open transactions, behind which consumers with read_committed wait."""

from __future__ import annotations

import shlex
from collections.abc import Iterator

from .._base.units import format_duration
from .._monitoring.consumer_policies import USUAL_PAUSE
from .case import Case
from .case_state import Transaction
from .judge_positions import MINUTE
from .rule import Finding, Stage, Subject, make_rule


def describe_transaction(transaction: Transaction, what: str) -> Finding:
    """Return the finding about a transaction in one of its partitions."""
    who = (
        f"transaction {transaction.name}"
        if transaction.name
        else f"a transaction of producer {transaction.producer_id}"
    )
    partition = f"{transaction.topic}-{transaction.number}"
    evidence = f"{partition} cannot be read with read_committed beyond offset {transaction.offset}"
    if transaction.is_hanging or not transaction.name:
        evidence += f"; its last message is {format_duration(transaction.seconds)} old"
    else:
        evidence += f"; open for {format_duration(transaction.seconds)}"
    if transaction.is_hanging:
        advice = (
            "The coordinator has lost track of this transaction, so it will never end. "
            "Once its owner agrees, abort it, which discards its messages"
        )
        place = f"--topic={transaction.topic} --partition={transaction.number} --start-offset={transaction.offset}"
        command = f"sudo kafka-transactions abort {place}"
    elif transaction.name:
        advice = (
            "Restart the application that has this transactional.id: that aborts the transaction. "
            f"Otherwise Kafka aborts it once it is {format_duration(transaction.timeout)} old"
        )
        command = f"sudo kafka-transactions describe --transactional-id={shlex.quote(transaction.name)}"
    else:
        advice = (
            "The transaction's coordinator did not answer, and only the coordinator can end it. Bring all brokers back"
        )
        command = (
            f"sudo kafka-transactions describe-producers --topic={transaction.topic} --partition={transaction.number}"
        )
    held = frozenset([Subject("held", partition)])
    return Finding([], f"{who} {what}", [evidence], advice, command, explains=held, weight=transaction.seconds)


def list_open(case: Case, least: int) -> list[Transaction]:
    """Return the transactions that have been open for at least `least` seconds, scaled by prometheus_time_scale."""
    listed = case.state.transactions if case.state else ()
    return [transaction for transaction in listed if transaction.seconds >= case.pace.scale_seconds(least)]


@make_rule(Stage.CLIENT, "KafkaHangingTransactions")
def find_transaction_hanging(case: Case) -> Iterator[Finding]:
    """Find transactions that hold a partition for longer than a consumer may pause."""
    return (describe_transaction(transaction, "does not end") for transaction in list_open(case, USUAL_PAUSE))


@make_rule(Stage.RISK, "KafkaHangingTransactions")
def find_transaction_open(case: Case) -> Iterator[Finding]:
    """Find transactions that outlast the default timeout. Some applications, such as Flink, keep them open that long on purpose."""
    hanging = list_open(case, USUAL_PAUSE)
    return (describe_transaction(item, "is still open") for item in list_open(case, MINUTE) if item not in hanging)
