"""A mypy plugin that rejects `.get("key")` on a TypedDict without that key. mypy allows it, so a renamed key would read as None."""

from __future__ import annotations

from collections.abc import Callable

from mypy.errorcodes import TYPEDDICT_ITEM
from mypy.plugin import MethodContext, Plugin
from mypy.plugins.common import try_getting_str_literals
from mypy.plugins.default import typed_dict_get_callback
from mypy.types import Type, TypedDictType


def check_get(call: MethodContext) -> Type:
    """Report an unknown key; return the type that mypy itself gives the call."""
    if isinstance(call.type, TypedDictType) and call.args and call.args[0]:
        for key in try_getting_str_literals(call.args[0][0], call.arg_types[0][0]) or ():
            if key not in call.type.items:
                message = f'TypedDict "{call.type.fallback.type.name}" has no key "{key}"'
                call.api.fail(message, call.context, code=TYPEDDICT_ITEM)
    return typed_dict_get_callback(call)


class KnownKeys(Plugin):
    """Checks every call of `get`."""

    def get_method_hook(self, fullname: str) -> Callable[[MethodContext], Type] | None:
        """Return the check for a method."""
        return check_get if fullname == "typing.Mapping.get" else None


def plugin(_version: str) -> type[Plugin]:
    """Return the plugin; mypy calls this."""
    return KnownKeys
