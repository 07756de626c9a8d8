"""validate.yml quotes no part of a secret that Ansible takes for a template, and its advice to use !unsafe works."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from tests.unit.playbooks.conftest import ROOT, Outcome

# The place that a message must name, and the variable with SECRET in that place.
PLACES = {
    "kafka_users[shop][password]": "{shop: {password: SECRET}, ok: {password: '{{ vault_ok }}'}}",
    "kafka_properties[acme.key]": "{acme.key: SECRET}",
    "kafka_broker_properties[acme.password]": "{acme.password: SECRET}",
    "grafana_admin_password": "SECRET",
    "grafana_settings[smtp][password]": "{smtp: {password: SECRET}}",
    "grafana_datasources[0][secureJsonData][key]": "[{name: a, type: loki, url: 'http://loki', secureJsonData: {key: SECRET}}]",
    "alertmanager_receivers[0][pagerduty_configs][0][routing_key]": "[{name: a, pagerduty_configs: [{routing_key: SECRET}]}]",
    "prometheus_remote_write[0][headers][X-Key]": "[{url: 'https://mimir/push', headers: {X-Key: SECRET}}]",
    "generated": "SECRET",
}
OTHERS = """
kafka_extra_properties_allowed: [acme.*]
log_shipper_password: '{{ generated }}'
vault_ok: Zq8vN2xLr7Tk4wPs
"""
UNDEFINED, COMMENT = "a7{{Hn3kQp}}Rx55tuvw", "a7{#Hn3kQp#}Rx55tuvwRx55tuvw"
BROKEN = [UNDEFINED, "a7{{1|Hn3kQp}}Rx55tuvw", "a7{%Hn3kQp%}Rx55tuvw", "a7{#Hn3kQpRx55tuvw", "{{Hn3kQp}}"]
Run = Callable[[str], Outcome]


@pytest.fixture
def run(validate: Callable[..., Outcome], tmp_path: Path) -> Run:
    """Return a function that validates the example inventory with more variables, and checks that no secret is printed."""

    def run(variables: str) -> Outcome:
        (tmp_path / "secrets.yml").write_text(variables)
        done = validate(ROOT / "inventories/example", "-e", "@secrets.yml", "-v")
        assert "Hn3kQp" not in done.output
        assert "Rx55" not in done.output
        return done

    return run


def fill_places(secret: str) -> str:
    lines = (f"{place.partition('[')[0]}: {value.replace('SECRET', secret)}\n" for place, value in PLACES.items())
    return OTHERS + "".join(lines)


@pytest.mark.parametrize("secret", BROKEN)
def test_an_error_names_the_place_and_unsafe(run: Run, secret: str) -> None:
    done = run(fill_places(f"'{secret}'"))
    assert (done.code, done.lines[0]) == (2, f"{len(PLACES)} problems:"), done.output
    for place in PLACES:
        assert f"a secret in {place}. If the braces belong to the secret, write !unsafe before it" in str(done.lines)


def test_a_secret_that_loses_a_comment_gets_a_warning(run: Run) -> None:
    done = run(fill_places(f"'{COMMENT}'"))
    assert done.code == 0, done.output
    for place in PLACES:
        assert f": {place}: Ansible treats the part between {{# and #}} as a comment" in str(done.lines)


@pytest.mark.parametrize("secret", ["".join(BROKEN), COMMENT])
def test_with_unsafe_the_inventory_is_valid(run: Run, secret: str) -> None:
    done = run(fill_places(f"!unsafe '{secret}'"))
    assert (done.code, "!unsafe" in done.output) == (0, False), done.output


def test_a_secret_of_the_wrong_form_is_not_shown(run: Run) -> None:
    wrong = {
        "kafka_users": "' Hn3kQp '",
        "host_download_proxy": "'http://me:Hn3kQp@proxy:3128 '",
        "alertmanager_receivers": "'https://chat/Hn3kQp '",
        "kafka_properties": "{acme.key: Hn3kQp}",
        "grafana_admin_password": "[Hn3kQp]",
    }
    done = run("".join(f"{name}: {value}\n" for name, value in wrong.items()))
    assert (done.lines[0], str(done.lines).count("= (hidden): ")) == (f"{len(wrong)} problems:", len(wrong)), (
        done.output
    )


def test_an_undefined_variable_beside_a_secret_is_reported_as_such(run: Run) -> None:
    done = run(OTHERS + "generated: x\nkafka_properties: {acme.key: '{{ vault_ok }}', num.io.threads: '{{ cores }}'}")
    assert "kafka_properties: refers to " in done.lines[1]
