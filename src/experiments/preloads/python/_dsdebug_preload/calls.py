"""Reports a call before it is made, and its outcome before the program learns it."""

from __future__ import annotations

from binascii import crc32
from errno import EIO, errorcode
from os import strerror

from .gate import CUT, ask, numbers, thread
from .origin import find_site, with_origin

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from .hints import Args, Function, Options, Report


def io_error(*path: str) -> Exception:
    return OSError(EIO, strerror(EIO), *path)


def ok(_: object) -> str:
    return "ok"


def digest(data: bytes | memoryview) -> str:
    return f"{len(data)} bytes {crc32(data) & 0xFFFFFF:06x}"


def code_of(error: BaseException) -> str:
    if isinstance(error, OSError) and isinstance(error.errno, int) and error.errno in errorcode:
        return errorcode[error.errno]
    return str(getattr(error, "sqlite_errorname", None) or type(error).__name__)


def as_call(report: Report) -> Report | None:
    """Adds the number and the origin. None for a call that is left out."""
    if thread.is_quiet or thread.is_off:
        return None
    lines, is_left_out = find_site()
    if is_left_out:
        return None
    report["call"] = next(numbers)
    return with_origin(report, lines)


def done(call: Report, outcome: str) -> Report:
    return {"type": "done", "call": call["call"], "outcome": outcome}


def perform(
    report: Report,
    work: Callable[[], Any],
    outcome: Callable[[Any], str] = ok,
    failure: Callable[[], Exception] = io_error,
    discard: Callable[[Any], object] = ok,
) -> Any:
    """Does `work` between the two reports. `discard` frees a result that a cut keeps from the program."""
    call = as_call(report)
    if call is None:
        return work()
    if ask(call) == CUT:
        raise failure()
    try:
        result = work()
    except Exception as error:
        if ask(done(call, code_of(error))) == CUT:
            raise failure() from None
        raise
    if ask(done(call, outcome(result))) == CUT:
        discard(result)
        raise failure()
    return result


def quietly(real: Function, args: Args, options: Options) -> Any:
    """Makes a call without reporting those that it makes in turn."""
    was_quiet, thread.is_quiet = thread.is_quiet, True
    try:
        return real(*args, **options)
    finally:
        thread.is_quiet = was_quiet
