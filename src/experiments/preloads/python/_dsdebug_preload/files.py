"""Reports the operations on paths."""

from __future__ import annotations

import builtins
import io
import sys
from os import close, fsdecode, fspath, getcwd
from os.path import normpath

from . import sending
from .calls import digest, io_error, ok, perform, quietly
from .descriptors import file_report, methods_for, on_descriptor, path_of, raw_of, remember, watch_raw, watch_unbuffered
from .folders import Anchor
from .gate import ask, thread
from .origin import find_site
from .places import PRELOAD, STANDARD_LIBRARY, is_installed
from .wrapping import argument, call_as_caller, replace, shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Callable, Function, Options

_ON_PATH = "stat lstat readlink mkdir rmdir remove unlink truncate utime chmod chown mkfifo"
_write_to_file = on_descriptor("write")


@shielded
def _absolute(path: Any, folder: Any = None) -> str | None:
    """None for what is no path. The real function then says what is wrong with it."""
    if isinstance(path, int):
        return None
    try:
        name = fsdecode(path)
        if name.startswith("/"):
            return normpath(name)
        base = getcwd() if folder is None else path_of(folder)
        return normpath(f"{base.rstrip('/')}/{name}") if base and name else None
    except Exception:
        return None


def _watched(path: Any, folder: Any = None) -> str | None:
    name = None if thread.is_quiet else _absolute(path, folder)
    return None if name is None or is_installed(name) else name


def _truth(result: object) -> str:
    return "true" if result else "false"


def _names(names: list[Any]) -> str:
    return digest("\n".join(sorted(map(fsdecode, names))).encode(errors="replace"))


def _perform(operation: str, paths: list[str], anchor: Anchor, real: Function, outcome: Callable[[Any], str]) -> Any:
    return perform(
        file_report(operation, paths),
        lambda: anchor.call(quietly, real),
        outcome,
        lambda: io_error(paths[-1]),
        needs=anchor.descriptors,
        may_block=operation in ("rmtree", "copyfile"),
    )


def _on_path(operation: str, outcome: Callable[[Any], str] = ok, default: str | None = None) -> Around:
    def around(real: Function, args: Args, options: Options) -> Any:
        path = _watched(argument(args, options, 0, "path", default), options.get("dir_fd"))
        if path is None:
            return real(*args, **options)
        anchor = Anchor(args, options, (0, "path", "dir_fd"), default=default)
        return _perform(operation, [path], anchor, real, outcome)

    return around


def _on_test(operation: str) -> Around:
    """These functions answer False after any I/O error."""
    report = _on_path(operation, _truth)

    def around(real: Function, args: Args, options: Options) -> Any:
        try:
            return report(real, args, options)
        except OSError as error:
            if error.args != io_error().args:
                raise
            return False

    return around


def _on_pair(operation: str) -> Around:
    def around(real: Function, args: Args, options: Options) -> Any:
        target = _watched(argument(args, options, 1, "dst"), options.get("dst_dir_fd", options.get("dir_fd")))
        if target is None:
            return real(*args, **options)
        # The source of a symbolic link is its content, and need not be a path.
        source = operation != "symlink" and _absolute(argument(args, options, 0, "src"), options.get("src_dir_fd"))
        places = [(0, "src", "src_dir_fd"), (1, "dst", "dst_dir_fd")] if source else [(1, "dst", "dir_fd")]
        anchor = Anchor(args, options, *places)
        return _perform(operation, [source, target] if source else [target], anchor, real, ok)

    return around


def _open_descriptor(real: Function, args: Args, options: Options) -> Any:
    path = _watched(argument(args, options, 0, "path"), options.get("dir_fd"))
    flags = argument(args, options, 1, "flags")
    if path is None or not isinstance(flags, int):
        return real(*args, **options)
    report = {**file_report("open", [path]), "flags": int(flags)}
    anchor = Anchor(args, options, (0, "path", "dir_fd"))
    descriptor = perform(
        report, lambda: anchor.call(quietly, real), ok, lambda: io_error(path), close, needs=anchor.descriptors
    )
    if "call" in report:
        remember(descriptor, path)
    return descriptor


