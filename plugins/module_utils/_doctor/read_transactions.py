# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out whose transactions hold partitions. Runs on a node; changes nothing."""

from __future__ import annotations

import time
from collections.abc import Mapping

from .._admin.moves import Name
from .._admin.node import ask_all
from .._admin.transactions import Coordinated, TransactionsNode, Writer
from .case_state import Transaction
from .read_connection import Broker


def name_transactions(writers: Mapping[Name, Writer], brokers: Mapping[int, Broker]) -> tuple[Transaction, ...]:
    """Return the open transaction of each partition, with what its coordinator knows."""
    producers = {writer.producer_id for writer in writers.values()}

    def describe(_node_id: int, broker: Broker) -> dict[int, Coordinated]:
        with broker.connect(TransactionsNode) as node:
            return node.describe_transactions(producers)

    answers, silent = ask_all(brokers if producers else {}, describe)
    known: dict[int, Coordinated] = {}
    for answer in answers.values():
        known.update(answer)
    now = int(time.time() * 1000)
    transactions = []
    for name, writer in sorted(writers.items()):
        found = known.get(writer.producer_id)
        transaction = Transaction(*name, writer.offset, writer.producer_id, max(now - writer.last_ms, 0) // 1000)
        if found and name in found.partitions:
            seconds = max(now - found.started_ms, 0) // 1000
            transactions.append(
                transaction._replace(name=found.name, seconds=seconds, timeout=found.timeout_ms // 1000)
            )
        else:
            transactions.append(
                transaction._replace(name=found.name if found else "", is_hanging=bool(found) or not silent)
            )
    return tuple(transactions)
