"""Reports what a Python program does to sockets, files, SQLite, child programs, threads and clocks.

See ../../protocol.ts. This runs before every program, so it imports only built-in modules, and not even
`typing`.
"""

from __future__ import annotations

import marshal
import os
import sys
from _frozen_importlib_external import FileFinder, SourceFileLoader

from _dsdebug_start import decode

TYPE_CHECKING = False
if TYPE_CHECKING:
    from types import CodeType

    from .hints import Any, Patch


class _Loader(SourceFileLoader):
    """Keeps bytecode beside the gate, in a private folder that is removed with it."""

    folder = ""

    def get_code(self, fullname: str) -> CodeType | None:
        cache = f"{self.folder}/{fullname}.{sys.hexversion:x}"
        code: CodeType
        try:
            with open(cache, "rb") as stored:
                code = marshal.loads(stored.read())
        except (OSError, EOFError, ValueError):
            code = compile(self.get_data(self.path), self.path, "exec")
            try:
                with open(f"{cache}.{os.getpid()}", "wb") as draft:
                    marshal.dump(code, draft)
                os.replace(draft.name, cache)
            except OSError:
                pass
        return code


def start(code: str) -> None:
    """`code` has the settings."""
    gate_path, _, _, service = decode(code)
    if not os.path.exists(gate_path):
        return
    _Loader.folder = os.path.dirname(gate_path)
    sys.path_importer_cache[__path__[0]] = FileFinder(__path__[0], (_Loader, [".py"]))

    from . import gate, places

    if not gate.greet(gate_path, service or None):
        return
    from . import (
        causes,
        children,
        clocks,
        exits,
        files,
        imports,
        lifecycle,
        listeners,
        locks,
        pipes,
        programs,
        readiness,
        sending,
        signals,
        sockets,
        sqlite,
        stragglers,
        threads,
        transports,
        underway,
    )

    places.policy.update(gate.inquire({"type": "policy", "runtime": places.RUNTIME}))
    # What a parent has put back is taken out of the program's sight.
    for name, _, value in (pair.partition("=") for pair in places.policy.get("variables", ())):
        os.environ[name] = value
        if not value:
            del os.environ[name]
    of_os: list[Any] = [signals, underway, stragglers, exits, readiness, sending, files, children, programs]
    of_os += [lifecycle, pipes]
    of_asyncio: list[Any] = [programs, clocks, pipes, listeners]
    patches: dict[str, list[Patch]] = {
        "_datetime": [clocks.patch_datetime],
        "_thread": [locks.patch_thread],
        "_time_machine": [clocks.patch_time_machine],
        "asyncio": [transports.patch, *(each.patch_asyncio for each in of_asyncio)],
        "fcntl": [files.patch_fcntl],
        "multiprocessing.process": [lifecycle.patch_process],
        "multiprocessing.queues": [locks.patch_shared_queues],
        "multiprocessing.synchronize": [locks.patch_shared_locks],
        "multiprocessing.util": [children.patch_multiprocessing, lifecycle.patch_spawn],
        "os": [each.patch_os for each in of_os],
        "pathlib": [files.patch_pathlib],
        "queue": [locks.patch_queue],
        "shutil": [files.patch_shutil],
        "socket": [sockets.patch_socket, listeners.patch_socket],
        "sqlite3": [sqlite.patch],
        "ssl": [sockets.patch_ssl],
        "subprocess": [children.patch_subprocess, programs.patch_subprocess],
        "tempfile": [files.patch_tempfile],
        "threading": [threads.patch_threading, locks.patch_threading],
        "time": [clocks.patch_time],
    }
    if gate.thread.is_traced:
        patches["asyncio"].append(causes.patch_asyncio)
        patches["concurrent.futures.thread"] = [causes.patch_executor]
    if "DSDEBUG_SHARD" in os.environ:
        from . import shard

        shard.add_plugin()
        patches["unittest.main"] = [shard.patch_unittest]
    imports.patch_on_import(patches)
    lifecycle.report_start()
