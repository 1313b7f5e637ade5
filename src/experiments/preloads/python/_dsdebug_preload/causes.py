"""Carries the project's line into tasks and pools of threads, whose stacks lack it. Only under `trace`."""

from __future__ import annotations

from .origin import cause, find_site
from .places import is_installed
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from .hints import Args, Function, Options


def _project_site() -> str | None:
    site, _ = find_site()
    return None if site is None or is_installed(site) else site


def _call_with(site: str | None, real: Function, args: Args, options: Options) -> Any:
    token = cause.set(site)
    try:
        return real(*args, **options)
    finally:
        cause.reset(token)


def patch_asyncio(asyncio: Any) -> None:
    # A task copies the context in which it is made.
    replace(asyncio.BaseEventLoop, "create_task", lambda *call: _call_with(_project_site(), *call))


def patch_executor(module: Any) -> None:
    def submit(real: Function, args: Args, options: Options) -> None:
        real(*args, **options)
        args[0]._dsdebug_site = _project_site()

    def run(real: Function, args: Args, options: Options) -> Any:
        return _call_with(getattr(args[0], "_dsdebug_site", None), real, args, options)

    replace(module._WorkItem, "__init__", submit)
    replace(module._WorkItem, "run", run)
