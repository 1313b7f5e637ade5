"""The connections that this process has made."""

from __future__ import annotations

import _socket
import os
from _socket import socket
from binascii import b2a_base64
from errno import ECONNRESET
from os import fstat, strerror

from .gate import IGNORE, ask, numbers, thread
from .origin import find_site, with_origin

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from .hints import Report


class Link:
    def __init__(self, sock: socket) -> None:
        self.identity = _identity(sock)
        self.lines = find_site()[0]
        #: Zero until the core knows of it.
        self.number = 0
        self.is_ignored = False
        #: A transport of asyncio reports its bytes, so its socket does not.
        self.has_transport = False
        #: The bytes that were reported, but that the socket has not taken yet. The program will offer them again.
        self.unsent = 0

    def report(self, direction: str, data: bytes | memoryview) -> Report:
        report: Report = {"type": direction, "link": self.number, "base64": b2a_base64(data, newline=False).decode()}
        return with_origin(report, find_site()[0]) if direction == "send" else report


#: By descriptor, which stays when a socket is wrapped in TLS.
_links: dict[int, Link] = {}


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
        _links[socket.fileno(sock)] = Link(sock)


def find(sock: Any) -> Link | None:
    """The link of a socket, if it is connected and the core wants its bytes."""
    # A mock passes for a socket with `isinstance`.
    link = _links.get(socket.fileno(sock)) if issubclass(type(sock), socket) else None
    if link is None or link.is_ignored or thread.is_off or thread.is_asking:
        return None
    try:
        if link.identity != _identity(sock):
            remove(sock)
            return None
        if link.number == 0:
            _announce(link, socket.getpeername(sock), socket.getsockname(sock))
    except OSError as error:
        if error.errno is None:
            raise
        return None
    return None if link.is_ignored else link


def _announce(link: Link, peer: Any, local: Any) -> None:
    number = next(numbers)
    report: Report = {"type": "connect", "link": number, "address": address_of(peer)}
    if isinstance(local, tuple):
        report["localPort"] = local[1]
    link.is_ignored = ask(with_origin(report, link.lines)) == IGNORE
    link.number = number


def remove(sock: socket) -> None:
    link = _links.pop(socket.fileno(sock), None)
    if link is not None and link.number and not link.is_ignored:
        ask({"type": "close", "link": link.number})


def reset(sock: socket) -> OSError:
    """Ends a connection, and returns the error that the program gets."""
    try:
        socket.shutdown(sock, _socket.SHUT_RDWR)
    except OSError:
        pass
    link = _links.get(socket.fileno(sock))
    if link is not None:
        link.is_ignored = True
        ask({"type": "close", "link": link.number})
    return OSError(ECONNRESET, strerror(ECONNRESET))


def _after_fork() -> None:
    for link in _links.values():
        link.number = 0


os.register_at_fork(after_in_child=_after_fork)
