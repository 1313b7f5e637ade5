"""Reports the start and the exit of a thread, without a frame between `threading` and the thread's own code."""

from __future__ import annotations

from .gate import thread
from .origin import with_origin
from .steps import lines_here, milliseconds, step, step_at
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options, Report


def _report_start(started: Any, lines: Report) -> None:
    """A new thread sets the event `started`, for which `start` waits. It can be late only after that."""
    origin = with_origin({}, lines)

    def announce() -> None:
        del started.set
        started.set()
        thread.started_at = lines
        step_at(origin, "life", "start thread")

    started.set = announce


def _report_exit() -> None:
    if thread.started_at:
        step_at(thread.started_at, "life", "exit thread")


def _delete(real: Function, args: Args, options: Options) -> None:
    try:
        _report_exit()
    finally:
        real(*args, **options)


def _run(real: Function, args: Args, options: Options) -> None:
    real(*args, **options)
    _report_exit()


def patch_threading(threading: Any) -> None:
    timer, event = threading.Timer, threading.Event

    def start(real: Function, args: Args, options: Options) -> None:
        # A late start would move a timer past another.
        if args and isinstance(args[0], timer):
            real(*args, **options)
            step("timer", "threading.Timer", milliseconds(getattr(args[0], "interval", None)))
            return
        lines = lines_here()
        if lines and args and type(getattr(args[0], "_started", None)) is event and not args[0]._started.is_set():
            _report_start(args[0]._started, lines)
        real(*args, **options)
        step("thread", "after spawn")

    replace(threading.Thread, "start", start)
    # Until `_delete`, `threading.enumerate` has the thread. Python 3.10 does not call it.
    if "_delete" in threading.Thread._bootstrap_inner.__code__.co_names:
        replace(threading.Thread, "_delete", _delete)
    else:
        replace(threading.Thread, "_bootstrap_inner", _run)
