"""Reports the reads and writes on the pipes of a child, without their bytes.

A step comes once the pipe is ready, and before the call. So the bytes stay in the pipe during a hold, and a signal
neither loses nor repeats them.
"""

from __future__ import annotations

from os import fstat, get_blocking
from select import POLLIN, POLLOUT

from .deferral import interruptible, run_handlers
from .descriptors import raw_of, watch_raw, watch_unbuffered
from .origin import caller
from .private import has_inode, is_ready
from .steps import is_held_in_loop, lines_here, step
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Function, Options, Report

_STEPS = {"stdin": "write stdin", "stdout": "read stdout", "stderr": "read stderr"}


class _Pipe:
    def __init__(self, descriptor: int, name: str, lines: Report) -> None:
        self.descriptor, self.inode = descriptor, fstat(descriptor).st_ino
        self.name, self.event = name, POLLOUT if name == _STEPS["stdin"] else POLLIN
        #: Those that started the child.
        self.lines = lines

    def take_turn(self, size: object) -> None:
        """`size` is the argument of the call: a number or a buffer. A call for no bytes does not wait."""
        if size == 0 or (isinstance(size, (bytes, bytearray, memoryview)) and not size):
            return
        if interruptible(is_ready, (self.descriptor, self.event, -1 if get_blocking(self.descriptor) else 0), {}):
            step("pipe", self.name, fallback=self.lines)
        run_handlers()

    def methods(self) -> dict[str, Around]:
        def around(real: Function, args: Args, options: Options) -> Any:
            if _find(self.descriptor) is self:
                self.take_turn(args[0] if args else None)
            # A read to the end blocks again, and loses its bytes to a signal without the preload too.
            is_to_end = self.event == POLLIN and (not args or args[0] is None or args[0] == -1)
            return interruptible(real, args, options) if is_to_end else real(*args, **options)

        return dict.fromkeys(["write"] if self.event == POLLOUT else ["read", "readall", "readinto"], around)


_pipes: dict[int, _Pipe] = {}


def _find(descriptor: object) -> _Pipe | None:
    pipe = _pipes.get(descriptor) if type(descriptor) is int else None
    if pipe is None or has_inode(pipe.descriptor, pipe.inode):
        return pipe
    _pipes.pop(pipe.descriptor, None)
    return None


def watch(process: Any) -> None:
    """Takes a `Popen` that has just started."""
    streams = {name: stream for attribute, name in _STEPS.items() if (stream := getattr(process, attribute))}
    lines = lines_here() if streams else None
    if lines is None:
        return
    for name, stream in streams.items():
        raw = raw_of(stream)
        pipe = _pipes[raw.fileno()] = _Pipe(raw.fileno(), name, lines)
        # A child may wait for the end of an unbuffered pipe that its parent only drops.
        (watch_unbuffered if raw is stream else watch_raw)(raw, pipe.methods())


def patch_os(os: Any) -> None:
    def on_descriptor(event: int) -> Around:
        def around(real: Function, args: Args, options: Options) -> Any:
            pipe = _find(args[0]) if len(args) == 2 else None
            # A transport of asyncio has reported its read already.
            if pipe and pipe.event == event and (frame := caller()) and frame.f_code.co_name != "_read_ready":
                pipe.take_turn(args[1])
            return real(*args, **options)

        return around

    replace(os, "read", on_descriptor(POLLIN))
    replace(os, "write", on_descriptor(POLLOUT))


def patch_asyncio(asyncio: Any) -> None:
    def read(real: Function, args: Args, options: Options) -> None:
        transport = args[0]
        loop, pipe = transport._loop, _find(transport._fileno)

        def resume() -> None:
            if not transport._closing and not transport._paused:
                loop._add_reader(transport._fileno, transport._read_ready)
                real(transport)

        if pipe and is_held_in_loop(loop, pipe.lines, "pipe", pipe.name, resume):
            loop._remove_reader(transport._fileno)
        else:
            real(transport)

    replace(asyncio.unix_events._UnixReadPipeTransport, "_read_ready", read)
