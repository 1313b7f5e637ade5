"""Keeps the program's signal handlers from running in the middle of the preload's work.

A handler that raised between a write and its return would make a buffer write the same bytes again. So in a *shielded*
function a signal is only noted, and its handler runs once that function has returned. Where a shielded function may
block for long, it calls `interruptible`.

Python looks for signals only when a function starts, after a call, and in loops. `[*map(interrupt_main, numbers)]` is
none of these, so the signals that it raises again are handled after the `return` that follows.
"""

from __future__ import annotations

from _signal import getsignal, signal  # type: ignore[import-not-found]
from _thread import _local, interrupt_main
from sys import _getframe
from time import monotonic, sleep

from .places import PRELOAD

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType

    from .hints import Any, Args, Callable, Function, Options

#: The names of the frames of a shielded function, and of those that stand in for a line of the program.
SHIELD, RELAY = "<shielded>", "<preload>"
#: How often a held operation looks whether it may go on, in seconds.
TICK = 0.005
#: A handler that runs again within this many seconds is that of a fast timer.
_FAST = 0.02


class _Deferred(_local):
    signals: tuple[int, ...] = ()
    #: A handler has raised during a hold, and its exception waits for the operation.
    has_raised = False
    #: The running handler is that of a fast timer. Reports would make it take longer than the timer's interval.
    is_in_fast_handler = False


deferred = _Deferred()


def hide_frames(error: BaseException) -> None:
    """Takes the preload's frames off the start of a traceback."""
    trace = error.__traceback__
    while trace and (trace.tb_frame.f_code.co_filename.startswith(PRELOAD) or trace.tb_frame.f_code.co_name == RELAY):
        trace = trace.tb_next
    error.__traceback__ = trace


class Handler:
    """Stands in for a signal handler of the program."""

    def __init__(self, handler: Function) -> None:
        self.handler = handler
        self._ended = float("-inf")

    def run(self, number: int, frame: FrameType | None) -> None:
        before, deferred.is_in_fast_handler = deferred.is_in_fast_handler, monotonic() < self._ended + _FAST
        self._ended = float("inf")
        try:
            self.handler(number, _of_program(frame))
        finally:
            deferred.is_in_fast_handler, self._ended = before, monotonic()

    def __call__(self, number: Any, frame: FrameType | None) -> None:
        is_at_edge = True
        each = frame
        while each and each.f_code.co_name not in (SHIELD, RELAY) and each.f_code not in _OPEN:
            is_at_edge &= each.f_code.co_filename == _THIS_FILE
            each = each.f_back
        if each is None or each.f_code.co_name != SHIELD:
            try:
                self.run(number, frame)
            except BaseException as error:
                hide_frames(error)
                raise
        elif is_at_edge:
            # The shield may have looked at `deferred` for the last time.
            [*map(interrupt_main, (number,))]
        elif number not in deferred.signals:
            deferred.signals += (number,)


def _of_program(frame: FrameType | None) -> FrameType | None:
    while frame and frame.f_back and frame.f_code.co_filename.startswith(PRELOAD):
        frame = frame.f_back
    return frame


def run_handlers() -> None:
    """Runs the handlers of the signals that were noted."""
    while deferred.signals:
        number, deferred.signals = deferred.signals[0], deferred.signals[1:]
        _run_handler(number)


def _run_handler(number: int) -> None:
    current = getsignal(number)
    if type(current) is Handler:
        current.run(number, _getframe())


def interruptible(real: Function, args: Args, options: Options) -> Any:
    """Makes a call that may block. Handlers run before it and during it, as they do without the preload."""
    if deferred.signals:
        run_handlers()
    return real(*args, **options)


def wait_until(is_over: Callable[[], object], deadline: float | None = None) -> bool:
    """False if the deadline, a value of `monotonic`, comes first. Handlers run meanwhile, and may raise."""
    while not is_over():
        left = TICK if deadline is None else deadline - monotonic()
        if left <= 0:
            return False
        interruptible(sleep, (min(left, TICK),), {})
    return True


def is_interrupted() -> bool:
    """Runs the handlers during a hold. If one raises, the hold is over, and the exception follows the operation."""
    while deferred.signals and not deferred.has_raised:
        number, deferred.signals = deferred.signals[0], deferred.signals[1:]
        try:
            _run_handler(number)
        except BaseException as error:
            _raise_later(number, error)
    return deferred.has_raised


def _raise_later(number: int, error: BaseException) -> None:
    def raise_now(*_: object) -> None:
        deferred.has_raised = False
        signal(number, previous)
        raise error

    hide_frames(error)
    previous = signal(number, Handler(raise_now))
    deferred.has_raised = True
    deferred.signals = (number, *[other for other in deferred.signals if other != number])


_OPEN = (interruptible.__code__, _run_handler.__code__)
_THIS_FILE = interruptible.__code__.co_filename
