"""Reports the statements of `sqlite3`.

The methods are replaced in the built-in classes themselves. So every connection and cursor has the class that the
program asked for, and those of its own factories are seen too.
"""

from __future__ import annotations

import sys
from os import fsdecode
from os.path import abspath

from .calls import frozen, ok, perform
from .gate import numbers, thread
from .places import is_installed
from .underway import WORKING_FOLDER
from .wrapping import call_as_caller, replace_built_in_methods, shielded

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Callable, Function, Options, Report

_MAX_TEXT = 65_536
_MAX_VALUES = 1_000

#: The number and the file of each connection, by its `id`: a connection takes no attribute and no weak reference.
_connections: dict[int, tuple[int, str]] = {}


def _file_of(database: Any) -> str:
    name = fsdecode(database)
    if name.startswith("file:"):
        from urllib.parse import unquote, urlsplit

        address = urlsplit(name)
        name, options = unquote(address.path), set(address.query.split("&"))
        if name == ":memory:" or options & {"mode=memory", "vfs=memdb"}:
            is_shared = "cache=shared" in options or ("vfs=memdb" in options and name.startswith("/"))
            return f":memory:{name}" if is_shared else ""
    return "" if name in ("", ":memory:") else abspath(name)


def _follow_connections() -> None:
    """Only the audit events tell of a connection that is made by calling its class."""

    @shielded
    def note(connection: object) -> None:
        try:
            _connections.pop(id(connection), None)
            file = _file_of(thread.database)
            if not is_installed(file):
                _connections[id(connection)] = next(numbers), file
        except Exception:
            pass  # An error here would fail the connection.

    def hear(event: str, args: Args, state: Any = thread) -> None:
        if event == "sqlite3.connect":
            state.database = args[0]
        elif event == "sqlite3.connect/handle":
            note(args[0])

    sys.addaudithook(hear)


def _word(value: Any) -> str:
    """It runs no code of the program, as `str` might."""
    kind = type(value)
    if value is None:
        return "NULL"
    if kind is str:
        return str(value[:_MAX_TEXT])
    if kind in (float, bool) or (kind is int and value.bit_length() <= 64):
        return str(value)
    return f"({len(value)} bytes)" if kind in (bytes, bytearray) else f"({kind.__name__})"


def _words(values: Any, statement: str) -> list[str]:
    """Named values come in the order in which the statement first names them."""
    if type(values) is dict:
        import re

        names = dict.fromkeys(re.findall(r"[:@$](\w+)", statement[:_MAX_TEXT]))
        values = [values[name] for name in names if name in values]
    return [_word(value) for value in values[:_MAX_VALUES]] if type(values) in (list, tuple) else []


def _report(connection: object, statement: str) -> Report | None:
    if id(connection) not in _connections:
        return None
    number, file = _connections[id(connection)]
    return {"type": "sql", "database": file, "connection": number, "statement": statement[:_MAX_TEXT]}


def _frozen_values(values: Any) -> Any:
    """As they are now, since another thread may reuse them during a hold."""

    def copy(value: object) -> object:
        return frozen(value) if type(value) in (bytearray, memoryview) and not _has_adapter(value) else value

    if type(values) not in (dict, list, tuple):
        return values
    # The `__conform__` of an object may look at its container.
    if any(hasattr(type(value), "__conform__") for value in (values.values() if type(values) is dict else values)):
        return values
    if type(values) is dict:
        return {name: copy(value) for name, value in values.items()}
    return [copy(value) for value in values]


def _has_adapter(value: object) -> bool:
    return any(kind in (type(value), bytes) for kind, _ in sys.modules["sqlite3"].adapters)


def _needs(statement: str) -> tuple[int, ...]:
    """ATTACH and VACUUM INTO may name a file by a relative path."""
    words = statement[:_MAX_TEXT].upper()
    return (WORKING_FOLDER,) if "ATTACH" in words or "VACUUM" in words else ()


def patch(sqlite3: Any) -> None:
    cursors, connections = sqlite3.Cursor, sqlite3.Connection
    roll_back = vars(connections)["rollback"]

    def failure() -> Exception:
        error = sqlite3.OperationalError("disk I/O error")
        error.sqlite_errorcode, error.sqlite_errorname = 10, "SQLITE_IOERR"
        return error  # type: ignore[no-any-return]

    def changes(cursor: object) -> str:
        if not issubclass(type(cursor), cursors):
            return "ok"
        # With RETURNING, the count is not known before the rows are fetched.
        count = cursors.rowcount.__get__(cursor) if cursors.description.__get__(cursor) is None else -1
        return "ok" if count < 0 else f"{count} changed"

    def on_statement(outcome: Callable[[Any], str], has_values: bool = False) -> Around:
        def around(real: Function, args: Args, options: Options) -> Any:
            if len(args) < 2 or not isinstance(args[1], str) or thread.statement is args[1]:
                return call_as_caller(real, args, options)
            is_cursor = issubclass(type(args[0]), cursors)
            report = _report(cursors.connection.__get__(args[0]) if is_cursor else args[0], args[1])
            if report is None:
                return call_as_caller(real, args, options)
            if has_values and len(args) > 2:
                report["parameters"] = _words(args[2], args[1])
                args = (*args[:2], _frozen_values(args[2]), *args[3:])
            elif len(args) > 2 and type(args[2]) in (list, tuple):
                args = (*args[:2], [_frozen_values(row) for row in args[2]], *args[3:])

            def work() -> Any:
                # Depending on the version of Python, a connection passes the statement on to a cursor's method.
                thread.statement = None if is_cursor else args[1]
                try:
                    return call_as_caller(real, args, options)
                finally:
                    thread.statement = None

            return perform(report, work, outcome, failure, needs=_needs(args[1]), may_block=False)

        return around

    def end(statement: str, real: Function, args: Args, options: Options, fail: Callable[[], Exception]) -> Any:
        try:
            report = _report(args[0], statement) if connections.in_transaction.__get__(args[0]) else None
        except Exception:
            report = None
        if report is None:
            return real(*args, **options)
        return perform(report, lambda: real(*args, **options), ok, fail, may_block=False)

    def leave_block(real: Function, args: Args, options: Options) -> Any:
        def fail() -> Exception:
            # As a block does whose commit fails.
            roll_back(args[0])
            return failure()

        return end("COMMIT" if args[1:2] == (None,) else "ROLLBACK", real, args, options, fail)

    _follow_connections()
    statements = {
        "execute": on_statement(changes, has_values=True),
        "executemany": on_statement(changes),
        "executescript": on_statement(ok),
    }
    ends: dict[str, Around] = {
        "commit": lambda real, args, options: end("COMMIT", real, args, options, failure),
        "rollback": lambda real, args, options: end("ROLLBACK", real, args, options, failure),
        "__exit__": leave_block,
    }
    replace_built_in_methods(cursors, statements, is_shielded=True)
    replace_built_in_methods(connections, statements | ends, is_shielded=True)
