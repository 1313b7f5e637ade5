"""Reports the start and the end of child programs."""

from __future__ import annotations

from os import fsdecode, waitstatus_to_exitcode

from .calls import as_call, code_of, done, io_error, perform, quietly
from .gate import CUT, WAIT, ask, thread
from .loops import answer_to, ask_in_loop
from .wrapping import argument, named_like, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from .hints import Args, Function, Options, Report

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


def patch_os(os: Any) -> None:
    def system(real: Function, args: Args, options: Options) -> Any:
        report = _report(argument(args, options, 0, "command"), True)
        if report is None:
            return real(*args, **options)
        return perform(report, lambda: real(*args, **options), lambda it: _exit(waitstatus_to_exitcode(it)))

    replace(os, "system", system)


def patch_subprocess(subprocess: Any) -> None:
    """It follows the patch of `children.py`, and so reports a start as the program has asked for it."""
    shell_at = subprocess.Popen._execute_child.__wrapped__.__code__.co_varnames.index("shell")

    def start(real: Function, args: Args, options: Options) -> None:
        if len(args) <= shell_at:
            real(*args, **options)
            return
        process, report = args[0], _report(args[1], args[shell_at])
        # asyncio has asked already, and reports the end too.
        granted, thread.granted_call = thread.granted_call, None
        call = as_call(report) if report and not granted else None
        if call and ask(call) == CUT:
            raise io_error()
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
        if call and await answer_to(self, call) == CUT:
            raise io_error()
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
