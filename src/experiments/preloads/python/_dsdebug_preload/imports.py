"""Patches a module of the standard library when the program imports it, so that none is loaded for our sake."""

from __future__ import annotations

import sys

from .clocks import with_real_clocks
from .places import STANDARD_LIBRARY
from .wrapping import shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from .hints import Any, Patch

#: The modules of packages that are patched too, each with what runs around its own code.
_OF_PACKAGES = {"_time_machine": with_real_clocks}


@shielded
def _apply(patches: Sequence[Patch], module: object) -> None:
    for patch in patches:
        try:
            patch(module)
        except Exception:
            pass  # This Python is built otherwise. The module works, but is not watched.


class _Finder:
    def __init__(self, patches: Mapping[str, Sequence[Patch]]) -> None:
        self._patches = patches

    def find_spec(self, name: str, path: Any = None, target: Any = None) -> Any:
        if name not in self._patches or self not in sys.meta_path:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec: Any = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec is not None:
                if name in _OF_PACKAGES or (spec.origin or "").startswith(("built-in", STANDARD_LIBRARY)):
                    spec.loader = _Loader(spec, self._patches[name])
                return spec
        return None


class _Loader:
    """Stands in for a module's loader until the module runs."""

    def __init__(self, spec: Any, patches: Sequence[Patch]) -> None:
        self._spec, self._loader, self._patches = spec, spec.loader, patches

    def __getattr__(self, name: str) -> Any:
        return getattr(object.__getattribute__(self, "_loader"), name)

    def exec_module(self, module: Any) -> None:
        self._spec.loader = module.__loader__ = self._loader
        if self._spec.name in _OF_PACKAGES:
            _OF_PACKAGES[self._spec.name](self._loader.exec_module, (module,), {})
        else:
            self._loader.exec_module(module)
        _apply(self._patches, module)


def patch_on_import(patches: Mapping[str, Sequence[Patch]]) -> None:
    for name in patches.keys() & sys.modules.keys():
        _apply(patches[name], sys.modules[name])
    sys.meta_path.insert(0, _Finder(patches))
