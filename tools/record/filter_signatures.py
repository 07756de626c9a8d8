"""Print the arguments of the internal filters as JSON, for the collection on Python's path. Their pages do not list any."""

from __future__ import annotations

import importlib
import inspect
import json
import pkgutil
import re
from collections.abc import Callable
from typing import Any

PACKAGE = "ansible_collections.kraftops.kafka.plugins.filter.internal"


def load_filters() -> dict[str, Callable[..., Any]]:
    """Return the internal filters by the names under which their files export them."""
    filters = {}
    for file in pkgutil.iter_modules(importlib.import_module(PACKAGE).__path__):
        filters.update(importlib.import_module(f"{PACKAGE}.{file.name}").FilterModule().filters())
    return filters


def list_choices(parameter: inspect.Parameter) -> list[str]:
    """Return the values of a parameter that is annotated with `Literal`."""
    literal = re.search(r"Literal\[(.*?)\]", str(parameter.annotation))
    return re.findall(r"'(.*?)'", literal[1]) if literal else []


def describe_filter(function: Callable[..., Any]) -> dict[str, list[str]]:
    """Return what a filter takes, requires and returns, in the words of a page."""
    _input, *parameters = inspect.signature(function).parameters.values()
    takes, requires, positional = ["_input"], ["_input"], []
    for parameter in parameters:
        if parameter.kind is parameter.VAR_KEYWORD:
            raise TypeError(f"{function.__name__} must name its arguments instead of taking **{parameter.name}")
        takes += [parameter.name, *(f"{parameter.name}={choice}" for choice in list_choices(parameter))]
        if parameter.default is parameter.empty and parameter.kind is not parameter.VAR_POSITIONAL:
            requires.append(parameter.name)
        if parameter.kind is not parameter.KEYWORD_ONLY:
            positional.append(parameter.name)
    return {"takes": sorted(takes), "requires": sorted(requires), "positional": positional, "returns": ["_value"]}


if __name__ == "__main__":
    print(json.dumps({name: describe_filter(function) for name, function in load_filters().items()}))
