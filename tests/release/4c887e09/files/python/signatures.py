"""Prints the names that the module exports, with their parameters and fields."""

import dataclasses
import inspect
import json
from collections.abc import Callable

import faultline


def parameters(function: Callable[..., object]) -> dict[str, object]:
    """How each parameter is passed, and its default. A keyword has no place."""
    described: dict[str, object] = {}
    for place, parameter in enumerate(inspect.signature(function).parameters.values()):
        passed = "keyword" if parameter.kind is parameter.KEYWORD_ONLY else place
        default = "required" if parameter.default is parameter.empty else repr(parameter.default)
        described[parameter.name] = [passed, default]
    return described


functions = [faultline.sweep, faultline.check, faultline.show, faultline.read_rows]
classes = [faultline.CheckResult, faultline.Failure]
interface = {
    "exports": {name: hasattr(faultline, name) for name in faultline.__all__},
    "functions": {it.__name__: parameters(it) for it in [*functions, faultline.View.save]},
    "fields": {it.__name__: {field.name: 1 for field in dataclasses.fields(it)} for it in classes},
    "version": isinstance(faultline.__version__, str),
}
print(json.dumps(interface))
