"""Types for annotations. Only the type checker imports this."""

from collections.abc import Callable
from typing import Any

__all__ = ["Any", "Args", "Around", "Callable", "Function", "Options", "Patch", "Report"]

Args = tuple[Any, ...]
Options = dict[str, Any]
Function = Callable[..., Any]
#: Runs in place of a function, and is given that function and the arguments of the call.
Around = Callable[[Function, Args, Options], Any]
Patch = Callable[[Any], None]
Report = dict[str, object]
