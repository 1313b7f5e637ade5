"""The calls that have been reported and have not returned, and what must wait for them.

A held call keeps its descriptor because closing that descriptor waits. A copy of the descriptor would not do, since
closing a copy releases the process's locks on the file.
"""

from __future__ import annotations

import os
from _thread import get_ident
from errno import EBADF
from os import fstat, strerror
from time import monotonic

from .deferral import wait_until
from .lines import SLOW
from .private import has_inode
from .wrapping import argument, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Callable, Function, Options

#: Stands for the working folder among the descriptors that a call needs.
WORKING_FOLDER = -100
#: Work that takes more seconds than this is blocked, as on a lock, and has long resolved its descriptor.
_BLOCKED = 1.0

_calls: set[Underway] = set()


class Underway:
    def __init__(self, needs: tuple[int, ...]) -> None:
        self.needs, self.thread = needs, get_ident()
        self.reported = monotonic()
        #: When the work began. None while the call waits for the core.
        self.began: float | None = None
        self._inodes = {each: _inode_of(each) for each in needs}

    def __enter__(self) -> Underway:
        _calls.add(self)
        return self

    def __exit__(self, *_: object) -> None:
        _calls.discard(self)

    def begin(self) -> None:
        """Code in C can close a descriptor unseen. The call then fails, and leaves the descriptor's next file alone."""
        self.began = monotonic()
        if not all(inode is None or has_inode(each, inode) for each, inode in self._inodes.items()):
            raise OSError(EBADF, strerror(EBADF))

    def end(self) -> None:
        self.needs, self.began = (), None

    def is_pending(self) -> bool:
        began = self.began
        return self in _calls and (began is None or monotonic() - began < _BLOCKED)


def _inode_of(descriptor: int) -> int | None:
    try:
        return fstat(descriptor).st_ino
    except (OSError, OverflowError):
        return None


def _of_other_threads() -> list[Underway]:
    return [call for call in list(_calls) if call.thread != get_ident()]


def _wait_for(is_affected: Callable[[int], bool]) -> None:
    calls = _of_other_threads()
    wait_until(lambda: not any(call.is_pending() and any(map(is_affected, call.needs)) for call in calls))


def wait_for_users(descriptor: object) -> None:
    if _calls:
        _wait_for(lambda needed: needed == descriptor)


def wait_for_all() -> bool:
    """Waits for the calls of other threads. Returns whether any of them was held."""
    calls = [call for call in _of_other_threads() if call.is_pending()]
    wait_until(lambda: not any(call.is_pending() for call in calls))
    return any(monotonic() - call.reported >= SLOW for call in calls)


def _after_users(descriptor_of: Callable[[Args, Options], object]) -> Around:
    def around(real: Function, args: Args, options: Options) -> Any:
        wait_for_users(descriptor_of(args, options))
        return real(*args, **options)

    return around


def _close_range(real: Function, args: Args, options: Options) -> Any:
    if len(args) == 2 and all(isinstance(each, int) for each in args):
        _wait_for(lambda needed: args[0] <= needed < args[1])
    return real(*args, **options)


def patch_os(module: Any) -> None:
    replace(module, "close", _after_users(lambda args, options: argument(args, options, 0, "fd")))
    replace(module, "dup2", _after_users(lambda args, options: argument(args, options, 1, "fd2")))
    replace(module, "closerange", _close_range)
    for name in ("chdir", "fchdir"):
        replace(module, name, _after_users(lambda *_: WORKING_FOLDER))
    os.register_at_fork(after_in_child=_calls.clear)
