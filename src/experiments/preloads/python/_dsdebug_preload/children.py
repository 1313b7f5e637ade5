"""Asks the core how to start each program, so that it has its preloads even in an environment that was filtered."""

from __future__ import annotations

from _thread import RLock
from os import environ, fsdecode, geteuid, putenv, register_at_fork, unsetenv

from .gate import inquire
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from .hints import Any, Args, Function, Options

#: The lock under which the environment of this process is lent to a child. A fork gets a new one.
_locks = [RLock()]
register_at_fork(after_in_child=lambda: _locks.append(RLock()))


def shell_quote(word: str) -> str:
    return "'" + word.replace("'", "'\\''") + "'"


def _launch(file: str, argv: list[str], env: Mapping[str, str]) -> tuple[list[str], dict[str, str]]:
    """The arguments to use, and the variables to change."""
    answer = inquire({"type": "launch", "file": file, "argv": argv, "variables": [list(pair) for pair in env.items()]})
    return answer.get("argv", argv), dict(pair.split("=", 1) for pair in answer.get("variables", ()))


def _start(file: Any, argv: Any, env: Any, start: Callable[[Any, Any], Any], shell: tuple[str, ...] = ()) -> Any:
    """Calls `start` with the arguments and the environment to use. What Python would refuse stays as it is."""
    try:
        words = [*shell, *(fsdecode(word) for word in (argv if isinstance(argv, (list, tuple)) else [argv]))]
        program = fsdecode(words[0] if file is None else file)
        given = {fsdecode(name): fsdecode(value) for name, value in (environ if env is None else env).items()}
    except Exception:
        words = []
    if not words:
        return start(argv, env)
    changed, changes = _launch(program, words, given)
    if changed != words:
        argv = changed[len(shell) :]
    if not changes:
        return start(argv, env)
    if env is not None:
        return start(argv, {**given, **changes})
    # The child inherits the environment of the C library, which may have more than `os.environ`.
    with _locks[-1]:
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


def patch_os(os: Any) -> None:
    def system(real: Function, args: Args, options: Options) -> Any:
        commands = [*args, *options.values()]
        if len(commands) != 1 or not isinstance(commands[0], (str, bytes)):
            return real(*args, **options)
        argv, changes = _launch("sh", ["sh", "-c", fsdecode(commands[0])], environ)
        # It returns only when the shell has ended, so the environment of this process cannot be lent.
        return real("".join(f"export {name}={shell_quote(value)}; " for name, value in changes.items()) + argv[2])

    def execute(real: Function, args: Args, options: Options) -> Any:
        """Each has a path and arguments, and all but `execv` an environment."""
        if len(args) < 2 or not isinstance(args[1], (list, tuple)) or (len(args) == 2 and options):
            return real(*args, **options)
        file, count = args[0], len(args)
        env = args[2] if count > 2 else None
        return _start(file, args[1], env, lambda *new: real(*(file, *new, *args[3:])[:count], **options))

    replace(os, "system", system)
    # The other `exec` and `spawn` functions end in these.
    for name in ("execv", "execve", "posix_spawn", "posix_spawnp"):
        replace(os, name, execute)


def patch_subprocess(subprocess: Any) -> None:
    code = subprocess.Popen._execute_child.__code__
    names = code.co_varnames[: code.co_argcount]

    def execute(real: Function, args: Args, options: Options) -> Any:
        given = dict(zip(names, args, strict=False))
        # A runtime may be unable to read its preload as another user.
        if len(args) != len(names) or given["uid"] not in (None, geteuid()):
            return real(*args, **options)

        def start(argv: Any, env: Any) -> Any:
            return real(*{**given, "args": argv, "env": env}.values())

        file, shell = ("sh", ("sh", "-c")) if given["shell"] else (given["executable"], ())
        return _start(file, given["args"], given["env"], start, shell)

    replace(subprocess.Popen, "_execute_child", execute)


def patch_multiprocessing(util: Any) -> None:
    def spawn(real: Function, args: Args, options: Options) -> Any:
        if len(args) != 3:
            return real(*args, **options)
        return _start(args[0], args[1], None, lambda argv, _: real(args[0], argv, args[2]))

    replace(util, "spawnv_passfds", spawn)
