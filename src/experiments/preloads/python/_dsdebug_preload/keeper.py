"""Delivers held bytes if their process dies.

Without the preload, the kernel has the bytes once `send` returns, and delivers them even after SIGKILL. So while they
are held, a shell waits with the socket and a nameless file that has them. If the process ends without dismissing it,
the shell sends the rest of that file.
"""

from __future__ import annotations

import os
import sys
from _socket import socketpair
from os import SEEK_SET, close, fstat, lseek, posix_spawn, pwrite, unlink, waitpid
from os import open as open_descriptor

from .private import NO_SIGPIPE, PrivateSocket, has_inode, moved_high

_SHELL = '{ read -r line <&3 || exec "$0" -I -S -c "$1"; } &'
#: `cat` would give up on a non-blocking socket that is full. A peer that does not read for a minute is given up here.
_SEND = """
import os, select
while data := os.read(4, 4096):
    while data and select.select([], [5], [], 60)[1]:
        try:
            data = data[os.write(5, data):]
        except BlockingIOError:
            pass
    if data:
        break
"""


def _nameless_file() -> int:
    if hasattr(os, "memfd_create"):
        return os.memfd_create("held")
    path = f"/tmp/dsdebug-held-{os.urandom(12).hex()}"
    descriptor = open_descriptor(path, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600)
    unlink(path)
    return descriptor


class Keeper:
    def __init__(self, connection: int) -> None:
        self._leash, far_end = (PrivateSocket(moved_high(end.detach())) for end in socketpair())
        self._file = moved_high(_nameless_file())
        self._inode = fstat(self._file).st_ino
        copies = [(far_end.fileno(), 3), (self._file, 4), (connection, 5)]
        actions = [
            *[(os.POSIX_SPAWN_OPEN, stream, os.devnull, os.O_RDWR, 0) for stream in range(3)],
            *[(os.POSIX_SPAWN_DUP2, *pair) for pair in copies],
        ]
        try:
            argv = ["sh", "-c", _SHELL, sys.executable, _SEND]
            environment = {name: os.environ[name] for name in ("LD_LIBRARY_PATH",) if name in os.environ}
            # The shell ends at once and leaves its job behind, so the program has no child that it does not know.
            waitpid(posix_spawn("/bin/sh", argv, environment, file_actions=actions, setpgroup=0), 0)
        except ChildProcessError:
            pass  # The program ignores SIGCHLD, or has collected the shell itself.
        except OSError:
            self.dismiss()
            raise
        finally:
            far_end.close()

    def store(self, data: bytes | memoryview, position: int) -> None:
        if has_inode(self._file, self._inode):
            try:
                pwrite(self._file, data, position)
            except OSError:
                pass  # The process itself still delivers them.

    def skip_to(self, position: int) -> None:
        """The shell shares the position in the file."""
        if has_inode(self._file, self._inode):
            lseek(self._file, position, SEEK_SET)

    def dismiss(self) -> None:
        try:
            if self._leash.is_intact():
                self._leash.send(b"\n", NO_SIGPIPE)
        except OSError:
            pass
        self.forget()

    def forget(self) -> None:
        self._leash.close()
        if has_inode(self._file, self._inode):
            close(self._file)
        self._file = -1
