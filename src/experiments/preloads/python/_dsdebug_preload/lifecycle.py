"""Reports the start and the exit of this process as a child, and the forks and `multiprocessing` children it starts."""

from __future__ import annotations

from os import fsdecode
from sys import orig_argv

from .gate import ask, thread
from .origin import caller, with_origin
from .places import STANDARD_LIBRARY
from .process import STARTED
from .steps import lines_here, step, step_at
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options, Report

#: The attribute that takes the lines and the origin of `Process.start` to the child, also through `pickle`.
_START = "_dsdebug_start"
#: How the commands begin with which `multiprocessing` starts Python.
_HELPERS = ("from multiprocessing.", "import sys; from multiprocessing.")

#: The lines that started this process, until its exit is reported. If they are empty, the core knows them.
_started_at: list[Report] = []


def _begin(lines: Report | None, origin: Report) -> None:
    _started_at[:] = [] if lines is None else [lines]
    if lines is not None:
        step_at(origin, "life", "start child")


def report_start() -> None:
    """What `multiprocessing` starts is either a helper of its own, or reports when it has got its `Process`."""
    if not any(word.startswith(_HELPERS) for word in orig_argv):
        _begin({}, {})


def report_exit() -> None:
    if _started_at:
        step_at(_started_at.pop(), "life", "exit child")


def _name_child(pid: int, argv: object) -> None:
    """A child gets its name before the next one is started, whichever of them runs first."""
    ask({"type": "forked", "pid": pid, "argv": argv})


def _fork(real: Function, args: Args, options: Options) -> Any:
    frame = caller()
    is_for_process = frame and frame.f_code.co_filename.startswith(f"{STANDARD_LIBRARY}multiprocessing/")
    lines = None if is_for_process else lines_here()
    result = real(*args, **options)
    # `forkpty` also returns a descriptor.
    pid = result[0] if isinstance(result, tuple) else result
    if pid == 0:
        _begin(lines, with_origin({}, lines or {}))
    else:
        _name_child(pid, STARTED["argv"])
        if lines:
            step("thread", "after spawn")
    return result


def patch_os(os: Any) -> None:
    for name in ("fork", "forkpty"):
        replace(os, name, _fork)


def patch_spawn(util: Any) -> None:
    def spawn(real: Function, args: Args, options: Options) -> Any:
        pid = real(*args, **options)
        if len(args) > 1:
            _name_child(pid, [fsdecode(word) for word in args[1]])
        return pid

    replace(util, "spawnv_passfds", spawn)


def patch_process(module: Any) -> None:
    def start(real: Function, args: Args, options: Options) -> None:
        lines, state = lines_here(), args[0].__dict__ if args else {}
        state[_START] = lines, with_origin({}, lines or {})
        try:
            real(*args, **options)
        finally:
            state.pop(_START, None)
        step("thread", "after spawn")

    def bootstrap(real: Function, args: Args, options: Options) -> Any:
        lines, origin = args[0].__dict__.pop(_START, ({}, {}))
        thread.started_at = lines
        _begin(lines, origin)
        return real(*args, **options)

    replace(module.BaseProcess, "start", start)
    replace(module.BaseProcess, "_bootstrap", bootstrap)
