"""Faults for the patient: each is a function that makes it ill in one way."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import (
    Group,
    Position,
    Reading,
    Transaction,
)
from tests.unit.plugins.patient import NOW, Patient

B1 = "broker-1"


def put(host, *path, **values):
    """Return a fault that changes a part of a host's symptoms, or with "report" first, of its report."""

    def fault(patient):
        found = {**patient.hosts[host], "report": patient.reports.get(host)} if path else patient.hosts[host]
        for key in path:
            found = found[key]
        found.update(values)

    return fault


def call(method, *arguments, **values):
    return lambda patient: getattr(patient, method)(*arguments, **values)


def stand(seconds):
    """Return a fault after which messages have waited for an hour, and the group has last moved some seconds ago."""
    reading = Reading("billing", "orders", (Position(0, 5000, older=((3600, 900),), idle=seconds),), seconds)
    return call("change", groups={"billing": Group("Stable", ("10.0.0.12",))}, readings=(reading,))


def read(state="Stable", waits=0, topic="orders", topic_idle=None, known=0, steps=None, **position):
    """Return a fault after which billing is behind in one partition, where all its messages have waited for some seconds."""
    lag = position.pop("lag", 50)
    place = Position(0, lag, **{"older": ((waits, lag),) if waits else (), **position})
    reading = Reading("billing", topic, (place,), place.idle if topic_idle is None else topic_idle, known, steps)
    return call("change", groups={"billing": Group(state, ("10.0.0.12",))}, readings=(reading,))


def hold(seconds, **values):
    transaction = Transaction("orders", 0, 4711, 7, seconds, **{"name": "import", "timeout": 900, **values})
    return call("change", transactions=(transaction,))


def deny(operation, kind, name, **values):
    denial = {"user": "User:shop", "address": "10.0.0.12", "operation": operation, "kind": kind, "name": name}
    return put(B1, "logs", denials=[{**denial, "count": 3, "last": NOW - 5, **values}])


def delay(quota, ms, host=B1, **values):
    return put(host, "metrics", delayed=[{"quota": quota, "ms": ms, "user": "", "client": "", "rights": [], **values}])


def rebalance(**values):
    figures = {"group": "billing", "count": 40, "first": NOW - 200, "last": NOW - 4, "changes": 40, "rounds": 20}
    return put(B1, "logs", rebalances=[{**figures, "poll_timeouts": 0, "reason": "", **values}])


def examine(faults, limit=None):
    patient = Patient()
    for fault in faults:
        fault(patient)
    return patient.examine(limit)
