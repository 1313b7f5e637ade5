"""Lets one operation wait while its event loop goes on."""

from __future__ import annotations

import os
import sys
from _thread import _local

from .gate import GO, WAIT, ask, numbers, thread
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from .gate import Line
    from .hints import Args, Function, Options, Report


class _Waiters:
    """Those of a thread's running loop. The loop listens to the bell only while there are any."""

    def __init__(self, loop: Any, bell: Line) -> None:
        self.loop, self.bell = loop, bell
        self.callbacks: dict[int, Callable[[bytes], None]] = {}
        self._unread = b""
        loop.add_reader(bell.socket.fileno(), self.hear)

    def hear(self) -> None:
        data = self.bell.read(4096)
        if not data:
            self.release()
            return
        *lines, self._unread = (self._unread + data).split(b"\n")
        self._answer({int(number): answer for number, answer in map(bytes.split, lines)})

    def release(self) -> None:
        self._answer(dict.fromkeys(self.callbacks, GO))

    def _answer(self, answers: dict[int, bytes]) -> None:
        for number, answer in answers.items():
            if number in self.callbacks:
                self.callbacks.pop(number)(answer)
        if not self.callbacks and _state.waiters is self:
            _state.waiters = None
            self.loop.remove_reader(self.bell.socket.fileno())


class _State(_local):
    waiters: _Waiters | None = None


_state = _State()


def ask_in_loop(loop: Any, report: Report, later: Callable[[bytes], None]) -> bytes:
    """If the answer is WAIT, `later` gets the real one."""
    if sys.modules["asyncio"]._get_running_loop() is not loop:
        return ask(report)
    number = next(numbers)
    answer = ask(report, number)
    if answer == WAIT and thread.bell is not None:
        if _state.waiters is not None and _state.waiters.bell is not thread.bell:
            _state.waiters.release()
        if _state.waiters is None:
            _state.waiters = _Waiters(loop, thread.bell)
        _state.waiters.callbacks[number] = later
    return answer


async def answer_to(loop: Any, report: Report) -> bytes:
    """It does not yield to the loop unless the operation is held."""
    future = loop.create_future()
    answer = ask_in_loop(loop, report, lambda answer: future.done() or future.set_result(answer))
    return await future if answer == WAIT else answer


def _run(real: Function, args: Args, options: Options) -> None:
    """The program takes a held write for sent, so a loop that stops first sees it out."""
    try:
        real(*args, **options)
        while _state.waiters is not None and _state.waiters.loop is args[0]:
            _state.waiters.hear()
    finally:
        if _state.waiters is not None and _state.waiters.loop is args[0] and not args[0].is_running():
            _state.waiters.release()


def patch(asyncio: Any) -> None:
    replace(asyncio.BaseEventLoop, "run_forever", _run)
    os.register_at_fork(after_in_child=lambda: setattr(_state, "waiters", None))
