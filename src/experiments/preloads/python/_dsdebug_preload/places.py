"""Tells the project's files from those of the system, the runtime and the packages."""

from __future__ import annotations

import os
import sys

PRELOAD = os.path.dirname(os.path.dirname(__file__)) + "/"
STANDARD_LIBRARY = os.path.dirname(os.__file__) + "/"

RUNTIME = [
    STANDARD_LIBRARY,
    PRELOAD,
    f"{sys.prefix}/bin",
    *(f"{sys.base_prefix}/{name}" for name in ("bin", "lib", "include", "share", "conda-meta", "ssl")),
]
#: What the core has said: see `Policy` in ../../protocol.ts.
policy: dict[str, list[str]] = {"folders": [], "packages": [], "tools": []}


def is_installed(path: str) -> bool:
    """Whether an absolute path belongs to the system, the runtime or a package."""
    path += "/"
    for rule in policy["folders"]:
        if path.startswith(rule[1:]):
            return rule[0] == "-" or any(name in path[len(rule) - 2 :] for name in policy["packages"])
    return False
