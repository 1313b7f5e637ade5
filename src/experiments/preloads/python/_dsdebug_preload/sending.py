"""Reports what is sent on a link. A held request goes to the link's outbox, and its sender goes on."""

from __future__ import annotations

import _socket
from _socket import MSG_DONTWAIT, SHUT_RD, SHUT_RDWR, SHUT_WR, SO_SNDBUF, SO_SNDTIMEO, SOL_SOCKET, socket, socketpair
from errno import EPIPE
from os import dup2, get_inheritable, strerror
from select import POLLOUT
from time import monotonic

from . import links
from .deferral import interruptible, run_handlers, wait_until
from .gate import offer
from .links import PIECE, bytes_of, is_tls
from .private import NO_SIGPIPE, is_ready
from .wrapping import argument, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Callable, Function, Options
    from .links import Link
    from .outbox import Outbox

#: These do not change what the peer gets.
_PLAIN_FLAGS = MSG_DONTWAIT | NO_SIGPIPE | getattr(_socket, "MSG_MORE", 0)
#: By this many bytes, a second offer of the same data is recognized.
_SAMPLE = 64
_TLS_RECORD = 16 << 10


def _report(link: Link, sock: Any, data: memoryview) -> None:
    if not link.has_tls_transport and not link.hold_back(sock, offer(link.report("send", data))):
        raise links.reset(sock)


def _wait_for_outbox(link: Link | None) -> None:
    if link is not None:
        wait_until(lambda: not link.is_sending())


def _encrypt(sock: Any, data: memoryview, outbox: Outbox) -> None:
    """OpenSSL writes to the socket's descriptor, which therefore leads to the outbox for a moment."""
    descriptor = socket.fileno(sock)
    is_inheritable = get_inheritable(descriptor)
    near, far = socketpair()
    try:
        near.setsockopt(SOL_SOCKET, SO_SNDBUF, 4 * _TLS_RECORD)
        dup2(near.fileno(), descriptor, is_inheritable)
        start = 0
        while start < len(data):
            start += sock._sslobj.write(data[start : start + _TLS_RECORD])
            outbox.add(far.recv(4 * _TLS_RECORD))
    finally:
        dup2(outbox.socket.fileno(), descriptor, is_inheritable)
        near.close()
        far.close()


def _put_in_outbox(link: Link, sock: Any, data: memoryview, flags: int) -> bool:
    """False if nothing is held, or no longer, so that the socket itself can take the bytes."""
    outbox = link.outbox
    if outbox is None or not outbox.is_open:
        return False
    if not wait_until(lambda: not outbox.is_full(), links.deadline_of(sock, flags, SO_SNDTIMEO)):
        raise links.lateness(sock, flags, "write")
    run_handlers()
    with link.lock:
        if outbox.is_open and outbox.has_end:
            raise OSError(EPIPE, strerror(EPIPE))
        if outbox.is_open and not is_tls(sock):
            outbox.add(data)
            return True
        # A handshake, or a read in another thread, needs the real socket.
        if outbox.is_open and sock._sslobj.version() and not link.readers:
            _encrypt(sock, data, outbox)
            return True
    _wait_for_outbox(link)
    return False


def _send(link: Link, sock: Any, data: memoryview, flags: int, write: Callable[[memoryview], Any], is_all: bool) -> int:
    """Sends in pieces. It stops where the socket would, unless `is_all`."""
    timeout = socket.gettimeout(sock)
    is_blocking = timeout is None and not flags & MSG_DONTWAIT
    sent, spent = 0, 0.0
    while True:
        is_reported = 0 < link.unsent <= len(data) - sent and link.unsent_start == _start_of(data, sent, link.unsent)
        with data[sent : sent + (link.unsent if is_reported else PIECE)] as piece:
            if not is_reported:
                _report(link, sock, piece)
                link.unsent, link.unsent_start = len(piece), _start_of(piece, 0, len(piece))
            began = monotonic()
            try:
                taken = len(piece) if _put_in_outbox(link, sock, piece, flags) else write(piece)
            except OSError as error:
                if sent and not is_all and error.errno is not None:
                    return sent
                raise
            # The time of the reports does not count against the program's timeout.
            spent += monotonic() - began
            taken = len(piece) if taken is None else taken
            link.unsent = len(piece) - taken
            link.unsent_start = _start_of(piece, taken, link.unsent)
        sent += taken
        if sent == len(data):
            link.finish_sending(sock)
        if sent == len(data) or (link.unsent and not is_all):
            return sent
        if is_all and timeout and spent >= timeout:
            raise links.lateness(sock, flags, "write")
        if not (is_all or is_blocking or is_ready(socket.fileno(sock), POLLOUT, 0)):
            return sent


