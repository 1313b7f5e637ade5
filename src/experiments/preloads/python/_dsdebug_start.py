"""Reads the settings (see ../settings.ts), and starts the preload if this Python can have it.

Every version of Python must be able to parse this file, so its types are comments.
"""

import os
import sys

BEFORE_CODE = "/.dsdebug/"
PUT_BACK = "+"

# They are taken before they are replaced.
_lstat, _geteuid = os.lstat, os.geteuid


def codes_in(value):
    # type: (str) -> list[str]
    return [rest.split("/")[0].split(":")[0] for rest in value.split(BEFORE_CODE)[1:]]


def decode(code):
    # type: (str) -> list[str]
    """The gate, its owner, the folder of the launchers, and the service."""
    data = bytes(bytearray.fromhex(code.rstrip(PUT_BACK)))
    return (os.fsdecode(data) if sys.version_info >= (3,) else str(data)).split("\0")


def is_live(code):
    # type: (str) -> bool
    """Anyone could make the gate's folder again once it has gone, and bytecode is read from it, so the owner counts."""
    try:
        gate, owner = decode(code)[:2]
        return _lstat(os.path.dirname(gate)).st_uid in (int(owner), _geteuid())
    except (OSError, ValueError):
        return False


def leave_note(code, cause, detail, argv):
    # type: (str, str, str, list[str]) -> None
    """Tells the core why this process runs without its preload: see ../unseen-programs.ts."""
    try:
        with open(os.path.dirname(decode(code)[0]) + "/unwatched-" + str(os.getpid()), "w") as note:
            note.write("\0".join([cause, detail] + argv))
    except Exception:
        pass


def _command_line():
    # type: () -> list[str]
    try:
        with open("/proc/self/cmdline") as words:
            return words.read().split("\0")[:-1]
    except Exception:
        return getattr(sys, "orig_argv", getattr(sys, "argv", []))


def start(value):
    # type: (str) -> None
    """`value` has the settings, as PYTHONPATH does."""
    code = next((each.rstrip(PUT_BACK) for each in codes_in(value) if is_live(each)), None)
    if code is None or "_dsdebug_preload" in sys.modules:
        return
    is_pypy = "__pypy__" in sys.builtin_module_names
    if sys.version_info < (3, 10) or is_pypy:
        leave_note(code, "version", "PyPy" if is_pypy else "Python " + sys.version.split()[0], _command_line())
        return
    try:
        import _dsdebug_preload

        _dsdebug_preload.start(code)
    except Exception as error:
        leave_note(code, "failed", repr(error), _command_line())
