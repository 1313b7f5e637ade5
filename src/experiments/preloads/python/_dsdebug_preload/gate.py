"""Asks the core whether an operation may happen.

However many threads there are, they share a few lines. The main line is never held, since what may be held there has an
`id`. A call that blocks its thread borrows a spare line, because the core orders the calls of a thread only if they
have no `id`.
"""

from __future__ import annotations

import os
from _thread import _local, allocate_lock
from _weakref import ref
from errno import EMFILE, ENFILE
from itertools import count
from os import getpid, getppid
from time import sleep

from .deferral import TICK, is_interrupted
from .lines import CUT, GO, IGNORE, LAST, TRACE, WAIT, Bell, Line, Ticket, lists_in
from .process import STARTED
from .stragglers import note_answer, note_report
from .wrapping import shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Callable, Report

__all__ = ["CUT", "GO", "IGNORE", "LAST", "WAIT", "Ticket"]

#: For threads, lines, links, calls and what waits.
numbers = count(1)

_MAX_SPARE_LINES = 8
_MAY_BE_HELD = ("file", "sql", "run", "done", "step")

#: Set by `greet`.
_path = ""
_service: str | None = None


class _Thread(_local):
    #: These two are set on the class, for all threads. `is_off`: the core has gone, or has no interest.
    is_traced = False
    is_off = False

    number = 0
    #: A finalizer that runs while its thread has the main line must not wait for that line.
    has_main_line = False
    #: Within a call that is reported as a whole.
    is_quiet = False
    #: The project's line that handed the current work to this thread of a pool.
    work_site: str | None = None
    #: The lines that started this thread.
    started_at: Report | None = None
    #: Each is handed from one replaced function to the next that it calls.
    database: object = None
    statement: str | None = None
    granted_call: Report | None = None


class _Lines:
    """Those of one process."""

    def __init__(self) -> None:
        self.start()

    def start(self) -> None:
        self.lock = allocate_lock()
        self.main: tuple[Line, Bell] | None = None
        #: The spare lines that are free. None stands for one that is not open yet.
        self.spare: list[Line | None] = [None] * _MAX_SPARE_LINES
        self.all: set[ref[Line]] = set()

    def open(self) -> Line:
        line = Line(_path)
        self.all.add(ref(line, self.all.discard))
        return line


thread = _Thread()
_lines = _Lines()


def stop_reporting() -> None:
    _Thread.is_off = True


def _connect() -> Line | None:
    try:
        line = _lines.open()
    except OSError as error:
        if error.errno not in (EMFILE, ENFILE):
            stop_reporting()
        return None
    line.number = next(numbers)
    hello: Report = {"type": "hello", "pid": getpid(), "parent": getppid(), "thread": line.number, **STARTED}
    if _service:
        hello["service"] = _service
    answer = line.exchange(hello)
    if answer not in (GO, TRACE):
        stop_reporting()
        return None
    _Thread.is_traced = answer == TRACE
    return line


def _main_line() -> tuple[Line, Bell] | None:
    if _lines.main is None or not _lines.main[0].is_intact():
        line = _connect()
        if line is None:
            return None
        greeting: Report = {"type": "bell", "pid": getpid(), "thread": line.number}

        def open_bell() -> Line:
            bell = _lines.open()
            bell.write(greeting)
            return bell

        _lines.main = line, Bell(open_bell)
    return _lines.main


def _signed(report: Report) -> Report:
    thread.number = thread.number or next(numbers)
    return {**report, "thread": thread.number}


def _on_main_line(action: Callable[[Line, Bell], bytes]) -> bytes:
    if thread.is_off or thread.has_main_line:
        return GO
    thread.has_main_line = True
    try:
        with _lines.lock:
            main = _main_line()
            answer = action(*main) if main else GO
            if not answer:
                _lines.main = None
            return answer or GO
    finally:
        thread.has_main_line = False


@shielded
def offer(report: Report, later: Callable[[bytes], object] | None = None) -> Ticket:
    """Reports without waiting for the end of a hold. If the ticket `was_held`, another thread calls `later` then."""
    ticket, number = Ticket(later), next(numbers)

    def exchange(line: Line, bell: Bell) -> bytes:
        # The bell may ring before this thread has read WAIT.
        bell.tickets[number] = ticket
        answer = line.exchange({**_signed(report), "id": number})
        if answer == WAIT:
            bell.listen()
        else:
            bell.tickets.pop(number, None)
        return answer

    answer = _on_main_line(exchange)
    ticket.was_held = answer == WAIT
    if ticket.was_held:
        note_report(ticket)
    else:
        ticket.settle(answer)
    return ticket


def _ask_on_spare_line(report: Report) -> bytes | None:
    """None if there is no such line."""
    spare = _lines.spare
    try:
        line = spare.pop()
    except IndexError:
        return None
    answer = None
    try:
        if line is None or not line.is_intact():
            line = _connect()
        answer = line and line.exchange(_signed(report), may_be_held=True)
    finally:
        if answer in (GO, CUT, IGNORE):
            spare.append(line)
        else:
            spare.insert(0, None)
    return answer if answer in (None, CUT, IGNORE) else GO


@shielded
def ask(report: Report) -> bytes:
    """Reports, and blocks for the answer. A signal whose handler raises ends the wait with GO."""
    if thread.is_off or thread.has_main_line:
        return GO
    if report["type"] not in _MAY_BE_HELD:
        return _on_main_line(lambda line, _: line.exchange(report))
    pending = Ticket()
    note_report(pending)
    try:
        answer = _ask_on_spare_line(report)
        if answer is not None:
            return answer
        ticket = offer(report)
        while not ticket.is_answered() and not is_interrupted():
            sleep(TICK)
        return ticket.answer if ticket.is_answered() else GO
    finally:
        pending.answer = GO
        note_answer()


@shielded
def inquire(question: Report) -> dict[str, list[str]]:
    """Empty if the core has gone."""
    return lists_in(_on_main_line(lambda line, _: line.inquire(question)).decode())


@shielded
def _after_fork() -> None:
    for line in [each() for each in list(_lines.all)]:
        if line is not None:
            line.close()
    _lines.start()
    # `subprocess` forks only to start another program.
    if not thread.is_quiet:
        _on_main_line(lambda *_: GO)


def greet(path: str, service: str | None) -> bool:
    """Whether the core wants to hear of this process."""
    global _path, _service
    _path, _service = path, service
    _on_main_line(lambda *_: GO)
    os.register_at_fork(after_in_child=_after_fork)
    return not thread.is_off
