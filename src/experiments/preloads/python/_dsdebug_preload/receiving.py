"""Reports what comes on a link, before the program reads it.

The bytes stay in the socket while they are held, so a read can time out, or be interrupted, and lose nothing. Only
under TLS they must be read to be seen, and then wait in the link's inbox.
"""

from __future__ import annotations

from _socket import MSG_DONTWAIT, MSG_PEEK, MSG_WAITALL, SO_RCVTIMEO, socket
from fcntl import ioctl
from sys import byteorder, platform

from . import links
from .deferral import interruptible, run_handlers, wait_until
from .gate import CUT, LAST, offer
from .links import PIECE, bytes_of, is_tls
from .wrapping import argument, shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Function, Options
    from .links import Link

#: Asks for the number of bytes in a socket. `termios` has it, but is not always there.
_FIONREAD = 0x541B if platform == "linux" else 0x4004667F
_READ_FLAGS = MSG_PEEK | MSG_DONTWAIT | MSG_WAITALL


def _take_answer(link: Link) -> None:
    coming = link.coming
    if coming is not None and coming[0].is_answered() and coming[0].answer != CUT:
        link.cleared, link.coming = link.cleared + coming[1], None
        link.is_last |= coming[0].answer == LAST


def _finish_reading(link: Link, sock: Any) -> None:
    """Not before the program has its bytes, since macOS discards those of a socket that is shut down."""
    if link.is_last and not link.cleared:
        links.drop(sock)


def _look(link: Link, sock: Any, size: int, flags: int) -> bool:
    """Reports the new bytes among the next `size`. It blocks as a read does. False at the end of the stream."""
    _take_answer(link)
    if link.coming is None and link.cleared < size:
        data = interruptible(socket.recv, (sock, size, MSG_PEEK | flags & MSG_DONTWAIT), {})
        if len(data) > link.cleared or not data:
            link.coming = offer(link.report("receive", data[link.cleared :])), max(0, len(data) - link.cleared)
            _take_answer(link)
        return bool(data)
    return True


def _wait(link: Link, sock: Any, flags: int, deadline: float | None) -> None:
    """Returns when the program may read."""
    coming = link.coming
    if link.cleared or coming is None:
        return
    if not wait_until(coming[0].is_answered, deadline):
        raise links.lateness(sock, flags, "read")
    if coming[0].answer == CUT:
        link.inbox = b""
        raise links.reset(sock)
    _take_answer(link)


@shielded
def is_held(link: Link, descriptor: int) -> bool:
    """Whether a socket that the kernel calls readable has nothing for the program yet."""
    if link.has_tls_transport:
        return bool(link.backlog)
    sock = link.socket()
    if sock is None or socket.fileno(sock) != descriptor:
        return False
    if not is_tls(sock) and links.find(sock):
        try:
            # A look into an empty socket would use up its error.
            if not link.cleared and int.from_bytes(ioctl(descriptor, _FIONREAD, bytes(4)), byteorder):
                _look(link, sock, PIECE, MSG_DONTWAIT)
        except OSError as error:
            if error.errno is None:
                raise
    return not link.cleared and link.coming is not None and not link.coming[0].is_answered()


def _read_all(link: Link, real: Function, args: Args, options: Options, buffer: memoryview | None) -> Any:
    """MSG_WAITALL may ask for more than the socket can hold, so the bytes are reported after the read."""
    _wait(link, args[0], 0, None)
    result = interruptible(real, args, options)
    data = result[0] if isinstance(result, tuple) else result
    data = memoryview(data) if buffer is None else buffer[:data]
    for start in range(link.cleared, len(data), PIECE):
        ticket = offer(link.report("receive", data[start : start + PIECE]))
        wait_until(ticket.is_answered)
        if ticket.answer == CUT:
            raise links.reset(args[0])
        link.is_last |= ticket.answer == LAST
    link.cleared = max(0, link.cleared - len(data))
    _finish_reading(link, args[0])
    return result


def receiver(flags_at: int, has_buffer: bool = False) -> Around:
    """Replaces `recv` and its relatives. With a buffer, the size is the second argument and not the first."""

    def around(real: Function, args: Args, options: Options) -> Any:
        link = links.find(args[0]) if args else None
        if link is None or link.has_tls_transport:
            return interruptible(real, args, options)
        sock, flags = args[0], argument(args, options, flags_at, "flags", 0)
        buffer = argument(args, options, 1, "buffer")
        size = _size_for(buffer, argument(args, options, 2, "nbytes", 0)) if has_buffer else buffer
        if not isinstance(size, int) or size <= 0 or not isinstance(flags, int) or flags & ~_READ_FLAGS:
            return interruptible(real, args, options)
        if flags & MSG_WAITALL and not flags & (MSG_PEEK | MSG_DONTWAIT) and socket.gettimeout(sock) is None:
            return _read_all(link, real, args, options, bytes_of(buffer) if has_buffer else None)
        deadline = links.deadline_of(sock, flags, SO_RCVTIMEO)
        if not _look(link, sock, min(size, PIECE), flags) and link.outbox is not None and link.outbox.is_cut:
            raise links.reset_error()
        _wait(link, sock, flags, deadline)
        if not flags & MSG_WAITALL:
            size = min(size, link.cleared) or size
        limited = (sock, buffer, size, flags) if has_buffer else (sock, size, *args[2:])
        result = interruptible(real, limited, {} if has_buffer else options)
        if not flags & MSG_PEEK:
            data = result[0] if isinstance(result, tuple) else result
            link.cleared = max(0, link.cleared - (data if has_buffer else len(data)))
            _finish_reading(link, sock)
        return result

    return around


def _size_for(buffer: object, size: object) -> int | None:
    """The most bytes that a read puts into a buffer. None if the real function will refuse."""
    view = bytes_of(buffer)
    if view is None or view.readonly or not isinstance(size, int) or size > len(view):
        return None
    return size or len(view)


def read_tls(real: Function, args: Args, options: Options) -> Any:
    link = links.find(args[0]) if args and is_tls(args[0]) else None
    size, buffer = argument(args, options, 1, "len", 1024), argument(args, options, 2, "buffer")
    if buffer is not None and isinstance(size, int):
        room = _size_for(buffer, 0)
        size = room and (min(size, room) if size > 0 else room)
    if link is None or not isinstance(size, int) or size <= 0:
        return interruptible(real, args, options)
    sock = args[0]
    deadline = links.deadline_of(sock, 0, SO_RCVTIMEO)
    if not link.inbox:
        with link.lock:
            link.readers += 1
        try:
            link.inbox = interruptible(real, (sock, min(size, PIECE)), {})
        finally:
            link.readers -= 1
        if link.inbox:
            links.with_inbox.add(socket.fileno(sock))
        link.cleared, link.coming = 0, (offer(link.report("receive", link.inbox)), 0)
    _wait(link, sock, 0, deadline)
    _finish_reading(link, sock)
    run_handlers()
    data, link.inbox = link.inbox[:size], link.inbox[size:]
    if not link.inbox:
        links.with_inbox.discard(socket.fileno(sock))
    if buffer is None:
        return data
    memoryview(buffer).cast("B")[: len(data)] = data
    return len(data)


def has_inbox_ready(link: Link) -> bool:
    return bool(link.inbox) and link.socket() is not None and (link.coming is None or link.coming[0].is_answered())


def pending_tls(real: Function, args: Args, options: Options) -> Any:
    size, link = real(*args, **options), links.find(args[0])
    if link is None or not link.inbox:
        return size
    return size + len(link.inbox) if has_inbox_ready(link) else 0
