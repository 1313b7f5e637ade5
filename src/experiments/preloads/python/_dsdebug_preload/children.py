"""Puts the preloads back wherever this process starts a program, also into an environment that was filtered.

It decides as ../../children.ts and ../../runtimes.ts do.
"""

from __future__ import annotations

from _thread import RLock
from os import environ, fsdecode, geteuid, putenv, register_at_fork, unsetenv

from _dsdebug_start import PUT_BACK, codes_in, is_live

from .launchers import shell_quote, with_launchers
from .settings import HOME, SEPARATORS, loads_preload, with_preload, without_preload
from .shell_lines import line_for
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Mapping
    from typing import Any

    from .hints import Args, Function, Options

_SHELLS = ("sh", "bash", "dash", "zsh", "make")
_EVAL_OPTIONS = ("-e", "-p", "-pe", "--eval", "--print")
#: Python's options that take no value.
_FLAGS = "bBdEiIOPqRsSuv"
_STARTER = f"{HOME}/python/isolated.py"


def _runtime_of(file: str) -> str | None:
    name = file.rpartition("/")[2]
    if name in ("node", "nodejs"):
        return "node"
    return "python" if name.removesuffix("t").rstrip("0123456789.") in ("python", "pypy") else None


def _needs_launchers(argv: list[str], env: Mapping[str, str]) -> bool:
    if _runtime_of(argv[0]):
        return any(word.partition("=")[0] == "--run" for word in argv)
    is_shell = argv[0].rpartition("/")[2] in _SHELLS or argv[0].endswith(".sh")
    return is_shell or all(name.isascii() and f"_{name}".isidentifier() for name in env)


def _split_isolated(words: list[str]) -> tuple[list[str], list[str]] | None:
    """For a Python that ignores PYTHONPATH or `sitecustomize`: `-Im pip` has `-I` and `-m pip`."""
    options, program, flags = [], list(words), ""
    while program and program[0].startswith("-"):
        rest = program[0][1:].lstrip(_FLAGS)
        letters, option, value = program[0][1 : len(program[0]) - len(rest)], rest[:1], rest[1:]
        if program[0] == "-" or option not in ("", "c", "m", "W", "X"):
            return None
        flags += letters
        if option in ("c", "m"):
            program[:1] = [f"-{option}", value] if value else [f"-{option}"]
            options += [f"-{letters}"] if letters else []
            break
        count = 2 if option and not value else 1
        options, program = options + program[:count], program[count:]
    return (options, program) if set(flags) & set("IES") and program not in ([], ["-c"], ["-m"]) else None


class Children:
    def __init__(self, code: str) -> None:
        self._code = code
        self._lock = RLock()
        register_at_fork(after_in_child=lambda: setattr(self, "_lock", RLock()))

    def _changes(self, argv: list[str], env: Mapping[str, str]) -> dict[str, str]:
        changes = {
            variable: with_preload(variable, env.get(variable, ""), self._code + PUT_BACK)
            for variable in SEPARATORS
            if not loads_preload(variable, env.get(variable, ""))
        }
        options, path = env.get("NODE_OPTIONS", ""), env.get("PATH")
        is_eval = any(word.partition("=")[0] in _EVAL_OPTIONS for word in argv)
        if _runtime_of(argv[0]) == "node" and is_eval and "--permission" in [*argv, *options.split()]:
            changes["NODE_OPTIONS"] = without_preload("NODE_OPTIONS", options)
        if path and _needs_launchers(argv, env):
            code = next(filter(is_live, codes_in(path) + codes_in(options)), self._code)
            changes["PATH"] = with_launchers(path, code.rstrip(PUT_BACK))
        return changes

    def _start(self, file: Any, argv: Any, env: Any, start: Callable[[Any, Any], Any]) -> Any:
        """Calls `start` with the arguments and the environment to use. What Python would refuse stays as it is."""
        try:
            words = [fsdecode(word) for word in (argv if isinstance(argv, (list, tuple)) else [argv])]
            line = [fsdecode(words[0] if file is None else file), *words[1:]]
            given = {fsdecode(name): fsdecode(value) for name, value in (environ if env is None else env).items()}
        except Exception:
            line = []
        if not line:
            return start(argv, env)
        parts = _split_isolated(line[1:]) if _runtime_of(line[0]) == "python" else None
        if parts and parts[1][0] != _STARTER:
            argv = [words[0], *parts[0], _STARTER, self._code, *parts[1]]
        if line[0].rpartition("/")[2] in _SHELLS and line[1:2] == ["-c"] and len(line) > 2:
            argv = [*words[:2], line_for(line[2], self._code + PUT_BACK), *words[3:]]
        changes = self._changes(line, given)
        if not changes:
            return start(argv, env)
        if env is not None:
            return start(argv, {**given, **changes})
        # The child inherits the environment of the C library, which may have more than `os.environ`.
        with self._lock:
            try:
                for name, value in changes.items():
                    putenv(name, value)
                return start(argv, None)
            finally:
                for name in changes:
                    if name in environ:
                        putenv(name, environ[name])
                    else:
                        unsetenv(name)

    def patch_os(self, os: Any) -> None:
        def system(real: Function, args: Args, options: Options) -> Any:
            commands = [*args, *options.values()]
            if len(commands) != 1 or not isinstance(commands[0], (str, bytes)):
                return real(*args, **options)
            # It returns only when the shell has ended, so the environment of this process cannot be lent.
            exports = [
                f"export {name}={shell_quote(value)}; " for name, value in self._changes(["sh"], environ).items()
            ]
            return real("".join(exports) + line_for(fsdecode(commands[0]), self._code + PUT_BACK))

        def execute(real: Function, args: Args, options: Options) -> Any:
            """Each has a path and arguments, and all but `execv` an environment."""
            if len(args) < 2 or not isinstance(args[1], (list, tuple)) or (len(args) == 2 and options):
                return real(*args, **options)
            file, count = args[0], len(args)
            env = args[2] if count > 2 else None
            return self._start(file, args[1], env, lambda *new: real(*(file, *new, *args[3:])[:count], **options))

        replace(os, "system", system)
        # The other `exec` and `spawn` functions end in these.
        for name in ("execv", "execve", "posix_spawn", "posix_spawnp"):
            replace(os, name, execute)

    def patch_subprocess(self, subprocess: Any) -> None:
        code = subprocess.Popen._execute_child.__code__
        names = code.co_varnames[: code.co_argcount]

        def execute(real: Function, args: Args, options: Options) -> Any:
            given = dict(zip(names, args, strict=False))
            # A runtime may be unable to read its preload as another user.
            if len(args) != len(names) or given["uid"] not in (None, geteuid()):
                return real(*args, **options)
            if given["shell"] and isinstance(given["args"], str):
                given["args"] = line_for(given["args"], self._code + PUT_BACK)
            file = "sh" if given["shell"] else given["executable"]
            return self._start(
                file, given["args"], given["env"], lambda argv, env: real(*{**given, "args": argv, "env": env}.values())
            )

        replace(subprocess.Popen, "_execute_child", execute)

    def patch_multiprocessing(self, util: Any) -> None:
        def spawn(real: Function, args: Args, options: Options) -> Any:
            if len(args) != 3:
                return real(*args, **options)
            return self._start(args[0], args[1], None, lambda argv, _: real(args[0], argv, args[2]))

        replace(util, "spawnv_passfds", spawn)
