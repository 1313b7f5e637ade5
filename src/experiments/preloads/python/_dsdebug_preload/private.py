"""The preload's own descriptors and threads, which must not get in the program's way."""

from __future__ import annotations

import _socket
from _socket import socket
from _thread import _local, start_new_thread
from fcntl import F_DUPFD_CLOEXEC, fcntl
from os import close, fstat, get_blocking, set_blocking
from select import poll

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Callable

NO_SIGPIPE = getattr(_socket, "MSG_NOSIGNAL", 0)
#: Below the 256 that macOS allows by default.
_FIRST_DESCRIPTOR = 200
#: The methods as they are before `readiness` replaces them.
_register, _poll = type(poll()).register, type(poll()).poll


class _Thread(_local):
    is_private = False


this_thread = _Thread()


def start_thread(work: Callable[[], None]) -> None:
    def run() -> None:
        this_thread.is_private = True
        work()

    start_new_thread(run, ())


def high_copy(descriptor: int) -> int:
    """A program may count on getting the lowest free descriptor, as when it reopens its output."""
    try:
        return fcntl(descriptor, F_DUPFD_CLOEXEC, _FIRST_DESCRIPTOR)
    except OSError:
        return fcntl(descriptor, F_DUPFD_CLOEXEC, 10)


def moved_high(descriptor: int) -> int:
    try:
        return high_copy(descriptor)
    finally:
        close(descriptor)


def is_ready(descriptor: int, event: int, seconds: float) -> bool:
    poller = poll()
    _register(poller, descriptor, event)
    return bool(_poll(poller, seconds * 1000))


def has_inode(descriptor: int, inode: int, status_of: Any = fstat) -> bool:
    """A daemon closes all descriptors, and ours may then become one of its own."""
    try:
        return bool(status_of(descriptor).st_ino == inode)
    except OSError:
        return False


class PrivateSocket(socket):
    _inode = -1

    def __init__(self, descriptor: int) -> None:
        # After `setdefaulttimeout`, a new object makes its socket non-blocking, and the program may share that socket.
        was_blocking = get_blocking(descriptor)
        super().__init__(fileno=descriptor)
        self._inode = fstat(descriptor).st_ino
        if self.gettimeout() is not None:
            self.settimeout(None if was_blocking else 0)
            set_blocking(descriptor, was_blocking)

    # While Python shuts down, it sets the globals of modules to None. A default value stays.
    def is_intact(self, check: Any = has_inode) -> bool:
        return bool(check(self.fileno(), self._inode))

    def close(self) -> None:
        if self.is_intact():
            super().close()
        else:
            self.detach()

    __del__ = close
