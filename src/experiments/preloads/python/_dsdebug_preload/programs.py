"""Reports the start and the end of child programs."""

from __future__ import annotations

from os import environ, fsdecode, waitstatus_to_exitcode
from os.path import join

from . import pipes
from .calls import as_call, code_of, done, io_error, perform, quietly
from .children import shell_quote
from .folders import Folder
from .gate import CUT, WAIT, ask, thread
from .loops import answer_to, ask_in_loop
from .steps import step
from .wrapping import argument, named_like, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options, Report

#: The attribute of a process or its transport that has the call, until its end is reported.
_CALL = "_dsdebug_call"


def _report(command: Any, has_shell: object) -> Report | None:
    """None for a command that the real function will refuse, or that reading would use up."""
    try:
        words = [fsdecode(word) for word in (command if isinstance(command, (list, tuple)) else [command])]
    except Exception:
        return None
    return {"type": "run", "argv": ["sh", "-c", *words] if has_shell else words} if words else None


def _exit(code: int) -> str:
    if code >= 0:
        return f"exit {code}"
    from signal import Signals

    return next((each.name for each in Signals if each == -code), f"signal {-code}")


class _Start:
    """What a program is started with, as it is at the call. Another thread may change each part during a hold."""

    def __init__(self, command: Any, cwd: Any, env: Any) -> None:
        self.command = list(command) if type(command) is list else command
        self._cwd, self._folder = cwd, Folder()
        self._env, self._variables = env, environ.copy() if env is None else dict(env) if type(env) is dict else env

    def cwd(self) -> Any:
        base = self._folder.path_if_needed()
        return self._cwd if base is None else base if self._cwd is None else join(base, fsdecode(self._cwd))

    def env(self) -> Any:
        return None if self._env is None and self._variables == environ.copy() else self._variables


def patch_os(os: Any) -> None:
    def system(real: Function, args: Args, options: Options) -> Any:
        report = _report(argument(args, options, 0, "command"), True)
        if report is None:
            return real(*args, **options)
        command = fsdecode(argument(args, options, 0, "command"))
        given = _Start(command, None, None)

        def work() -> Any:
            cwd, env = given.cwd(), given.env()
            steps = [] if cwd is None else [f"cd {shell_quote(cwd)} || exit"]
            for name in filter(str.isidentifier, {*env, *environ}) if env is not None else ():
                if env.get(name) != environ.get(name):
                    steps.append(f"export {name}={shell_quote(env[name])}" if name in env else f"unset {name}")
            return real("; ".join([*steps, command])) if steps else real(*args, **options)

        return perform(report, work, lambda it: _exit(waitstatus_to_exitcode(it)))

    replace(os, "system", system)


def patch_subprocess(subprocess: Any) -> None:
    """It follows the patch of `children.py`, and so reports a start as the program has asked for it."""
    names = subprocess.Popen._execute_child.__wrapped__.__code__.co_varnames
    cwd_at, env_at, shell_at = map(names.index, ("cwd", "env", "shell"))

    def start(real: Function, args: Args, options: Options) -> None:
        if len(args) <= shell_at:
            real(*args, **options)
            return
        process, report = args[0], _report(args[1], args[shell_at])
        # asyncio has asked already, and reports the end too.
        granted, thread.granted_call = thread.granted_call, None
        call = as_call(report) if report and not granted else None
        if call:
            given = _Start(args[1], args[cwd_at], args[env_at])
            if ask(call) == CUT:
                raise io_error()
            changes = {1: given.command, cwd_at: given.cwd(), env_at: given.env()}
            args = tuple(changes.get(position, value) for position, value in enumerate(args))
        call = call or granted
        try:
            quietly(real, args, options)
        except Exception as error:
            if call:
                ask(done(call, code_of(error)))
            raise
        if call:
            ask({"type": "started", "call": call["call"], "pid": process.pid})
            if not granted:
                setattr(process, _CALL, call)
        pipes.watch(process)
        step("thread", "after spawn")

    def wait(real: Function, args: Args, options: Options) -> Any:
        status = real(*args, **options)
        call = None if status is None else args[0].__dict__.pop(_CALL, None)
        if call and ask(done(call, _exit(status))) == CUT:
            raise io_error()
        return status

    replace(subprocess.Popen, "_execute_child", start)
    replace(subprocess.Popen, "wait", wait)
    replace(subprocess.Popen, "poll", wait)


def patch_asyncio(asyncio: Any) -> None:
    loops, transports = asyncio.SelectorEventLoop, asyncio.base_subprocess.BaseSubprocessTransport
    real_start, real_wait = loops._make_subprocess_transport, transports._wait

    async def start(self: Any, protocol: Any, args: Any, shell: Any, *others: Any, **options: Any) -> Any:
        report = _report(args, shell)
        call = report and as_call(report)
        if call:
            given = _Start(args, options.get("cwd"), options.get("env"))
            if await answer_to(self, call) == CUT:
                raise io_error()
            options.update(cwd=given.cwd(), env=given.env())
        # The process is started before this yields to the loop.
        thread.granted_call = call
        try:
            return await real_start(self, protocol, args, shell, *others, **options)
        finally:
            thread.granted_call = None

    def make_transport(real: Function, args: Args, options: Options) -> None:
        setattr(args[0], _CALL, thread.granted_call)
        real(*args, **options)

    def exited(real: Function, args: Args, options: Options) -> None:
        transport, status = args
        call = transport.__dict__.pop(_CALL, None)

        def resume(answer: bytes) -> None:
            transport._dsdebug_is_cut = answer == CUT
            real(*args, **options)

        if not call:
            real(*args, **options)
            return
        # While the end is held, the id may become that of another process, which must get no signal.
        if transport._proc is not None and transport._proc.returncode is None:
            transport._proc.returncode = status
        answer = ask_in_loop(transport._loop, done(call, _exit(status)), resume)
        if answer != WAIT:
            resume(answer)

    async def wait(self: Any) -> Any:
        status = await real_wait(self)
        if vars(self).pop("_dsdebug_is_cut", False):
            raise io_error()
        return status

    loops._make_subprocess_transport = named_like(real_start, start)
    transports._wait = named_like(real_wait, wait)
    replace(transports, "__init__", make_transport)
    replace(transports, "_process_exited", exited)
