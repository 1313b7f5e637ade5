"""Replaces functions so that a program can hardly tell."""

from __future__ import annotations

import os
import sys
from _thread import interrupt_main
from gc import get_referents

from .deferral import RELAY, SHIELD, deferred, hide_frames
from .places import PRELOAD

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType
    from typing import Any, TypeVar

    from .hints import Args, Around, Function, Options

    Wrapped = TypeVar("Wrapped", bound=Function)

_Function: Any = type(lambda: None)
_RELAY = (lambda real, args, options: real(*args, **options)).__code__.replace(co_name=RELAY)
_relays: dict[tuple[str, int], CodeType] = {}
_shielded_code: list[CodeType] = []


class _Builtin:
    """Like a built-in function, it does not become a method as the attribute of a class."""

    __slots__ = ("__call__", "__dict__", "__weakref__")

    def __init__(self, real: Function, call: Function, module: str | None) -> None:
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


def wrap(real: Function, around: Around, is_shielded: bool = False) -> Function:
    """A function that calls `around`, whose frames are left out of tracebacks. For shields, see `deferral`."""
    # While Python shuts down, it sets the globals of modules to None. A closure stays.
    is_finalizing = sys.is_finalizing

    def wrapper(*args: Any, **options: Any) -> Any:
        if is_finalizing():
            return real(*args, **options)
        try:
            return around(real, args, options)
        except BaseException as error:
            hide_frames(error)
            raise
        finally:
            if deferred.signals:
                signals, deferred.signals = deferred.signals, ()
                [*map(interrupt_main, signals)]  # type: ignore[arg-type]

    if is_shielded:
        if not _shielded_code:
            _shielded_code.append(wrapper.__code__.replace(co_name=SHIELD))
        wrapper.__code__ = _shielded_code[0]
    return wrapper


def pass_on(real: Function, args: Args, options: Options) -> Any:
    return real(*args, **options)


def shielded(function: Wrapped) -> Wrapped:
    """No signal handler of the program runs inside this function."""
    return wrap(function, pass_on, True)  # type: ignore[return-value]


def replace(owner: Any, name: str, around: Around, is_shielded: bool = False) -> None:
    """Replaces a function of a module or a method of a class, if this Python has it."""
    real = getattr(owner, name, None)
    if real is not None:
        install(owner, name, wrap(real, around, is_shielded))


def as_built_in(real: Function, call: Function, module: str | None = None) -> Any:
    return _Builtin(real, call, module)


def install(owner: Any, name: str, call: Function) -> None:
    """Puts `call` in the place of a function or a method, and makes it look like that."""
    real = getattr(owner, name)
    if type(real) not in (type(len), _Builtin):
        setattr(owner, name, named_like(real, call))
        return
    builtin = as_built_in(real, call, owner.__name__)
    setattr(owner, name, builtin)
    for functions in (os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks, os.supports_effective_ids):
        if real in functions:
            functions.add(builtin)


def replace_built_in_methods(cls: type, arounds: dict[str, Around], is_shielded: bool = False) -> None:
    reals = {name: real for name in arounds if not hasattr(real := vars(cls)[name], "__wrapped__")}
    methods = {name: named_like(real, wrap(real, arounds[name], is_shielded)) for name, real in reals.items()}
    set_built_in_attributes(cls, methods)


def set_built_in_attributes(cls: type, attributes: dict[str, Any]) -> None:
    """For a class that is written in C, whose attributes cannot be set."""
    get_referents(vars(cls))[0].update(attributes)
    # Python caches the look-up of methods, and has not seen these change.
    (vars(sys).get("_clear_internal_caches") or vars(sys)["_clear_type_cache"])()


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


def with_argument(args: Args, options: Options, position: int, name: str, value: object) -> tuple[Args, Options]:
    if position < len(args):
        return (*args[:position], value, *args[position + 1 :]), options
    return args, {**options, name: value}
