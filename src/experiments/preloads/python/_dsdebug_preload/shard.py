"""Makes pytest or unittest take one share of its test files. See SHARD_VARIABLE in ../../test-runners.ts.

PYTEST_DONT_REWRITE
"""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from .hints import Any

VARIABLE = "DSDEBUG_SHARD"
_shard = os.environ.get(VARIABLE, "")


def _share(files: Iterable[str]) -> set[str]:
    index, count = map(int, _shard.split("/"))
    return set(sorted(set(files))[index - 1 :: count])


def add_plugin() -> None:
    """pytest loads this module as a plugin, and so do the workers of pytest-xdist."""
    os.environ["PYTEST_PLUGINS"] = ",".join([*_other_plugins(), __name__])


def _other_plugins() -> list[str]:
    return [name for name in os.environ.get("PYTEST_PLUGINS", "").split(",") if name not in ("", __name__)]


def _hide_from_tests() -> None:
    os.environ.pop(VARIABLE, None)
    os.environ["PYTEST_PLUGINS"] = ",".join(_other_plugins())
    if not os.environ["PYTEST_PLUGINS"]:
        del os.environ["PYTEST_PLUGINS"]


def pytest_collection_modifyitems(config: Any, items: list[Any]) -> None:
    _hide_from_tests()
    share = _share(item.nodeid.partition("::")[0] for item in items)
    config.hook.pytest_deselected(items=[item for item in items if item.nodeid.partition("::")[0] not in share])
    items[:] = [item for item in items if item.nodeid.partition("::")[0] in share]


def pytest_sessionfinish(session: Any) -> None:
    if session.exitstatus == sys.modules["pytest"].ExitCode.NO_TESTS_COLLECTED:
        session.exitstatus = 0


def _modules(suite: Any) -> Iterator[str]:
    for test in suite._tests:
        yield from _modules(test) if hasattr(test, "_tests") else [type(test).__module__]


def _prune(suite: Any, share: set[str]) -> None:
    suite._tests = [test for test in suite._tests if hasattr(test, "_tests") or type(test).__module__ in share]
    for test in suite._tests:
        if hasattr(test, "_tests"):
            _prune(test, share)


def patch_unittest(main: Any) -> None:
    run_tests = main.TestProgram.runTests

    def run_share(program: Any) -> None:
        main.TestProgram.runTests = run_tests
        _hide_from_tests()
        _prune(program.test, _share(_modules(program.test)))
        run_tests(program)

    main.TestProgram.runTests = run_share
