"""Finds the line and the test that led to an operation."""

from __future__ import annotations

import os
from _contextvars import ContextVar
from sys import _getframe

from .gate import thread
from .places import PRELOAD, STANDARD_LIBRARY, is_installed, policy

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import FrameType

    from .hints import Report

#: The project's line that started the current task.
task_site: ContextVar[str | None] = ContextVar("task_site", default=None)

_PROJECT, _LIBRARY, _RUNTIME, _TOOL, _LOOP = range(5)
#: The parts of the standard library that load modules or read their source.
_LOADERS = ("importlib", "zipimport", "pkgutil", "linecache", "inspect", "sysconfig", "unittest/loader")
#: Where pytest calls a test or a fixture. These may be a package's, as with `--pyargs`.
_TEST_CALLERS = ("pytest_pyfunc_call", "call_fixture_func", "_teardown_yield_fixture", "runtest")

#: Where pytest is past its start and its collection, and where a thread or a child of `multiprocessing` begins.
_PAST_LOADING = ("runtestprotocol", "pytest_runtestloop", "pytest_sessionfinish", "_ensure_unconfigure", "_bootstrap")

_kinds: dict[str, int] = {}
_environment = os.environb


def _classify(file: str) -> int:
    _, is_package, name = file.rpartition("-packages/")
    if is_package:
        return _TOOL if name.startswith(tuple(policy["tools"])) else _LIBRARY
    if file == f"{STANDARD_LIBRARY}asyncio/events.py":
        return _LOOP
    if file.startswith((STANDARD_LIBRARY, "<frozen ")):
        return _TOOL if file.removeprefix(STANDARD_LIBRARY).removeprefix("<frozen ").startswith(_LOADERS) else _RUNTIME
    if file.startswith((PRELOAD, "<")):
        return _RUNTIME
    return _LIBRARY if is_installed(file) else _PROJECT


def _kind_of(file: str) -> int:
    kind = _kinds.get(file)
    if kind is None:
        kind = _kinds[file] = _classify(file)
    return kind


def is_of_program(file: str) -> bool:
    """Whether it is the project's or a library's."""
    return _kind_of(file) in (_PROJECT, _LIBRARY)


def caller() -> FrameType | None:
    """The frame that has called into the preload."""
    frame: FrameType | None = _getframe(1)
    while frame is not None and frame.f_code.co_filename.startswith(PRELOAD):
        frame = frame.f_back
    return frame


def place_of(frame: FrameType | None) -> tuple[object, ...]:
    """Tells apart the stacks whose project's line or innermost library's line differ, faster than `find_site`."""
    library: tuple[object, ...] = ()
    while frame is not None:
        file = frame.f_code.co_filename
        kind = _kind_of(file)
        if kind == _PROJECT:
            return file, frame.f_lineno, *library
        if kind == _TOOL or (kind == _LOOP and frame.f_code.co_name == "_run"):
            library += (frame.f_code.co_name,)
            break
        if kind == _LIBRARY and not library:
            library = file, frame.f_lineno
        frame = frame.f_back
    return thread.work_site or task_site.get(), thread.started_at and thread.started_at.get("site"), *library


def _is_loading() -> bool:
    frame: FrameType | None = _getframe(1)
    is_in_pytest = False
    while frame is not None:
        code = frame.f_code
        if code.co_filename == "<frozen importlib._bootstrap>":
            return True
        if code.co_name in _PAST_LOADING:
            return False
        is_in_pytest = is_in_pytest or "-packages/_pytest/" in code.co_filename
        frame = frame.f_back
    return is_in_pytest


def _line(frame: FrameType) -> str:
    return f"{frame.f_code.co_filename}:{frame.f_lineno}"


def _origin(project: str | None, libraries: list[str]) -> Report:
    return {"site": project, "libraries": libraries} if project else {"libraries": libraries}


def find_site() -> tuple[Report, bool]:
    """The lines of a report, and whether the operation is the business of the module loader or the test runner."""
    frame: FrameType | None = _getframe(1)
    libraries: list[str] = []
    while frame is not None:
        code = frame.f_code
        kind = _kind_of(code.co_filename)
        if kind == _PROJECT:
            return _origin(_line(frame), libraries), False
        if kind == _TOOL:
            if code.co_name not in _TEST_CALLERS:
                return _origin(None, libraries), True
            break
        # The line that runs an event loop says nothing about its tasks.
        if kind == _LOOP and code.co_name == "_run":
            break
        if kind == _LIBRARY:
            libraries.append(_line(frame))
        frame = frame.f_back
    return _origin(thread.work_site or task_site.get(), libraries), False


def with_origin(report: Report, lines: Report) -> Report:
    report.update(lines)
    if _is_loading():
        report["isLoading"] = True
    # It ends with the phase: `test_a.py::test_b (call)`.
    test = _environment.get(b"PYTEST_CURRENT_TEST")
    if test:
        report["test"] = {"runner": "pytest", "name": test.decode(errors="replace").rsplit(" (", 1)[0]}
    return report
