"""Stalls a thread after it has read the clock, slept or armed a timer of asyncio."""

from __future__ import annotations

import time
from time import monotonic

from .origin import caller
from .places import PRELOAD
from .steps import milliseconds, step, step_after, step_after_built_in
from .wrapping import argument, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options

#: By name: the real function of `time`, and what stands in for it.
_clocks: dict[str, tuple[Function, Function]] = {}


def patch_time(module: Any) -> None:
    step_after(module, "sleep", "timer", "time.sleep", lambda args: milliseconds(args[0]))
    for clock in ("time", "monotonic", "perf_counter"):
        for name in (clock, f"{clock}_ns"):
            real = getattr(module, name)
            step_after(module, name, "clock", f"time.{clock}")
            _clocks[name] = real, getattr(module, name)


def patch_datetime(module: Any) -> None:
    step_after_built_in(module.datetime, "now", "clock", "datetime.now")


def with_real_clocks(real: Function, args: Args, options: Options) -> Any:
    """time-machine takes the functions of `time` for structures of C, and writes into them."""
    replaced = {name: pair for name, pair in _clocks.items() if getattr(time, name) is pair[1]}
    vars(time).update({name: pair[0] for name, pair in replaced.items()})
    try:
        return real(*args, **options)
    finally:
        vars(time).update({name: pair[1] for name, pair in replaced.items()})


def patch_time_machine(module: Any) -> None:
    """Its older releases look those functions up here, and its newer ones when they are imported."""
    for name in [name for name in vars(module) if "patch" in name]:
        replace(module, name, with_real_clocks, is_shielded=True)


def patch_asyncio(asyncio: Any) -> None:
    call_later = asyncio.BaseEventLoop.call_later.__code__

    def call_at(real: Function, args: Args, options: Options) -> Any:
        frame, when = caller(), argument(args, options, 1, "when")
        if frame and frame.f_code is call_later:
            delay = frame.f_locals["delay"]
        else:
            # The caller has read the clock a moment ago, so this is rounded up.
            delay = -((monotonic() - when) // 0.001) / 1000 if isinstance(when, float) else None
        timer = real(*args, **options)
        # In debug mode, a timer shows where it was made.
        while timer._source_traceback and timer._source_traceback[-1].filename.startswith(PRELOAD):
            timer._source_traceback.pop()
        step("timer", "call_later", milliseconds(delay))
        return timer

    replace(asyncio.BaseEventLoop, "call_at", call_at)
