"""Puts a `Handler` in the place of each signal handler, and shows the program its own."""

from __future__ import annotations

import _signal  # type: ignore[import-not-found]

from .deferral import Handler
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options

#: Their handlers do nothing. They count the bytes on the wakeup descriptor, where a deferred signal appears twice.
_LOOPS = ("asyncio.unix_events", "uvloop.loop")


def _own(handler: object) -> object:
    return handler.handler if type(handler) is Handler else handler


def _set(real: Function, args: Args, options: Options) -> Any:
    if len(args) == 2 and callable(args[1]) and getattr(args[1], "__module__", None) not in _LOOPS:
        args = (args[0], Handler(args[1]))
    return _own(real(*args, **options))


def patch_os(_: Any) -> None:
    replace(_signal, "signal", _set)
    replace(_signal, "getsignal", lambda real, args, options: _own(real(*args, **options)))
    if _signal.getsignal(_signal.SIGINT) is _signal.default_int_handler:
        _signal.signal(_signal.SIGINT, _signal.default_int_handler)
