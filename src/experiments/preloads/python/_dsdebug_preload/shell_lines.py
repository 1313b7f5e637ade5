"""Keeps the preloads in a shell line that sets their variables. It decides as `lineFor` in ../../commands.ts does."""

from __future__ import annotations

from _dsdebug_start import BEFORE_CODE

from .launchers import shell_quote
from .settings import SEPARATORS, with_preload

#: After one of these, only a shell can tell a command from text.
_QUOTING = "\"'`\\(<#"


def _gets_ours(variable: str, value: str) -> bool:
    """An empty PYTHONPATH would add the working folder then, and `$NODE_OPTIONS` has ours already."""
    bare = value.lstrip("\"'")
    if variable == "NODE_OPTIONS":
        return not bare.startswith(("$NODE_OPTIONS", "${NODE_OPTIONS"))
    return bare[:1].isalnum() or bare.startswith(("_", ".", "/", "~", "$PWD", "${PWD", "$(pwd)"))


def line_for(line: str, code: str) -> str:
    """`PYTHONPATH=. .venv/bin/pytest` passes no launcher, so ours goes in front of each value that the line sets."""
    if BEFORE_CODE in line:
        return line
    end = next((at for at, char in enumerate(line) if char in _QUOTING), len(line))
    changed, start, can_assign = "", 0, True
    for at in [*(at for at in range(end) if line[at] in " ;&|\n"), end]:
        word = line[start:at]
        variable, equals, value = word.partition("=")
        can_assign = can_assign and (word in ("", "export", "env") or bool(equals))
        if can_assign and variable in SEPARATORS and _gets_ours(variable, value + line[at:] * (at == end)):
            word = f"{variable}={shell_quote(with_preload(variable, '', code) + SEPARATORS[variable])}{value}"
        changed += word + line[at : min(at + 1, end)]
        start, can_assign = at + 1, can_assign or line[at : at + 1] != " "
    return changed + line[end:]
