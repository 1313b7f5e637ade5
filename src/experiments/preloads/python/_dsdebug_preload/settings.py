"""The settings of this process, and their place in the variables: see ../../settings.ts."""

from __future__ import annotations

from os import environ

from _dsdebug_start import BEFORE_CODE, PUT_BACK, codes_in, is_live

from .places import PRELOAD

#: The folder of both preloads.
HOME = PRELOAD.rstrip("/").rpartition("/")[0]
SEPARATORS = {"NODE_OPTIONS": " ", "PYTHONPATH": ":"}


def _part(variable: str, code: str) -> str:
    up = f"{HOME}{BEFORE_CODE}{code}/../.."
    if variable == "PYTHONPATH":
        return f"{up}/python"
    return '--require "' + up.replace("\\", "\\\\").replace('"', '\\"') + '/node.cjs"'


def without_preload(variable: str, value: str) -> str:
    separator = SEPARATORS[variable]
    for part in [_part(variable, code) for code in codes_in(value)]:
        value = "" if value == part else value.replace(part + separator, "").replace(separator + part, "")
    return value


def with_preload(variable: str, value: str, code: str) -> str:
    own = without_preload(variable, value)
    return _part(variable, code) + (own and SEPARATORS[variable] + own)


def loads_preload(variable: str, value: str) -> bool:
    return any(map(is_live, codes_in(value.partition(":")[0] if variable == "PYTHONPATH" else value)))


def hide_put_back(code: str) -> None:
    """What a parent has put back is taken out of the program's sight."""
    for variable in SEPARATORS:
        if code + PUT_BACK in codes_in(environ.get(variable, "")):
            environ[variable] = without_preload(variable, environ[variable])
            if not environ[variable]:
                del environ[variable]
