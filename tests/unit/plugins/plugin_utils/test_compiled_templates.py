"""A template is compiled once in a run, and gives what it would give if it were compiled at every use."""

from __future__ import annotations

import pytest
from jinja2 import Environment, TemplateSyntaxError

from ansible_collections.kraftops.kafka.plugins.plugin_utils._compiled_templates import share_compiled

GREETING, CONDITION, BROKEN = "{% if name %}\nHello {{ name }}{% endif %}", "count > 1", "{{ name"


@pytest.fixture
def start_worker(monkeypatch, tmp_path):
    """Return a function that forgets all but the folder, as a new worker does, and returns the list of what is then compiled."""
    compile_source, compile_expression = Environment.compile, Environment.compile_expression

    def start(folder=tmp_path):
        compiled = []

        def note(environment, source, *arguments, **options):
            compiled.append(source)
            return compile_source(environment, source, *arguments, **options)

        monkeypatch.setattr(Environment, "compile", note)
        monkeypatch.setattr(Environment, "compile_expression", compile_expression)
        share_compiled({GREETING, CONDITION, BROKEN}, str(folder))
        return compiled

    return start


def render(source, name="a", **settings):
    return Environment(**settings).from_string(source).render(name=name)  # noqa: S701 (no HTML)


def evaluate(source, count):
    return Environment().compile_expression(source)(count=count)  # noqa: S701 (no HTML)


def test_another_worker_uses_the_code_with_its_own_variables(start_worker):
    first = start_worker()
    assert (render(GREETING), evaluate(CONDITION, 1), len(first)) == ("\nHello a", False, 2)
    second = start_worker()
    assert (render(GREETING, "b"), evaluate(CONDITION, 2), second) == ("\nHello b", True, [])


def test_other_settings_have_their_own_code(start_worker):
    start_worker()
    assert [render(GREETING, trim_blocks=trim) for trim in (False, True)] == ["\nHello a", "Hello a"]


def test_a_text_is_not_taken_for_the_expression_that_it_spells(start_worker):
    start_worker()
    assert (evaluate(CONDITION, 2), render(CONDITION)) == (True, CONDITION)


def test_the_templates_of_users_are_not_stored(start_worker, tmp_path):
    compiled = start_worker()
    for _use in range(2):
        assert (render("secret of {{ name }}"), evaluate("count == 7", 7)) == ("secret of a", True)
    assert (len(compiled), list(tmp_path.iterdir())) == (4, [])


def test_a_folder_that_cannot_be_written_does_not_stop_the_run(start_worker, tmp_path):
    start_worker(tmp_path / "gone")
    assert render(GREETING) == "\nHello a"


def test_every_worker_reports_a_mistake(start_worker):
    for _worker in range(2):
        start_worker()
        with pytest.raises(TemplateSyntaxError):
            render(BROKEN)
