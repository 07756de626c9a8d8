# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compile a template once in a run. Ansible would compile it again at every use, on every host.

The workers share the code through a folder, as they share Ansible's packaged modules. It depends on no variable.
"""

from __future__ import annotations

import hashlib
import marshal
import os
from collections.abc import Callable, Container
from contextlib import suppress
from contextvars import ContextVar
from operator import attrgetter
from typing import Any

from jinja2 import Environment

# The attributes of an environment that can change the code of a template.
SETTINGS = attrgetter(
    *(f"{part}_{end}_string" for part in ("block", "variable", "comment") for end in ("start", "end")),
    *("line_statement_prefix", "line_comment_prefix", "trim_blocks", "lstrip_blocks", "newline_sequence"),
    *("keep_trailing_newline", "autoescape", "finalize", "optimized", "code_generator_class"),
)
# Jinja compiles an expression from its syntax tree, which no longer has the text.
_EXPRESSION: ContextVar[str] = ContextVar("expression", default="")


def share_compiled(sources: Container[str], folder: str) -> None:
    """Let Jinja reuse the code of some templates and expressions, in this process and its forks.

    Do not pass those of users: they may contain secrets, and Jinja computes `{{ 60 | random }}` while it compiles.
    """
    compile_source, compile_expression = Environment.compile, Environment.compile_expression
    codes: dict[tuple[object, ...], Any] = {}

    def compile_once(environment: Environment, source: Any, *arguments: Any, **options: Any) -> Any:
        is_template = isinstance(source, str)
        text = source if is_template else _EXPRESSION.get()
        if options or text not in sources:
            return compile_source(environment, source, *arguments, **options)
        key = (text, is_template, arguments, *environment.extensions, *SETTINGS(environment))
        if key not in codes:
            path = f"{folder}/template-{hashlib.sha256(repr(key).encode()).hexdigest()}"
            codes[key] = _read_or_make(path, lambda: compile_source(environment, source, *arguments))
        return codes[key]

    def note_expression(environment: Environment, source: str, *arguments: Any, **options: Any) -> Any:
        outer = _EXPRESSION.set(source)
        try:
            return compile_expression(environment, source, *arguments, **options)
        finally:
            _EXPRESSION.reset(outer)

    Environment.compile = compile_once  # type: ignore[method-assign,assignment]
    Environment.compile_expression = note_expression  # type: ignore[method-assign,assignment]


def _read_or_make(path: str, make: Callable[[], Any]) -> Any:
    with suppress(OSError), open(path, "rb", buffering=0) as stream:
        return marshal.loads(stream.read())  # noqa: S302 (only this run writes to the folder)
    code, unfinished = make(), f"{path}.{os.getpid()}"
    with suppress(OSError):  # a full disk only makes the run slower
        with open(unfinished, "wb") as written:
            marshal.dump(code, written)
        os.replace(unfinished, path)
    return code
