"""Reports the sockets that listen, and each connection that they accept."""

from __future__ import annotations

from _socket import socket
from errno import EAGAIN
from os import strerror
from select import POLLIN

from . import links
from .gate import ask
from .private import is_ready
from .steps import is_held_in_loop, lines_here, step
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Callable, Function, Options, Report

_ACCEPT = "connection", "accept connection"

#: By descriptor: the lines that made it listen, for a server whose stack has no line of the project.
_lines: dict[int, Report | None] = {}
#: By descriptor, while asyncio accepts from it: tells whether the next connection is held.
_in_loop: dict[int, Callable[[], bool]] = {}


def _listen(real: Function, args: Args, options: Options) -> None:
    real(*args, **options)
    if links.is_stream(args[0]):
        _lines[socket.fileno(args[0])] = lines_here()
        ask({"type": "listen", "address": links.address_of(args[0].getsockname())})


def _accept(real: Function, args: Args, options: Options) -> Any:
    descriptor = socket.fileno(args[0]) if args and issubclass(type(args[0]), socket) else -1
    is_held = _in_loop.get(descriptor)
    if is_held and (not is_ready(descriptor, POLLIN, 0) or is_held()):
        raise OSError(EAGAIN, strerror(EAGAIN))
    result = real(*args, **options)
    if not is_held:
        step(*_ACCEPT, fallback=_lines.get(descriptor))
    return result


def patch_socket(module: Any) -> None:
    replace(module.socket, "listen", _listen, is_shielded=True)
    replace(module.socket, "accept", _accept)


def _accept_in_loop(real: Function, args: Args, options: Options, is_granted: bool = False) -> None:
    """A held connection stays in the kernel's queue, with those behind it, and the loop goes on."""
    loop, listener = args[0], args[2]
    descriptor = socket.fileno(listener) if issubclass(type(listener), socket) else -1
    lines = _lines.get(descriptor)

    def resume() -> None:
        if socket.fileno(listener) == descriptor:
            loop._add_reader(descriptor, loop._accept_connection, *args[1:])
            _accept_in_loop(real, args, options, True)

    def is_held() -> bool:
        nonlocal is_granted
        was_granted, is_granted = is_granted, False
        if was_granted or lines is None or not is_held_in_loop(loop, lines, *_ACCEPT, resume):
            return False
        loop._remove_reader(descriptor)
        return True

    if lines:
        _in_loop[descriptor] = is_held
    try:
        real(*args, **options)
    finally:
        _in_loop.pop(descriptor, None)


def patch_asyncio(asyncio: Any) -> None:
    replace(asyncio.selector_events.BaseSelectorEventLoop, "_accept_connection", _accept_in_loop)
