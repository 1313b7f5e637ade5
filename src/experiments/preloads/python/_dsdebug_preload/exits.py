"""Lets what is held happen before the process ends, or before a fork shares its connections."""

from __future__ import annotations

import atexit
from time import sleep

from . import outbox, underway
from .gate import stop_reporting
from .lifecycle import report_exit
from .wrapping import call_as_caller, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options

#: The seconds that a daemon thread gets to catch up after its hold, so that it can fill the file that it has opened.
_CATCHING_UP = 0.25


def _finish() -> None:
    if underway.wait_for_all():
        stop_reporting()
        sleep(_CATCHING_UP)
    outbox.wait_for_all()


def _finish_quietly() -> None:
    try:
        report_exit()
        _finish()
    except BaseException:
        pass  # A signal says not to wait. The program has already decided how it ends.


def _exit(real: Function, args: Args, options: Options) -> Any:
    _finish_quietly()
    return real(*args, **options)


def _execute(real: Function, args: Args, options: Options) -> Any:
    _finish()
    return real(*args, **options)


def _fork(real: Function, args: Args, options: Options) -> Any:
    outbox.wait_for_all()
    return call_as_caller(real, args, options)


def patch_os(os: Any) -> None:
    # It is the first to be registered, so it runs last.
    atexit.register(_finish_quietly)
    replace(os, "_exit", _exit)
    replace(os, "execv", _execute)
    replace(os, "execve", _execute)
    replace(os, "fork", _fork)
    replace(os, "forkpty", _fork)