def _write(real: Function, args: Args, options: Options) -> Any:
    sending.wait_for_outbox_of(args[0] if args else None)
    return _write_to_file(real, args, options)


def _open_stream(real: Function, args: Args, options: Options) -> Any:
    file, mode = argument(args, options, 0, "file"), argument(args, options, 1, "mode", "r")
    # An opener may open something else, as that of `tempfile` does. Its `os.open` is reported.
    path = _watched(file) if argument(args, options, 7, "opener") is None else None
    if path is not None and isinstance(mode, str):
        paths = [path]
        report = {**file_report("open", paths), "flags": mode}
        anchor = Anchor(args, options, (0, "file", ""))
        stream = perform(
            report, lambda: anchor.call(call_as_caller, real), ok, lambda: io_error(*paths), lambda it: it.close()
        )
        if anchor.was_used:
            raw_of(stream).name = fspath(file)
        if "call" not in report:
            return stream
    else:
        stream = call_as_caller(real, args, options)
        path = path_of(stream)
    raw = raw_of(stream)
    if path is not None and remember(raw.fileno(), path):
        is_closed_by_another = raw is not stream or _is_in_read_bytes()
        (watch_raw if is_closed_by_another else watch_unbuffered)(raw, methods_for(raw.fileno(), path))
    return stream


def _is_in_read_bytes() -> bool:
    frame: Any = sys._getframe(1)
    while frame and frame.f_code.co_filename.startswith((PRELOAD, STANDARD_LIBRARY)):
        if frame.f_code.co_name == "read_bytes":
            return True
        frame = frame.f_back
    return False


def patch_os(os: Any) -> None:
    replace(io, "open", _open_stream)
    builtins.open = io.open
    replace(os, "open", _open_descriptor)
    for name in _ON_PATH.split():
        replace(os, name, _on_path(name))
    for name in ("rename", "replace", "link", "symlink"):
        replace(os, name, _on_pair(name))
    replace(os, "access", _on_test("access"))
    replace(os, "listdir", _on_path("listdir", _names, "."))
    replace(os, "scandir", _on_path("scandir", ok, "."))
    for name in ("write", "pwrite", "writev"):
        replace(os, name, _write)
    for name in ("read", "pread"):
        replace(os, name, on_descriptor("read", digest))
    replace(os, "ftruncate", on_descriptor("truncate"))
    generic = sys.modules["genericpath"]
    for name in ("exists", "lexists", "isfile", "isdir", "islink"):
        replace(os.path, name, _on_test(name))
        # `pickle` looks for a function in the module that defines it.
        if hasattr(generic, name):
            setattr(generic, name, getattr(os.path, name))
    replace(os.path, "realpath", quietly)


def patch_pathlib(pathlib: Any) -> None:
    # Since 3.14 these call `os.path`.
    if sys.version_info < (3, 14):
        for name, operation in (("exists", "exists"), ("is_file", "isfile"), ("is_dir", "isdir")):
            replace(pathlib.Path, name, _on_path(operation, _truth))


def patch_shutil(shutil: Any) -> None:
    replace(shutil, "copyfile", _on_pair("copyfile"))
    replace(shutil, "rmtree", _on_path("rmtree"))


def patch_fcntl(fcntl: Any) -> None:
    def lock(name: str) -> Around:
        take, release = on_descriptor(name, waits=True), on_descriptor("unlock")
        return lambda real, args, options: (release if args[1:2] == (fcntl.LOCK_UN,) else take)(real, args, options)

    for name in ("flock", "lockf"):
        replace(fcntl, name, lock(name))


def patch_tempfile(tempfile: Any) -> None:
    def make_folder(real: Function, args: Args, options: Options) -> Any:
        folder = quietly(real, args, options)
        path = _absolute(folder)
        if path is not None and not find_site()[1]:
            ask({"type": "temporary", "path": path})
        return folder

    replace(tempfile, "mkdtemp", make_folder)
    # It tries out each candidate by writing a file.
    replace(tempfile, "_get_default_tempdir", quietly)
