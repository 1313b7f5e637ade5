"""Keeps the work that follows a held operation out of the project.

A test in a temporary folder starts a thread, gives up on it, and changes back to the project. Without the hold, the
thread's next `rmtree("data")` would have been over by then. So a return to the project first gives such a thread the
time that it has lost.
"""

from __future__ import annotations

import os
from _thread import get_ident
from sys import _current_frames
from time import monotonic

from .deferral import wait_until
from .folders import identity_of
from .lines import SLOW, Ticket
from .wrapping import argument, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options

#: The thread of a pool never ends, so a change of folder waits for it this many seconds at most.
_MAX_CATCH_UP = 3.0
#: A hold may last until the returning thread does something, so the wait for its end has a limit too.
_MAX_HOLD = 15.0

_HOME, _HOME_PATH = identity_of("."), os.getcwd()
#: By thread: the seconds for which it was held since the last return to the project.
_lost: dict[int, float] = {}
#: By thread: its latest report that may still be held, with the time of that report.
_latest: dict[int, tuple[float, Ticket]] = {}


def note_report(ticket: Ticket) -> None:
    _latest[get_ident()] = monotonic(), ticket


def note_answer() -> None:
    """Called when a thread that has blocked for its answer goes on."""
    since, _ = _latest.pop(get_ident(), (monotonic(), None))
    if monotonic() - since >= SLOW:
        _lost[get_ident()] = _lost.get(get_ident(), 0) + monotonic() - since


def _let_catch_up() -> None:
    now, lost, latest = monotonic(), _lost.copy(), _latest.copy()
    lost.pop(get_ident(), None)
    latest.pop(get_ident(), None)
    for ident, (since, _) in latest.items():
        lost[ident] = lost.get(ident, 0) + now - since
    wait_until(lambda: all(ticket.is_answered() for _, ticket in latest.values()), now + _MAX_HOLD)
    seconds = min(max(lost.values(), default=0), _MAX_CATCH_UP)
    wait_until(lambda: lost.keys().isdisjoint(_current_frames()), monotonic() + seconds)


def _is_in_project(path: str) -> bool:
    return f"{os.path.abspath(path)}/".startswith(f"{_HOME_PATH}/")


def _is_return(destination: Any) -> bool:
    """To the folder in which the process began, or from outside into one below it. In doubt it is."""
    if identity_of(".") == _HOME:
        return False
    try:
        path = os.fsdecode(destination)
        return identity_of(path) == _HOME or (_is_in_project(path) and not _is_in_project("."))
    except (OSError, TypeError, ValueError):
        return True


def _change_folder(real: Function, args: Args, options: Options) -> Any:
    if (_lost or _latest) and _is_return(argument(args, options, 0, "path")):
        _let_catch_up()
        _forget()
    return real(*args, **options)


def _forget() -> None:
    _lost.clear()
    _latest.clear()


def patch_os(module: Any) -> None:
    for name in ("chdir", "fchdir"):
        replace(module, name, _change_folder)
    os.register_at_fork(after_in_child=_forget)
