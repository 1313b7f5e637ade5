"""Reports the steps that move no data, of which only the time matters."""

from __future__ import annotations

from os import register_at_fork
from sys import _getframe, is_finalizing
from time import monotonic

from .deferral import SHIELD, deferred, hide_frames
from .gate import IGNORE, WAIT, ask, thread
from .loops import ask_in_loop
from .origin import caller, find_site, is_of_program, place_of, with_origin
from .private import this_thread
from .wrapping import install, named_like, set_built_in_attributes, shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType

    from .hints import Any, Args, Callable, Function, Report

#: `MUTED_MS` of ../../protocol.ts, in seconds.
_MUTED = 0.1
_NEVER = float("inf")
_Method: Any = type((lambda: None).__get__(0))

#: By the name and the place of a step: until when it is not reported.
_muted: dict[tuple[object, ...], float] = {}
register_at_fork(after_in_child=_muted.clear)


def is_watched() -> bool:
    """A finalizer may run in a thread of the preload, which must not wait for a hold that only it can end."""
    return not (thread.is_quiet or thread.is_off or deferred.is_in_fast_handler or this_thread.is_private)


def lines_here(fallback: Report | None = None) -> Report | None:
    """None if a step here is left out. A stack without the project's line gets `fallback`, or its thread's start."""
    lines, is_left_out = find_site()
    if is_left_out:
        return None
    if "site" in lines:
        return lines
    fallback = fallback or thread.started_at
    return {**(fallback or {}), **lines} if lines["libraries"] else fallback


def milliseconds(seconds: object) -> str | None:
    return f"{max(seconds, 0) * 1000:.0f} ms" if isinstance(seconds, (int, float)) and seconds < 1e12 else None


def _is_due(key: tuple[object, ...]) -> bool:
    return _muted.get(key, 0) < monotonic() and is_watched()


def _send(key: tuple[object, ...], kind: str, detail: str | None, lines: Report | None, send: Function = ask) -> bytes:
    """`key` begins with the name of the step."""
    report = {"type": "step", "kind": kind, "name": key[0], **({"detail": detail} if detail else {})}
    answer = IGNORE if lines is None else send({**with_origin(report, {}), **lines})
    if answer == IGNORE:
        _muted[key] = monotonic() + _MUTED
    return answer


def _key_of(name: str, lines: Report) -> tuple[object, ...]:
    return name, lines.get("site"), str(lines.get("libraries"))


@shielded
def step(kind: str, name: str, detail: str | None = None, fallback: Report | None = None) -> None:
    """Reports a step of the running code, and blocks while it is held."""
    key = (name, *place_of(caller()), fallback and fallback.get("site"))
    if _is_due(key):
        _send(key, kind, detail, lines_here(fallback))


@shielded
def step_at(lines: Report, kind: str, name: str) -> None:
    """The same for a step that an earlier line has caused."""
    if _is_due(key := _key_of(name, lines)):
        _send(key, kind, None, lines)


@shielded
def is_held_in_loop(loop: Any, lines: Report, kind: str, name: str, resume: Callable[[], object]) -> bool:
    """Reports a step without blocking. If it is held, the loop calls `resume` later."""

    def send(report: Report) -> bytes:
        return ask_in_loop(loop, report, lambda _: resume())

    return _is_due(key := _key_of(name, lines)) and _send(key, kind, None, lines, send) == WAIT


@shielded
def _step_of_caller(frame: FrameType, kind: str, name: str, detail: Callable[[Args], Any] | None, args: Args) -> None:
    if not is_of_program(frame.f_code.co_filename):
        _muted[name, frame.f_code.co_filename, frame.f_lineno] = _NEVER
    elif _is_due(key := (name, *place_of(frame))):
        _send(key, kind, detail and detail(args), lines_here())


def followed_by_step(
    real: Function, kind: str, name: str, detail: Callable[[Args], str | None] | None = None, is_shielded: bool = False
) -> Function:
    """A function that makes a step after `real`, if the project or a library calls it directly.

    It is a single frame, since a loop may call it millions of times. Only C code that never blocks can be shielded.
    """
    # While Python shuts down, it sets the globals of modules to None. A closure stays.
    get_frame, muted_until, now, is_ending = _getframe, _muted.get, monotonic, is_finalizing

    def call(*args: Any, **options: Any) -> Any:
        try:
            result = real(*args, **options)
        except BaseException as error:
            if not is_ending():
                hide_frames(error)
            raise
        try:
            frame = get_frame().f_back
            if frame and muted_until((name, frame.f_code.co_filename, frame.f_lineno), 0) < now() and not is_ending():
                _step_of_caller(frame, kind, name, detail, args)
        except RecursionError:
            pass  # The call has happened, and the program must learn that.
        except BaseException as error:
            hide_frames(error)
            raise
        return result

    if is_shielded:
        call.__code__ = call.__code__.replace(co_name=SHIELD)
    return call


def step_after(owner: Any, attribute: str, kind: str, name: str, detail: Callable[[Args], Any] | None = None) -> None:
    """For a function of a module, or a method of a class that is written in Python."""
    install(owner, attribute, followed_by_step(getattr(owner, attribute), kind, name, detail))


def for_program(real: Any, other: Function | None) -> object:
    """Stands in for a method of a class that is written in C. All but the project and libraries get the real one."""
    get_frame, is_ending, is_program, bind = _getframe, is_finalizing, shielded(is_of_program), _Method
    known: dict[str, bool] = {}

    def get(_: object, instance: object, owner: type | None = None) -> Any:
        method = real.__get__(instance, owner)
        frame = get_frame().f_back
        if other is None or method is real or frame is None or is_ending():
            return method
        file = frame.f_code.co_filename
        if file not in known:
            try:
                known[file] = is_program(file)
            except RecursionError:
                return method
        return bind(other, method.__self__) if known[file] else method

    # A handler that raised in `finally: lock.release()` would leave the lock held.
    get.__code__ = get.__code__.replace(co_name=SHIELD)
    return type(type(real).__name__, (), {"__get__": get, "__doc__": real.__doc__})()


def step_after_built_in(cls: type, attribute: str, kind: str, name: str, is_shielded: bool = False) -> None:
    """For a method of a class that is written in C. The class and its objects stay the real ones."""
    real = vars(cls)[attribute]
    other = named_like(real, followed_by_step(real, kind, name, None, is_shielded))
    set_built_in_attributes(cls, {attribute: for_program(real, other)})
