"""Stands in for the network while a request is held: it takes the program's bytes at once, and delivers them late."""

from __future__ import annotations

import os
from _socket import MSG_DONTWAIT, SHUT_RDWR, SHUT_WR
from select import POLLOUT
from time import monotonic, sleep

from .deferral import TICK, wait_until
from .keeper import Keeper
from .lines import CUT, LAST, SLOW
from .private import NO_SIGPIPE, PrivateSocket, high_copy, is_ready, start_thread

TYPE_CHECKING = False
if TYPE_CHECKING:
    from _thread import RLock

    from .lines import Ticket

#: After this many bytes, a sender waits until all are delivered, as it does for a socket's buffer.
_CAPACITY = 4 << 20
_AT_ONCE = 256 << 10
#: The seconds that an exit or a fork waits for a peer that does not read. The keeper sees to the rest.
_PATIENCE = 1.0

_open: set[Outbox] = set()


class Outbox:
    """It has its own descriptor, so the program may close the socket. Use it with `lock`, and only if it `is_open`."""

    def __init__(self, descriptor: int, lock: RLock) -> None:
        self.socket, self._lock = PrivateSocket(high_copy(descriptor)), lock
        self._keeper = Keeper(self.socket.fileno())
        self._data, self._sent = bytearray(), 0
        #: Each with the position of the first byte that it holds.
        self._holds: list[tuple[int, Ticket]] = []
        self.is_open, self.is_cut = True, False
        #: The program has shut the socket down for writing.
        self.has_end = False
        #: That of the latest report whose bytes are all here.
        self.latest: Ticket | None = None
        try:
            start_thread(self._deliver)
        except RuntimeError:
            self._keeper.dismiss()
            raise
        _open.add(self)

    def is_full(self) -> bool:
        return self.is_open and len(self._data) >= _CAPACITY

    def is_held(self) -> bool:
        return self.is_open and not all(ticket.is_answered() for _, ticket in list(self._holds))

    def hold(self, ticket: Ticket) -> None:
        self._holds.append((len(self._data), ticket))

    def add(self, data: bytes | memoryview) -> None:
        self._keeper.store(data, len(self._data))
        self._data += data

    def _deliver(self) -> None:
        while self.is_open:
            with self._lock:
                try:
                    is_held = self._step()
                except OSError:
                    # The program learns of a broken connection from its own next call.
                    self._close()
            if self.is_open and is_held:
                sleep(TICK)
            elif self.is_open and self.socket.is_intact():
                is_ready(self.socket.fileno(), POLLOUT, SLOW)

    def _step(self) -> bool:
        """Returns whether the next byte is held."""
        end, ticket = self._holds[0] if self._holds else (len(self._data), None)
        if not self.socket.is_intact():
            self._close()
        elif self._sent < end:
            self._send(self._data[self._sent : min(end, self._sent + _AT_ONCE)])
        elif ticket is None:
            if self.latest is not None and self.latest.answer == LAST:
                self.socket.shutdown(SHUT_RDWR)
            elif self.has_end:
                self.socket.shutdown(SHUT_WR)
            self._close()
        elif ticket.answer == CUT:
            self.is_cut = True
            self.socket.shutdown(SHUT_RDWR)
            self._close()
        elif ticket.is_answered():
            self._holds.pop(0)
        else:
            return True
        return False

    def _send(self, data: bytearray) -> None:
        # If the process dies in between, the keeper must not repeat these.
        self._keeper.skip_to(self._sent + len(data))
        try:
            self._sent += self.socket.send(data, MSG_DONTWAIT | NO_SIGPIPE)
        except BlockingIOError:
            pass
        self._keeper.skip_to(self._sent)

    def _close(self) -> None:
        self._keeper.dismiss()
        self.forget()

    def forget(self) -> None:
        self._keeper.forget()
        self.socket.close()
        self._data, self.is_open = bytearray(), False
        _open.discard(self)


def wait_for_all() -> None:
    boxes = list(_open)
    wait_until(lambda: not any(box.is_held() for box in boxes))
    wait_until(lambda: not any(box.is_open for box in boxes), monotonic() + _PATIENCE)


def _after_fork() -> None:
    for box in list(_open):
        box.forget()


os.register_at_fork(after_in_child=_after_fork)
