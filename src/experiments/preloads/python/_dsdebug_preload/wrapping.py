"""Replaces functions so that a program can hardly tell."""

from __future__ import annotations

import os
import sys

from .places import PRELOAD

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType
    from typing import Any

    from .hints import Args, Around, Function, Options

_Function: Any = type(lambda: None)
_RELAY = (lambda real, args, options: real(*args, **options)).__code__.replace(co_name="<preload>")
_relays: dict[tuple[str, int], CodeType] = {}


class _Builtin:
    """Like a built-in function, it does not become a method as the attribute of a class."""

    __slots__ = ("__call__", "__dict__", "__weakref__")

    def __init__(self, real: Function, call: Function, module: str) -> None:
        object.__setattr__(self, "__call__", call)
        vars(self).update(_real=real, __doc__=real.__doc__, __module__=module)

    def __getattribute__(self, name: str) -> Any:
        if name in ("__call__", "__dict__", "__module__", "__reduce__", "__reduce_ex__"):
            return object.__getattribute__(self, name)
        state = object.__getattribute__(self, "__dict__")
        return state[name] if name in state else getattr(state["_real"], name)

    def __repr__(self) -> str:
        return repr(self._real)

    def __reduce__(self) -> str:
        return str(self.__name__)


def named_like(real: Function, function: Function) -> Function:
    for name in ("__module__", "__name__", "__qualname__", "__doc__"):
        if hasattr(real, name):
            setattr(function, name, getattr(real, name))
    vars(function).update(getattr(real, "__dict__", {}), __wrapped__=real)
    return function


def wrap(real: Function, around: Around) -> Function:
    """A function that calls `around`, whose frames are left out of tracebacks."""
    # While Python shuts down, it sets the globals of modules to None. A closure stays.
    is_finalizing, folder = sys.is_finalizing, PRELOAD

    def wrapper(*args: Any, **options: Any) -> Any:
        if is_finalizing():
            return real(*args, **options)
        try:
            return around(real, args, options)
        except BaseException as error:
            trace = error.__traceback__
            while trace and (
                trace.tb_frame.f_code.co_filename.startswith(folder) or trace.tb_frame.f_code.co_name == "<preload>"
            ):
                trace = trace.tb_next
            error.__traceback__ = trace
            del trace
            raise

    return wrapper


def replace(owner: Any, name: str, around: Around) -> None:
    """Replaces a function of a module or a method of a class, if this Python has it."""
    real = getattr(owner, name, None)
    if real is None:
        return
    if type(real).__name__ != "builtin_function_or_method":
        setattr(owner, name, named_like(real, wrap(real, around)))
        return
    builtin: Any = _Builtin(real, wrap(real, around), owner.__name__)
    setattr(owner, name, builtin)
    for functions in (os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks, os.supports_effective_ids):
        if real in functions:
            functions.add(builtin)


def call_as_caller(real: Function, args: Args, options: Options) -> Any:
    """Calls a built-in function from a frame like the program's, to which Python attributes its warnings."""
    frame = sys._getframe(1)
    while frame.f_back and frame.f_code.co_filename.startswith(PRELOAD):
        frame = frame.f_back
    file, line = place = frame.f_code.co_filename, frame.f_lineno or 1
    if place not in _relays:
        _relays[place] = _RELAY.replace(co_filename=file, co_firstlineno=line)
    relay = _Function(_relays[place], frame.f_globals)
    del frame
    return relay(real, args, options)


def argument(args: Args, options: Options, position: int, name: str, default: Any = None) -> Any:
    return args[position] if position < len(args) else options.get(name, default)
