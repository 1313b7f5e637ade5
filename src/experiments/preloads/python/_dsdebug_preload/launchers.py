"""Puts launchers on the PATH of a child, as ../../launchers.ts does."""

from __future__ import annotations

# They are taken before they are replaced.
from _io import FileIO
from _thread import get_ident
from os import X_OK, access, chmod, fsencode, geteuid, getpid, mkdir, rename, stat
from os.path import dirname, normpath
from stat import S_ISREG

from _dsdebug_start import BEFORE_CODE, decode

from .settings import HOME

_LAUNCHERS = "dsdebug-launchers"
_NAMES = ("node", "python", "python3", "pytest", *(f"python3.{minor}" for minor in range(10, 17)))


def shell_quote(word: str) -> str:
    return "'" + word.replace("'", "'\\''") + "'"


def with_launchers(path: str, code: str) -> str:
    entries = [each for each in path.split(":") if f"/{_LAUNCHERS}/" not in each and BEFORE_CODE not in each]
    folders = [folder for entry in entries for folder in (*dict.fromkeys(_launchers_of(entry, code)), entry)]
    return ":".join([*folders, HOME + BEFORE_CODE + code] if len(folders) > len(entries) else entries)


def _launchers_of(folder: str, code: str) -> list[str]:
    names = [name for name in _NAMES if folder.startswith("/") and _is_program(f"{folder}/{name}")]
    launchers = [_write(normpath(f"{folder}/{name}"), code) or f"{HOME}/{_LAUNCHERS}/{name}/{name}" for name in names]
    return [dirname(launcher) for launcher in launchers if _is_program(launcher)]


def _write(program: str, code: str) -> str | None:
    _, owner, store, _ = decode(code)
    launcher = store + program
    if not store:
        return None
    try:
        if not _is_program(launcher) and geteuid() == int(owner):
            with FileIO(f"{HOME}/launcher.sh") as template:
                script = template.readall().replace(b"_program=", b"_program=" + fsencode(shell_quote(program)), 1)
            _make_folder(dirname(launcher))
            draft = f"{launcher}.{getpid()}.{get_ident()}"
            with FileIO(draft, "w") as file:
                is_whole = file.write(script) == len(script)
            if is_whole:
                chmod(draft, 0o700)
                rename(draft, launcher)
    except OSError:
        pass  # The disk is full or read-only.
    return launcher if _is_program(launcher) else None


def _make_folder(folder: str) -> None:
    if not access(dirname(folder), X_OK):
        _make_folder(dirname(folder))
    try:
        mkdir(folder)
    except FileExistsError:
        pass


def _is_program(file: str) -> bool:
    try:
        return access(file, X_OK) and S_ISREG(stat(file).st_mode)
    except (OSError, ValueError):
        return False
