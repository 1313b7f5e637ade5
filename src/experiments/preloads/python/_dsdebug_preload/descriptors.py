"""Knows the paths of open files, and reports what is read from them and written to them."""

from __future__ import annotations

from os import fstat
from stat import S_ISREG

from .calls import digest, io_error, ok, perform
from .wrapping import wrap

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from .hints import Args, Around, Function, Options, Report

#: Closing is not watched, so each entry has the inode by which to tell that its descriptor was reused.
_paths: dict[int, tuple[str, int]] = {}


def file_report(operation: str, paths: list[str], writes: bool) -> Report:
    return {"type": "file", "operation": operation, "paths": paths, "writes": writes}


def remember(descriptor: int, path: str) -> bool:
    """Returns whether it is a regular file."""
    status = fstat(descriptor)
    _paths[descriptor] = path, status.st_ino
    return S_ISREG(status.st_mode)


def path_of(file: Any) -> str | None:
    """Of a descriptor or a file object."""
    try:
        descriptor = file if isinstance(file, int) else file.fileno()
        if descriptor not in _paths:
            return None
        path, inode = _paths[descriptor]
        if fstat(descriptor).st_ino == inode:
            return path
        del _paths[descriptor]
    except Exception:
        pass
    return None


def on_descriptor(operation: str, writes: bool, outcome: Callable[[Any], str] = ok) -> Around:
    def around(real: Function, args: Args, options: Options) -> Any:
        path = path_of(args[0]) if args else None
        if path is None:
            return real(*args, **options)
        report = file_report(operation, [path], writes)
        return perform(report, lambda: real(*args, **options), outcome, lambda: io_error(path))

    return around


def watch_raw(raw: Any, path: str) -> None:
    """Watches the file below a buffer, so a write is reported when it reaches the file, and not when it is buffered.

    The file then refers to itself until it is closed. So something else must close it, as its buffer does.
    """
    is_amid_reading = False

    def write(real: Function, args: Args, options: Options) -> Any:
        return perform(file_report("write", [path], True), lambda: real(*args, **options))

    def read(real: Function, args: Args, options: Options) -> Any:
        return perform(file_report("read", [path], False), lambda: real(*args, **options), lambda it: digest(it or b""))

    def read_into(real: Function, args: Args, options: Options) -> Any:
        nonlocal is_amid_reading
        if is_amid_reading:
            size = real(*args, **options)
        else:
            size = perform(
                file_report("read", [path], False),
                lambda: real(*args, **options),
                lambda size: digest(memoryview(args[0]).cast("B")[: size or 0]),
            )
        # One pass through a long file counts once.
        is_amid_reading = size == len(args[0])
        return size

    def close(real: Function, args: Args, options: Options) -> Any:
        for name in methods:
            vars(raw).pop(name, None)
        return real(*args, **options)

    methods = {"write": write, "read": read, "readall": read, "readinto": read_into, "close": close}
    for name, around in methods.items():
        setattr(raw, name, wrap(getattr(raw, name), around))
