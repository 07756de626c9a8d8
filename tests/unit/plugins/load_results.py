"""What the hosts of a healthy, idle cluster answer during a load test."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.plan import plan_test
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from tests.unit.plugins.patient import BROKERS, CONTROLLERS, make_model

OPTIONS = {"seconds": "20", "max_bytes": "16GiB", "message_bytes": "1000", "producers": "2", "confirmed": False}


def make_survey(**changes):
    idle = {"write_rate": 0, "read_rate": 200, "busy_topics": []}
    return {"survey": {"token": "5eed", "faults": [], "free_bytes": {"/data": 100 << 30}, **idle, **changes}}


def make_rounds(alone=90e6, **changes):
    measured = {"rate": 30e6, "allowed_rate": 100e6, "mean_ms": 3.0, "worst_ms": 20.0, "producer_cores": 0.5}
    measured.update({"producer_thread": 0.3, "shortages": [], "utilisation": {"CPU": 0.5}, **changes})
    rounds = {"replicated": {**measured, "mean_ms": 900}, "alone": {**measured, "rate": alone}, "latency": measured}
    return {"rounds": rounds, "stopped": ""}


def make_results(hosts=(*CONTROLLERS, *BROKERS), only=BROKERS, **changes):
    """Return the results, with changes on the hosts in `only`."""
    usual = {"options": OPTIONS, "cleaned": {"removed": []}, "survey": make_survey(), "rounds": make_rounds()}
    variables = {}
    for host in hosts:
        answers = {**usual, **changes} if host in only else usual
        variables[host] = {f"__kafka_load_{name}": answer for name, answer in answers.items()}
    return read_results(variables, list(hosts))


def make_job(**changes):
    return {**plan_test(make_model(), make_results())["jobs"]["broker-1"], **changes}
