"""Reports a call before it is made, and its outcome before the program learns it."""

from __future__ import annotations

from binascii import crc32
from errno import EIO, errorcode
from os import strerror

from .deferral import deferred, interruptible
from .gate import CUT, ask, numbers, thread
from .origin import find_site, with_origin
from .underway import Underway
from .wrapping import shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Callable, Function, Options, Report

#: A larger buffer is not copied. The kernel too reads it only bit by bit.
_MAX_COPY = 64 << 20


def frozen(data: Any) -> Any:
    """The bytes that a buffer has now, since another thread may reuse it during a hold."""
    if type(data) is bytes:
        return data
    try:
        view = memoryview(data)
    except (TypeError, ValueError):
        return data
    return view.tobytes() if view.c_contiguous and view.nbytes <= _MAX_COPY else data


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
    if thread.is_quiet or thread.is_off or deferred.is_in_fast_handler:
        return None
    lines, is_left_out = find_site()
    if is_left_out:
        return None
    report["call"] = next(numbers)
    return with_origin(report, lines)


def done(call: Report, outcome: str) -> Report:
    return {"type": "done", "call": call["call"], "outcome": outcome}


@shielded
def perform(
    report: Report,
    work: Callable[[], Any],
    outcome: Callable[[Any], str] = ok,
    failure: Callable[[], Exception] = io_error,
    discard: Callable[[Any], object] = ok,
    *,
    needs: tuple[int, ...] = (),
    may_block: bool = True,
) -> Any:
    """Does `work` between the two reports.

    `discard` frees a result that a cut keeps from the program, and `needs` are the descriptors that must stay as they
    are. A signal that comes during a hold is handled after the work, or in place of work that `may_block`.
    """
    call = as_call(report)
    if call is None:
        return interruptible(work, (), {}) if may_block else work()
    with Underway(needs) as underway:
        if ask(call) == CUT:
            raise failure()
        try:
            underway.begin()
            result = interruptible(work, (), {}) if may_block else work()
        except BaseException as error:
            underway.end()
            if ask(done(call, code_of(error))) == CUT and isinstance(error, Exception):
                raise failure() from None
            raise
        underway.end()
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
