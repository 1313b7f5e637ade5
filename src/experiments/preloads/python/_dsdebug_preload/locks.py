"""Stalls a thread after it has let another go on: by releasing a lock, setting an event or filling a queue."""

from __future__ import annotations

from .origin import caller, is_of_program
from .steps import followed_by_step, for_program, step_after, step_after_built_in
from .wrapping import as_built_in, replace, set_built_in_attributes

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options

_RELEASE = "thread", "Lock.release"


def patch_thread(module: Any) -> None:
    for cls in (module.LockType, module.RLock):
        for name in ("release", "__exit__"):
            step_after_built_in(cls, name, *_RELEASE, is_shielded=True)
        # It takes as much of the stack as `release`, so that no RecursionError comes between the two.
        set_built_in_attributes(cls, {"acquire": for_program(vars(cls)["acquire"], None)})


def _watch_release(real: Function, args: Args, options: Options) -> None:
    """For a constructor that gives its object the `release` of an inner lock."""
    real(*args, **options)
    frame, release = caller(), args[0].release
    # A context of `multiprocessing` makes a lock for its caller, and a child gets one by unpickling.
    is_shared = type(args[0]).__module__.startswith("multiprocessing.")
    if type(release) is type(len) and (is_shared or (frame and is_of_program(frame.f_code.co_filename))):
        args[0].release = as_built_in(release, followed_by_step(release, *_RELEASE, is_shielded=True))


def patch_threading(threading: Any) -> None:
    step_after(threading.Event, "set", "thread", "Event.set")
    replace(threading.Condition, "__init__", _watch_release)
    step_after(threading.Condition, "__exit__", *_RELEASE)
    step_after(threading.Semaphore, "__exit__", *_RELEASE)
    for cls in (threading.Semaphore, threading.BoundedSemaphore):
        step_after(cls, "release", *_RELEASE)


def patch_queue(queue: Any) -> None:
    for name in ("put", "put_nowait"):
        step_after(queue.Queue, name, "thread", "Queue.put")


def patch_shared_locks(synchronize: Any) -> None:
    step_after(synchronize.Event, "set", "thread", "Event.set")
    replace(synchronize.SemLock, "_make_methods", _watch_release)
    for cls in (synchronize.SemLock, synchronize.Condition):
        step_after(cls, "__exit__", *_RELEASE)


def patch_shared_queues(queues: Any) -> None:
    patch_queue(queues)
    for cls in (queues.JoinableQueue, queues.SimpleQueue):
        step_after(cls, "put", "thread", "Queue.put")
