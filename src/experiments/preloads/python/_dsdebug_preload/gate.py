"""Each thread's sockets to the core."""

from __future__ import annotations

import _socket
import errno
import os
from _json import encode_basestring_ascii
from _socket import socket
from _thread import _local
from _weakref import ref
from fcntl import F_DUPFD_CLOEXEC, fcntl
from itertools import count
from os import fstat, getpid, getppid

from .process import STARTED

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Report

GO, WAIT, CUT, IGNORE, TRACE = b"g", b"w", b"c", b"i", b"t"

#: For threads, links, calls and what waits.
numbers = count(1)

#: Set by `greet`.
_path = ""
_service: str | None = None
#: Below the 256 that macOS allows by default.
_FIRST_DESCRIPTOR = 200
_NO_SIGPIPE = getattr(_socket, "MSG_NOSIGNAL", 0)
#: Any other error comes from a signal handler of the program.
_GONE = (errno.EPIPE, errno.ECONNRESET, errno.ENOTCONN, errno.EBADF)


def _json(value: object) -> str:
    if isinstance(value, str):
        return encode_basestring_ascii(value)
    if isinstance(value, dict):
        return "{" + ",".join([f'"{key}":{_json(item)}' for key, item in value.items()]) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(_json, value)) + "]"
    return str(value).lower()


def _new_socket() -> socket:
    """A program may count on getting the lowest free descriptor, as when it reopens its output."""
    low = socket(_socket.AF_UNIX)
    try:
        high = socket(_socket.AF_UNIX, _socket.SOCK_STREAM, 0, fcntl(low.fileno(), F_DUPFD_CLOEXEC, _FIRST_DESCRIPTOR))
    except OSError:
        return low
    low.close()
    return high


class Line:
    """A blocking socket to the core."""

    def __init__(self) -> None:
        self._fstat, self._inode = fstat, -1
        self.socket = _new_socket()
        self._inode = fstat(self.socket.fileno()).st_ino
        _lines.add(ref(self, _lines.discard))
        self.socket.settimeout(None)
        self.socket.connect(_path)

    def is_intact(self) -> bool:
        """A daemon closes all descriptors, and ours may then become one of its own."""
        try:
            return self._fstat(self.socket.fileno()).st_ino == self._inode
        except OSError:
            return False

    def write(self, report: Report) -> None:
        self.socket.sendall(f"{_json(report)}\n".encode(), _NO_SIGPIPE)

    def read(self, size: int) -> bytes:
        """Empty if the core has gone."""
        try:
            return self.socket.recv(size)
        except OSError as error:
            if error.errno not in _GONE:
                raise
            return b""

    def close(self) -> None:
        if self._inode == -1:
            return
        if self.is_intact():
            self.socket.close()
        else:
            self.socket.detach()

    def __del__(self) -> None:
        self.close()


class _Thread(_local):
    line: Line | None = None
    bell: Line | None = None
    number = 0
    is_traced = False
    #: The core has gone, or has no interest.
    is_off = False
    #: A signal handler or a finalizer that runs in the middle of a report must not make another.
    is_asking = False
    #: Within a call that is reported as a whole.
    is_quiet = False
    #: The project's line that handed the current work to this thread of a pool.
    work_site: str | None = None
    #: Each is handed from one replaced function to the next that it calls.
    database: object = None
    statement: str | None = None
    granted_call: Report | None = None


thread = _Thread()
_lines: set[ref[Line]] = set()


def _exchange(line: Line, report: Report) -> bytes:
    try:
        line.write(report)
    except OSError as error:
        if error.errno not in _GONE:
            raise
        return b""
    return line.read(1)


def _connect() -> Line | None:
    try:
        line = Line()
    except OSError as error:
        thread.is_off = error.errno not in (errno.EMFILE, errno.ENFILE)
        return None
    thread.number, thread.bell = next(numbers), None
    hello: Report = {"type": "hello", "pid": getpid(), "parent": getppid(), "thread": thread.number}
    hello.update(STARTED)
    if _service:
        hello["service"] = _service
    answer = _exchange(line, hello)
    thread.is_off, thread.is_traced = answer not in (GO, TRACE), answer == TRACE
    return None if thread.is_off else line


def _open_bell() -> bool:
    if thread.bell is None:
        try:
            bell = Line()
            bell.write({"type": "bell", "pid": getpid(), "thread": thread.number})
        except OSError:
            return False
        thread.bell = bell
    return True


def ask(report: Report | None, waiter: int | None = None) -> bytes:
    """Reports, and blocks for the answer. With `waiter`, that may be WAIT. Without a report, it only connects."""
    if thread.is_off or thread.is_asking:
        return GO
    # If a signal handler raises, the line is dropped, since its next byte would answer the wrong report.
    line, thread.line = thread.line, None
    try:
        thread.is_asking = True
        if line is None or not line.is_intact():
            line = _connect()
        if line is None or report is None:
            thread.line = line
            return GO
        if waiter is not None and _open_bell():
            report["id"] = waiter
        answer = _exchange(line, report)
        if answer:
            thread.line = line
        else:
            thread.is_off = True
        return answer or GO
    finally:
        thread.is_asking = False


def _after_fork() -> None:
    for line in [each() for each in list(_lines)]:
        if line is not None:
            line.close()
    thread.line = thread.bell = None
    # `subprocess` forks only to start another program.
    if not thread.is_quiet:
        ask(None)


def greet(path: str, service: str | None) -> bool:
    """Whether the core wants to hear of this process."""
    global _path, _service
    _path, _service = path, service
    ask(None)
    os.register_at_fork(after_in_child=_after_fork)
    return not thread.is_off
