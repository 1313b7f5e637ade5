"""Tells the project's files from those of the system, the runtime and the packages."""

from __future__ import annotations

import os
import sys

PRELOAD = os.path.dirname(os.path.dirname(__file__)) + "/"
STANDARD_LIBRARY = os.path.dirname(os.__file__) + "/"

_RUNTIME = (
    STANDARD_LIBRARY,
    PRELOAD,
    f"{sys.prefix}/bin/",
    *(f"{sys.base_prefix}/{name}/" for name in ("bin", "conda-meta", "ssl")),
)
_SYSTEM = (
    *(f"/{name}/" for name in ("proc", "sys", "dev", "etc", "System", "Library", "opt/homebrew", "nix/store")),
    *(
        f"{root}/{name}/"
        for root in ("", "/usr", "/usr/local", sys.base_prefix)
        for name in ("bin", "sbin", "lib", "lib64", "libexec", "include", "share")
    ),
)


def _working_folders() -> tuple[str, ...]:
    """A project, or the folder for temporary files, may lie in one of the system's."""
    try:
        folders = [os.getcwd() + "/", os.environ.get("TMPDIR", "").rstrip("/") + "/"]
    except OSError:
        return ()
    return tuple(each for each in folders if each.startswith(_SYSTEM) and each not in _SYSTEM)


_WORKING = _working_folders()


def is_installed(path: str) -> bool:
    """Whether an absolute path belongs to the system, the runtime or a package."""
    path += "/"
    if "/site-packages/" in path or "/dist-packages/" in path or path.startswith(_RUNTIME):
        return True
    return path.startswith(_SYSTEM) and not path.startswith(_WORKING)
