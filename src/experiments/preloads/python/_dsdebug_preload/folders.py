"""Keeps a relative path's meaning while its call is held and another thread changes the working folder."""

from __future__ import annotations

from os import fsencode, fspath, getcwd, stat
from time import monotonic

from .lines import SLOW
from .wrapping import argument, shielded, with_argument

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Function, Options


def identity_of(folder: str) -> tuple[int, int] | None:
    try:
        status = stat(folder)
    except OSError:
        return None
    return status.st_dev, status.st_ino


class Folder:
    """The working folder at the time of a call."""

    @shielded
    def __init__(self) -> None:
        self._since, self._identity = monotonic(), identity_of(".")
        try:
            self._path: str | None = getcwd()
        except OSError:
            self._path = None

    @shielded
    def path_if_needed(self, only_if_changed: bool = False) -> str | None:
        """None if a relative path will do. After a hold it does not: the folder may change at any moment."""
        if identity_of(".") != self._identity:
            return self._path
        if only_if_changed or self._path is None or monotonic() - self._since < SLOW:
            return None
        # It may have been renamed.
        return self._path if identity_of(self._path) == self._identity else None


class Anchor:
    """The arguments of a call. Each place is the position and the name of a path, and the name of its `dir_fd`."""

    def __init__(self, args: Args, options: Options, *places: tuple[int, str, str], default: str | None = None) -> None:
        self._args, self._options = args, options
        self.descriptors = tuple(options[name] for *_, name in places if isinstance(options.get(name), int))
        self._relative = [
            (position, name, given)
            for position, name, folder in places
            if options.get(folder) is None
            and (given := argument(args, options, position, name, default)) is not None
            and fsencode(given)[:1] not in (b"/", b"")
        ]
        self._folder = Folder() if self._relative else None
        #: Whether the call was made with absolute paths.
        self.was_used = False

    def call(self, make: Around, real: Function) -> Any:
        """Results and errors name the paths as the program gave them."""
        args, options = self._args, self._options
        # The entries of `scandir` show the path, and cannot be changed.
        base = self._folder.path_if_needed(only_if_changed=real.__name__ == "scandir") if self._folder else None
        if base is None:
            return make(real, args, options)
        self.was_used = True
        prefix = f"{base.rstrip('/')}/"
        originals = []
        for position, name, given in self._relative:
            path = fspath(given)
            absolute = prefix + path if isinstance(path, str) else fsencode(prefix) + path
            # A method of `Path` needs its `self`.
            is_self = position == 0 and real.__module__.startswith("pathlib")
            value = type(given)(absolute) if is_self else absolute
            args, options = with_argument(args, options, position, name, value)
            originals.append((value, given))
        try:
            result = make(real, args, options)
        except OSError as error:
            # Those of `shutil` have the paths in their text.
            if error.errno is None:
                error.args = tuple(each.replace(prefix, "") if isinstance(each, str) else each for each in error.args)
            for name in ("filename", "filename2"):
                shown: Any = getattr(error, name)
                if isinstance(shown, str):
                    setattr(error, name, shown.removeprefix(prefix))
                elif isinstance(shown, bytes):
                    setattr(error, name, shown.removeprefix(fsencode(prefix)))
            raise
        return next((given for value, given in originals if value is result), result)
