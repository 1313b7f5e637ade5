"""Knows the paths of open files, and reports what is read from them and written to them."""

from __future__ import annotations

from os import fstat
from stat import S_ISREG

from .calls import digest, frozen, io_error, ok, perform
from .underway import wait_for_users
from .wrapping import pass_on, replace_built_in_methods, shielded, wrap

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Callable, Function, Options, Report

_METHODS = ("write", "truncate", "read", "readall", "readinto", "close")
#: The attribute of an unbuffered file that has what reports its methods.
_WATCHED = "_dsdebug_methods"

#: The path, the inode by which to tell that the descriptor was reused, and whether it is a regular file.
_paths: dict[int, tuple[str, int, bool]] = {}


def file_report(operation: str, paths: list[str]) -> Report:
    return {"type": "file", "operation": operation, "paths": paths}


def remember(descriptor: int, path: str) -> bool:
    """Returns whether it is a regular file."""
    status = fstat(descriptor)
    _paths[descriptor] = path, status.st_ino, S_ISREG(status.st_mode)
    return S_ISREG(status.st_mode)


@shielded
def path_of(file: Any) -> str | None:
    """Of a descriptor or a file object."""
    try:
        descriptor = file if isinstance(file, int) else file.fileno()
        if descriptor not in _paths:
            return None
        path, inode, _ = _paths[descriptor]
        if fstat(descriptor).st_ino == inode:
            return path
        del _paths[descriptor]
    except Exception:
        pass
    return None


def on_descriptor(operation: str, outcome: Callable[[Any], str] = ok, waits: bool = False) -> Around:
    """`waits` is for a call that may block even on a regular file."""

    def around(real: Function, args: Args, options: Options) -> Any:
        path = path_of(args[0]) if args else None
        if path is None:
            return real(*args, **options)
        descriptor = args[0] if isinstance(args[0], int) else args[0].fileno()
        if operation == "write" and len(args) > 1:
            data = [frozen(part) for part in args[1]] if type(args[1]) in (list, tuple) else frozen(args[1])
            args = (args[0], data, *args[2:])
        return perform(
            file_report(operation, [path]),
            lambda: real(*args, **options),
            outcome,
            lambda: io_error(path),
            needs=(descriptor,),
            may_block=waits or not _paths.get(descriptor, (False,))[-1],
        )

    return around


def methods_for(descriptor: int, path: str) -> dict[str, Around]:
    """What reports each method of a file without a buffer. Each is given the bound method."""
    is_amid_reading = False

    def report(operation: str, work: Callable[[], Any], outcome: Callable[[Any], str] = ok) -> Any:
        call = file_report(operation, [path])
        return perform(call, work, outcome, needs=(descriptor,), may_block=False)

    def write(real: Function, args: Args, options: Options) -> Any:
        args = tuple(map(frozen, args))
        return report("write", lambda: real(*args, **options))

    def truncate(real: Function, args: Args, options: Options) -> Any:
        return report("truncate", lambda: real(*args, **options))

    def read(real: Function, args: Args, options: Options) -> Any:
        return report("read", lambda: real(*args, **options), lambda data: digest(data or b""))

    def read_into(real: Function, args: Args, options: Options) -> Any:
        nonlocal is_amid_reading
        if is_amid_reading:
            size = real(*args, **options)
        else:
            size = report(
                "read", lambda: real(*args, **options), lambda size: digest(memoryview(args[0]).cast("B")[: size or 0])
            )
        # One pass through a long file counts once.
        is_amid_reading = size == len(args[0])
        return size

    def close(real: Function, args: Args, options: Options) -> Any:
        try:
            wait_for_users(descriptor)
        finally:
            real(*args, **options)

    return dict(zip(_METHODS, (write, truncate, read, read, read_into, close), strict=True))


def raw_of(stream: Any) -> Any:
    binary = getattr(stream, "buffer", stream)
    return getattr(binary, "raw", binary)


def watch_raw(raw: Any, methods: dict[str, Around]) -> None:
    """Watches the file below a buffer, so a write is reported when it reaches the file, and not when it is buffered.

    The file then refers to itself until it is closed. So something else must close it, as its buffer does.
    """

    def close(real: Function, args: Args, options: Options) -> Any:
        for name in _METHODS:
            vars(raw).pop(name, None)
        methods.get("close", pass_on)(real, args, options)

    for name, around in {**methods, "close": close}.items():
        setattr(raw, name, wrap(getattr(raw, name), around, is_shielded=True))


def watch_unbuffered(raw: Any, methods: dict[str, Around]) -> None:
    """Watches a file through its class, so that it is still closed when its last user drops it.

    That slows every file down a little, and so begins only with the first such file.
    """

    def by_file(name: str) -> Around:
        def around(real: Function, args: Args, options: Options) -> Any:
            state = getattr(args[0], "__dict__", {}) if args else {}
            methods = state.pop(_WATCHED, None) if name == "close" else state.get(_WATCHED)
            own = methods and methods.get(name)
            return own(real.__get__(args[0]), args[1:], options) if own else real(*args, **options)

        return around

    if not hasattr(type(raw).write, "__wrapped__"):
        replace_built_in_methods(type(raw), {name: by_file(name) for name in _METHODS}, is_shielded=True)
    setattr(raw, _WATCHED, methods)
