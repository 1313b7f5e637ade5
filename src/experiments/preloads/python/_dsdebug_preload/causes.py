"""Carries the project's line into tasks and pools of threads, whose stacks lack it. Only under `trace`."""

from __future__ import annotations

from .gate import thread
from .origin import find_site, task_site
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options


def _project_site() -> str | None:
    site = find_site()[0].get("site")
    return site if isinstance(site, str) else None


def patch_asyncio(asyncio: Any) -> None:
    def create_task(real: Function, args: Args, options: Options) -> Any:
        # A task copies the context in which it is made.
        token = task_site.set(_project_site())
        try:
            return real(*args, **options)
        finally:
            task_site.reset(token)

    replace(asyncio.BaseEventLoop, "create_task", create_task)


def patch_executor(module: Any) -> None:
    def submit(real: Function, args: Args, options: Options) -> None:
        real(*args, **options)
        args[0]._dsdebug_site = _project_site()

    def run(real: Function, args: Args, options: Options) -> Any:
        thread.work_site = getattr(args[0], "_dsdebug_site", None)
        try:
            return real(*args, **options)
        finally:
            thread.work_site = None

    replace(module._WorkItem, "__init__", submit)
    replace(module._WorkItem, "run", run)
