"""Loads the preload into a Python that -I, -E or -S keep from doing so, and then runs its program as Python would.

    python OPTIONS isolated.py CODE (SCRIPT | -m MODULE | -c COMMAND) ARGUMENT...

Every version of Python must be able to parse this file, so its types are comments.
"""

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any  # noqa: F401

_FOLDER = os.path.dirname(__file__)
# Python 2 empties a module that nothing refers to.
_module = sys.modules["__main__"]


def _read_script(path):
    # type: (str) -> bytes | None
    """None for a folder."""
    if os.path.isdir(path):
        return None
    try:
        with open(path, "rb") as script:
            return script.read()
    except EnvironmentError as error:
        reason = "[Errno " + str(error.errno) + "] " + str(error.strerror)
        sys.stderr.write(sys.executable + ": can't open file " + repr(path) + ": " + reason + "\n")
        sys.exit(2)


def _new_main():
    # type: () -> dict[str, Any]
    main = sys.modules["__main__"] = type(sys)("__main__")
    kept = {key: value for key, value in vars(_module).items() if key in ("__builtins__", "__annotations__")}
    vars(main).update(kept, __loader__=getattr(sys, "__loader__", None))
    return vars(main)


def _run(code, program):
    # type: (str, list[str]) -> None
    mode = program[0] if program[0] in ("-c", "-m") else ""
    script = "" if mode else os.path.join(os.getcwd(), program[0])
    source = _read_script(script) if script else None  # type: Any
    # Unless an option forbids it, the first entry is the folder of the script, which so far is this file.
    has_first = sys.path[0] == os.path.realpath(_FOLDER)
    path = [each for each in sys.path[has_first:] if os.path.abspath(each) != _FOLDER]
    getattr(sys, "orig_argv", [])[-len(sys.argv) :] = program
    sys.argv[:] = program[:1] + program[2:] if mode else program

    sys.path[:] = [_FOLDER] + path
    import _dsdebug_start

    _dsdebug_start.start(_dsdebug_start.BEFORE_CODE + code)
    first = os.getcwd() if mode == "-m" else script and os.path.dirname(os.path.realpath(script))
    sys.path[:] = [first] * has_first + path

    main = _new_main()
    if mode == "-m":
        __import__("runpy")._run_module_as_main(program[1])
    elif mode == "-c":
        eval(compile(program[1], "<string>", "exec"), main)
    elif script.endswith(".pyc"):
        __import__("runpy").run_path(script, run_name="__main__")
    elif source is None or b"PK\x05\x06" in source:
        # A folder or a ZIP archive, with a `__main__.py`.
        sys.path[:] = [script] + path
        __import__("runpy")._run_module_as_main("__main__", False)
    else:
        loaders = sys.modules.get("_frozen_importlib_external")
        main.update(__file__=script, __loader__=loaders and loaders.SourceFileLoader("__main__", script))
        if "__cached__" in vars(_module):
            main["__cached__"] = None
        eval(compile(source, script, "exec"), main)


try:
    _run(sys.argv[1], sys.argv[2:])
except BaseException as _error:
    _trace = sys.exc_info()[2]
    while _trace and _trace.tb_frame.f_globals is globals():
        _trace = _trace.tb_next
    _error.__traceback__ = _trace
    raise
