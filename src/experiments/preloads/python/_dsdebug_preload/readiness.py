"""Makes `select`, `poll` and `epoll` agree with the holds, so that their timeouts run out and event loops go on."""

from __future__ import annotations

import select
from select import POLLIN, POLLOUT
from time import monotonic, sleep

from . import links
from .connecting import is_connecting
from .deferral import TICK
from .receiving import has_inbox_ready, is_held
from .wrapping import argument, replace, replace_built_in_methods

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Callable, Function, Options

    #: The events of `poll`, by descriptor.
    Events = dict[int, int]

#: A program may make a new object for each wait, and never unregister.
_MAX_POLLERS = 4


def _visible(descriptor: int, events: int) -> int:
    link = links.by_descriptor.get(descriptor)
    if link is None or link.is_ignored:
        return events
    if events & POLLOUT and is_connecting(link):
        return 0
    if events & POLLOUT and link.outbox is not None and link.outbox.is_full():
        events &= ~POLLOUT
    # The end of the connection comes after the held bytes.
    return events & POLLOUT if events & POLLIN and is_held(link, descriptor) else events


def _wait(
    look: Callable[[float | None], Events],
    reads: Callable[[int], object],
    seconds: float | None,
    hide: Callable[[int], object] = bool,
) -> Events:
    """`look` is the real wait, `reads` tells if the caller waits to read a descriptor, and `hide` hears of a hold."""
    deadline = None if seconds is None else monotonic() + seconds
    while True:
        inboxes = {each: links.by_descriptor.get(each) for each in list(links.with_inbox) if reads(each)}
        found = look(0 if inboxes else seconds)
        shown = {each: events for each in found if (events := _visible(each, found[each]))}
        for each in found.keys() - shown.keys():
            hide(each)
        for each, link in inboxes.items():
            if link is not None and has_inbox_ready(link):
                shown[each] = shown.get(each, 0) | POLLIN
        seconds = None if deadline is None else max(0, deadline - monotonic())
        if shown or seconds == 0 or not (found or inboxes):
            return shown
        sleep(TICK if seconds is None else min(TICK, seconds))


def _descriptor_of(file: Any) -> Any:
    return file if isinstance(file, int) else file.fileno()


def _is_time(value: object) -> bool:
    return value is None or isinstance(value, (int, float))


def _select(real: Function, args: Args, options: Options) -> Any:
    seconds = argument(args, {}, 3, "")
    if not links.by_descriptor or options or len(args) not in (3, 4) or not _is_time(seconds) or (seconds or 0) < 0:
        return real(*args, **options)
    if not all(hasattr(files, "__iter__") for files in args[:3]):
        return real(*args, **options)
    lists = [list(files) for files in args[:3]]
    if not all(isinstance(file, int) or hasattr(file, "fileno") for files in lists for file in files):
        return real(*lists, seconds)
    numbers = [[_descriptor_of(file) for file in files] for files in lists]
    kinds = (POLLIN, POLLOUT, select.POLLPRI)

    def look(seconds: float | None) -> Events:
        found: Events = {}
        for kind, ready in zip(kinds, real(*numbers, seconds), strict=True):
            for each in ready:
                found[each] = found.get(each, 0) | kind
        return found

    shown = _wait(look, numbers[0].__contains__, seconds)
    return tuple(
        [file for file, each in zip(files, descriptors, strict=True) if shown.get(each, 0) & kind]
        for kind, files, descriptors in zip(kinds, lists, numbers, strict=True)
    )


def _interest(poller: object, descriptor: int) -> int:
    link = links.by_descriptor.get(descriptor)
    return 0 if link is None else link.pollers.get(poller, 0)


def _poll(unit: float, rearm: Function | None = None) -> Around:
    """`unit` is that of the timeout, in seconds. `rearm` makes `epoll` repeat an event that it would tell only once."""

    def around(real: Function, args: Args, options: Options) -> Any:
        timeout = argument(args, options, 1, "timeout")
        if not links.by_descriptor or not args or not _is_time(timeout):
            return real(*args, **options)
        poller, others = args[0], {name: value for name, value in options.items() if name != "timeout"}

        def look(seconds: float | None) -> Events:
            return dict(real(poller, seconds and seconds / unit, *args[2:], **others))

        def hide(descriptor: int) -> None:
            if rearm and _interest(poller, descriptor) & (select.EPOLLONESHOT | select.EPOLLET):
                rearm(poller, descriptor, _interest(poller, descriptor))

        seconds = None if timeout is None or timeout < 0 else timeout * unit
        return list(_wait(look, lambda each: _interest(poller, each) & POLLIN, seconds, hide).items())

    return around


def _register(real: Function, args: Args, options: Options) -> None:
    """Also replaces `modify` and `unregister`."""
    real(*args, **options)
    link = links.by_descriptor.get(_descriptor_of(argument(args, options, 1, "fd"))) if links.by_descriptor else None
    if link is not None:
        others = [each for each in link.pollers.items() if each[0] is not args[0]]
        link.pollers = dict(others[1 - _MAX_POLLERS :])
        if real.__name__ != "unregister":
            link.pollers[args[0]] = argument(args, options, 2, "eventmask", POLLIN | POLLOUT)


def patch_os(_: Any) -> None:
    replace(select, "select", _select)
    registration: dict[str, Around] = dict.fromkeys(("register", "modify", "unregister"), _register)
    replace_built_in_methods(type(select.poll()), {**registration, "poll": _poll(0.001)})
    if hasattr(select, "epoll"):
        replace_built_in_methods(select.epoll, {**registration, "poll": _poll(1, select.epoll.modify)})
