# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The brake: client quotas that let applications hardly write. Its whole state is in Kafka's quotas, so any broker can lift it.

Kafka applies the most specific quota. The brake therefore limits each pair of a user and a client id, which overrides the quotas of
users and of client ids without changing them. Where such a pair has a quota of its own, that value is saved under another client id.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Optional

from .._admin.access import DEFAULT, QuotaEntity

Quotas = Mapping[QuotaEntity, Mapping[str, float]]
Rates = dict[QuotaEntity, float]

RATE = "producer_byte_rate"
# Kafka delays a client by the bytes of its last 11 s divided by its quota, and lifting the quota does not end that delay. Going down in
# steps keeps it at about 90 s; the last rate at once could make it days. The rates are odd, so that they are recognized as the brake's.
STEPS = tuple((16 << 10) * 8**power - 3 for power in (4, 3, 2, 1, 0))
# The brake is on while it has a holder: the id of a broker that is short of space, or the playbook.
HOLDER, SAVED = "kraftops-brake-holder:", "kraftops-brake-saved:"
PLAYBOOK = "free_space"


def list_holders(stored: Quotas) -> list[str]:
    """Return who holds the brake."""
    return sorted(entity.client_id.removeprefix(HOLDER) for entity in stored if entity.client_id.startswith(HOLDER))


def _is_pair(entity: QuotaEntity) -> bool:
    return bool(entity.user and entity.client_id)


def _name_saved(entity: QuotaEntity) -> QuotaEntity:
    return entity._replace(client_id=SAVED + entity.client_id)


def remove_brake(stored: Quotas) -> dict[QuotaEntity, dict[str, float]]:
    """Return the quotas as they are without the brake. One that was changed or removed meanwhile stays so."""
    own = {}
    for entity, values in stored.items():
        limits = dict(values)
        if _is_pair(entity) and limits.get(RATE) in STEPS:
            del limits[RATE]
            limits.update(stored.get(_name_saved(entity), {}))
        if limits and not entity.client_id.startswith((HOLDER, SAVED)):
            own[entity] = limits
    return own


def _select_rates(quotas: Quotas) -> Rates:
    return {entity: limits[RATE] for entity, limits in quotas.items() if RATE in limits}


def _add_brake(own: Rates, holders: Collection[str], rate: float, before: Rates) -> Rates:
    """Return the rates with the brake at one step. A pair that it has already slowed down further stays so."""
    braked = {QuotaEntity(DEFAULT, DEFAULT)}
    for entity, limit in own.items():
        if entity.user and limit > rate:
            braked.add(QuotaEntity(entity.user, entity.client_id or DEFAULT))
    rates = {**own, **{QuotaEntity(client_id=HOLDER + name): STEPS[-1] for name in holders}}
    for entity in braked:
        if entity not in own or own[entity] > rate:
            rates[entity] = min(rate, before[entity]) if before.get(entity) in STEPS else rate
            if entity in own:
                rates[_name_saved(entity)] = own[entity]
    return rates


def plan_brake(stored: Quotas, holders: Collection[str]) -> list[dict[QuotaEntity, Optional[float]]]:
    """Return the changes of producer_byte_rate that give the brake these holders, one mapping for each request."""
    own, before = _select_rates(remove_brake(stored)), _select_rates(stored)
    final = _add_brake(own, holders, STEPS[-1], before) if holders else own
    requests = []
    for rate in STEPS:
        after = _add_brake(own, holders, rate, before) if holders else own
        unfinished = (entity for entity in {*before, *after} if before.get(entity) != final.get(entity))
        changes = {
            entity: after.get(entity) for entity in sorted(unfinished) if before.get(entity) != after.get(entity)
        }
        if changes:
            requests.append(changes)
            before = {entity: limit for entity, limit in {**before, **changes}.items() if limit is not None}
    return requests


def describe_holders(holders: Collection[str], names: Mapping[int, str]) -> str:
    """Return why the brake is on; `names` are the hosts by node id."""
    brokers = [names.get(int(name), f"broker {name}") for name in holders if name.isdecimal()]
    reasons = [f"disk space is short on {', '.join(brokers)}"] if brokers else []
    if PLAYBOOK in holders:
        reasons.append("kraftops.kafka.free_space has not finished")
    return " and ".join(reasons)
