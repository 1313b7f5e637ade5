"""The connections that this process has made."""

from __future__ import annotations

import _socket
import os
import sys
from _socket import socket
from _thread import RLock
from _weakref import ref
from binascii import b2a_base64
from errno import EAGAIN, ECONNRESET
from os import fstat, strerror
from select import POLLIN
from time import monotonic

from .deferral import wait_until
from .gate import CUT, IGNORE, LAST, Ticket, ask, numbers, offer, thread
from .origin import find_site, with_origin
from .outbox import Outbox
from .private import is_ready
from .steps import is_watched
from .wrapping import shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Sized

    from .hints import Any, Report

#: The most bytes in one report.
PIECE = 1 << 20
_PEEK = _socket.MSG_PEEK | _socket.MSG_DONTWAIT


class Link:
    def __init__(self, sock: socket) -> None:
        self.identity = _identity(sock)
        self.lines = find_site()[0]
        #: The object through which it was last used.
        self.socket = ref(sock)
        self.is_ignored = False
        #: It was made after a cut, and the core has not been asked yet whether it must wait.
        self.is_new = Ticket.has_seen_cut
        #: A TLS transport of asyncio reports its clear text, so its socket reports nothing.
        self.has_tls_transport = False
        #: What that transport has received, and holds.
        self.backlog: Sized = ()
        #: Decrypted bytes of an `SSLSocket` that the program has not read yet.
        self.inbox = b""
        #: The latest objects of `poll` and `epoll` with which it is registered, and for which events.
        self.pollers: dict[Any, int] = {}
        self.start()

    def start(self) -> None:
        """Sets what a forked process does not inherit."""
        #: Zero until the core knows of it.
        self.number = 0
        #: Whether the end of the client's stream was reported.
        self.has_ended = False
        self.lock = RLock()
        self.outbox: Outbox | None = None
        #: The number and the start of the bytes that were reported, but not sent. The program may offer them again.
        self.unsent, self.unsent_start = 0, b""
        #: The number of bytes in the socket that the program may read.
        self.cleared = 0
        #: The answer about the bytes after those, or about the inbox, and their number.
        self.coming: tuple[Ticket, int] | None = None
        #: The number of threads that are inside a read of an `SSLSocket`.
        self.readers = 0
        #: The answer about the latest bytes that were sent, and the one that lets the program learn of the connection.
        self.going: Ticket | None = None
        self.opening: Ticket | None = None
        #: A cut follows the bytes that the program may read.
        self.is_last = False

    def is_opening(self) -> bool:
        return self.opening is not None and not self.opening.is_answered()

    def is_sending(self) -> bool:
        return self.outbox is not None and self.outbox.is_open

    def hold_back(self, sock: socket, ticket: Ticket) -> bool:
        """Makes the bytes that follow wait for the ticket. False if the answer is a cut."""
        with self.lock:
            self.going = ticket
            try:
                if not ticket.is_answered() and not self.is_sending():
                    self.outbox = Outbox(socket.fileno(sock), self.lock)
            except (OSError, RuntimeError):
                pass  # There is no descriptor, process or thread to be had, so the sender itself waits.
            if self.outbox is not None and self.outbox.is_open:
                self.outbox.hold(ticket)
                return True
        wait_until(ticket.is_answered)
        return ticket.answer != CUT

    def finish_sending(self, sock: socket) -> None:
        """Once the socket or the outbox has all bytes that were reported."""
        with self.lock:
            if self.outbox is not None and self.outbox.is_open:
                self.outbox.latest = self.going
            elif self.going is not None and self.going.answer == LAST:
                drop(sock)

    def end(self, sock: socket) -> None:
        """Reports the end of the client's stream. While that is held, the outbox keeps the connection open."""
        if self.number and not (self.has_ended or self.is_ignored) and is_watched():
            self.has_ended = True
            self.hold_back(sock, offer(self.report("send", b"")))

    def report(self, direction: str, data: bytes | memoryview) -> Report:
        report: Report = {"type": direction, "link": self.number, "base64": b2a_base64(data, newline=False).decode()}
        return with_origin(report, find_site()[0]) if direction == "send" else report


#: The descriptor stays when a socket is wrapped in TLS.
by_descriptor: dict[int, Link] = {}
#: The descriptors of those that have an inbox.
with_inbox: set[int] = set()


def _identity(sock: socket) -> object:
    """Tells that a descriptor was reused. On macOS, a TCP socket has no inode."""
    return fstat(socket.fileno(sock)).st_ino or socket.getsockname(sock)