def _start_of(data: memoryview, position: int, size: int) -> bytes:
    return bytes(data[position : position + min(size, _SAMPLE)])


def _send_whole(link: Link, parts: list[memoryview], real: Function, args: Args, options: Options) -> Any:
    """For a call that only the socket can make, as with descriptors or urgent data. Its thread waits for a hold."""
    for part in parts:
        for start in range(0, len(part), PIECE):
            _report(link, args[0], part[start : start + PIECE])
    _wait_for_outbox(link)
    result = interruptible(real, args, options)
    link.finish_sending(args[0])
    return result


def send(real: Function, args: Args, options: Options) -> Any:
    """Replaces `send`, `sendall`, and the `write` of TLS."""
    link = links.find(args[0]) if args else None
    data = bytes_of(argument(args, options, 1, "data")) if link else None
    flags = argument(args, options, 2, "flags", 0)
    if link is None or not data or not isinstance(flags, int) or len(args) > 3:
        return interruptible(real, args, options)
    sock, is_all = args[0], real.__name__ == "sendall"
    with data:
        if flags & ~_PLAIN_FLAGS or (flags and is_tls(sock)):
            return _send_whole(link, [data], real, args, options)
        others = {name: value for name, value in options.items() if name != "data"}
        size = _send(link, sock, data, flags, lambda it: interruptible(real, (sock, it, *args[2:]), others), is_all)
    return None if is_all else size


def send_message(real: Function, args: Args, options: Options) -> Any:
    link = links.find(args[0]) if len(args) > 1 and hasattr(args[1], "__iter__") else None
    if link is None:
        return interruptible(real, args, options)
    sock, buffers, *others = args
    args = (sock, list(buffers), *others)
    parts = [part for part in map(bytes_of, args[1]) if part is not None]
    if len(parts) < len(args[1]) or not any(parts):
        return interruptible(real, args, options)
    if any(others) or options:
        return _send_whole(link, parts, real, args, options)
    # A socket that does not block takes only so much, and is offered the rest again.
    joined, room = bytearray(), None if socket.gettimeout(sock) is None else PIECE
    for part in parts:
        joined += part[: room and room - len(joined)]
    return _send(link, sock, memoryview(joined), 0, lambda it: interruptible(real, (sock, [it]), {}), False)


def shut_down(real: Function, args: Args, options: Options) -> Any:
    link = links.find(args[0]) if args[1:] in ((SHUT_WR,), (SHUT_RDWR,)) else None
    if link is not None:
        link.end(args[0])
        with link.lock:
            if link.outbox is not None and link.outbox.is_open:
                link.outbox.has_end = True
                return real(args[0], SHUT_RD) if args[1] == SHUT_RDWR else None
    return real(*args, **options)


def wait_for_outbox_of(target: Any) -> None:
    """Of a socket or a descriptor."""
    descriptor = socket.fileno(target) if issubclass(type(target), socket) else target
    _wait_for_outbox(links.by_descriptor.get(descriptor) if type(descriptor) is int else None)


def after_outbox(real: Function, args: Args, options: Options) -> Any:
    """For what would overtake held bytes, such as `sendfile`."""
    wait_for_outbox_of(args[0] if args else None)
    return real(*args, **options)


def patch_os(os: Any) -> None:
    replace(os, "sendfile", after_outbox)