def address_of(address: Any) -> Report:
    if isinstance(address, tuple):
        return {"host": address[0], "port": address[1]}
    path = os.fsdecode(address)
    return {"path": f"@{path[1:]}" if path.startswith("\0") else os.path.abspath(path)}


def is_stream(sock: socket) -> bool:
    return sock.type == _socket.SOCK_STREAM and sock.family in (_socket.AF_INET, _socket.AF_INET6, _socket.AF_UNIX)


def add(sock: socket) -> None:
    if is_stream(sock):
        by_descriptor[socket.fileno(sock)] = Link(sock)


@shielded
def find(sock: Any) -> Link | None:
    """The link of a socket, if it is connected and the core wants its bytes."""
    # A mock passes for a socket with `isinstance`.
    link = by_descriptor.get(socket.fileno(sock)) if issubclass(type(sock), socket) else None
    if link is None or link.is_ignored or (thread.is_off and not link.is_sending() and not link.inbox):
        return None
    try:
        if link.identity != _identity(sock):
            remove(sock)
            return None
        if link.number == 0:
            _announce(link, socket.getpeername(sock), socket.getsockname(sock))
    except OSError:
        return None
    link.socket = ref(sock)
    return None if link.is_ignored else link


def _announce(link: Link, peer: Any, local: Any) -> None:
    number = next(numbers)
    report: Report = {"type": "connect", "link": number, "address": address_of(peer)}
    if isinstance(local, tuple):
        report["localPort"] = local[1]
    link.is_ignored = ask(with_origin(report, link.lines)) == IGNORE
    link.number = number


def close(sock: socket) -> None:
    link = by_descriptor.get(socket.fileno(sock))
    try:
        if link is not None and link.number and not link.is_opening() and find(sock):
            link.end(sock)
    finally:
        remove(sock)


def remove(sock: socket) -> None:
    with_inbox.discard(socket.fileno(sock))
    link = by_descriptor.pop(socket.fileno(sock), None)
    if link is not None and link.number and not link.is_ignored:
        ask({"type": "close", "link": link.number, "isByServer": _has_peer_left(sock)})


def _has_peer_left(sock: socket) -> bool:
    try:
        return is_ready(socket.fileno(sock), POLLIN, 0) and not socket.recv(sock, 1, _PEEK)
    except OSError:
        return True


def drop(sock: socket) -> None:
    """Both ends of a connection see the end of the stream."""
    try:
        socket.shutdown(sock, _socket.SHUT_RDWR)
    except OSError:
        pass


def reset(sock: socket) -> OSError:
    """Ends a connection, and returns the error that the program gets."""
    drop(sock)
    link = by_descriptor.get(socket.fileno(sock))
    if link is not None:
        link.is_ignored = True
        ask({"type": "close", "link": link.number})
    return reset_error()


def reset_error() -> OSError:
    return OSError(ECONNRESET, strerror(ECONNRESET))


def deadline_of(sock: socket, flags: int, option: int) -> float | None:
    """When a call that starts now gives up. `option` is SO_RCVTIMEO or SO_SNDTIMEO."""
    seconds = 0 if flags & _socket.MSG_DONTWAIT else socket.gettimeout(sock)
    if seconds is None:
        whole, micro = memoryview(socket.getsockopt(sock, _socket.SOL_SOCKET, option, 16)).cast("l")
        seconds = whole + (micro & 0xFFFFFFFF) / 1e6 or None
    return None if seconds is None else monotonic() + seconds


def lateness(sock: Any, flags: int, operation: str) -> OSError:
    """The error of a `read` or a `write` whose deadline has passed."""
    has_timeout = bool(socket.gettimeout(sock)) and not flags & _socket.MSG_DONTWAIT
    if not is_tls(sock):
        return TimeoutError("timed out") if has_timeout else OSError(EAGAIN, strerror(EAGAIN))
    if has_timeout:
        return TimeoutError(f"The {operation} operation timed out")
    ssl, text = sys.modules["ssl"], f"The operation did not complete ({operation})"
    error: OSError = (
        ssl.SSLWantReadError(ssl.SSL_ERROR_WANT_READ, text)
        if operation == "read"
        else ssl.SSLWantWriteError(ssl.SSL_ERROR_WANT_WRITE, text)
    )
    return error


def is_tls(sock: object) -> bool:
    return getattr(sock, "_sslobj", None) is not None


def bytes_of(data: Any) -> memoryview | None:
    try:
        return memoryview(data).cast("B")
    except (TypeError, ValueError):
        return None


def _after_fork() -> None:
    for link in by_descriptor.values():
        link.start()


os.register_at_fork(after_in_child=_after_fork)
