"""Prints what a program can see of its runtime. That must be the same with and without the preload."""

import sys

print([name for name in ("asyncio", "json", "re", "socket", "sqlite3", "ssl", "typing") if name in sys.modules])
print(sys.path, sys.modules["sitecustomize"].MARK)

import asyncio
import contextlib
import copy
import datetime
import inspect
import io
import os
import pickle
import shutil
import signal
import socket
import sqlite3
import subprocess
import threading
import time
import traceback
import warnings
from unittest import mock

for function in (open, os.stat, os.rename, os.path.exists, shutil.rmtree, subprocess.Popen.wait):
    print(function.__name__, inspect.signature(function), len(function.__doc__), inspect.isbuiltin(function))
    print(pickle.loads(pickle.dumps(function)) is function)
print(open is io.open, os.stat in os.supports_dir_fd, shutil.rmtree.avoids_symlink_attacks, os.stat)
print(type(socket.__loader__).__name__, type(socket.__spec__.loader).__name__)


class Holder:
    stat, clock, system = os.stat, time.monotonic, os.system


print(Holder().stat("observer.py").st_size)
print(type(Holder().clock()), Holder().system("exit 1"))
for function in (time.time, time.sleep, time.perf_counter_ns, datetime.datetime.now, threading.Event.set):
    print(function.__name__, pickle.loads(pickle.dumps(function)).__qualname__, copy.deepcopy(function) == function)
with mock.patch("time.time", autospec=True, return_value=5), mock.patch.object(threading.Event, "set", autospec=True):
    print(time.time(), threading.Event().set().__class__)

lock = threading.Lock()
print(type(lock), threading.Lock, type(lock).release, lock.release == lock.release, lock.release.__self__ is lock)
with contextlib.ExitStack() as stack:
    print(stack.enter_context(lock), lock.locked())
with threading.Condition(lock) as entered:
    print(entered, lock.locked())


def recurse() -> None:
    lock.acquire()
    lock.release()
    with lock:
        time.time()
    recurse()


with contextlib.suppress(RecursionError):
    recurse()
print(lock.locked())


class Finalized:
    def __del__(self, lock=lock, now=time.time) -> None:
        with lock:
            now()


at_exit = Finalized()
db = sqlite3.connect(":memory:")
print(type(db), type(db.execute("SELECT 1")))

mistakes = [lambda: open("absent"), lambda: os.stat(), lambda: os.mkdir(None), lambda: db.execute("NONSENSE")]
for action in (*mistakes, lambda: time.sleep(-1), lambda: time.time(1), lambda: lock.release()):
    try:
        action()
    except Exception as error:
        frames = traceback.extract_tb(error.__traceback__)
        print(repr(error), error.__context__, len(frames) if sys.version_info >= (3, 11) else "")
db.close()

loop, imitation = asyncio.new_event_loop(), mock.Mock(socket.socket, **{"send.return_value": 1})
loop.run_until_complete(loop.sock_sendall(imitation, b"x"))
loop.close()
print(imitation.mock_calls)

with warnings.catch_warnings(record=True) as caught:
    warnings.simplefilter("always")
    open("unclosed", "wb", buffering=1).write(b"flushed")
print([(each.category.__name__, os.path.basename(each.filename), each.lineno) for each in caught])
print(os.stat("unclosed").st_size)

signal.signal(signal.SIGALRM, lambda *_: os.path.exists("absent"))
signal.setitimer(signal.ITIMER_REAL, 0.001, 0.001)
print(all(os.path.exists("observer.py") and time.time() for _ in range(50)))
signal.setitimer(signal.ITIMER_REAL, 0)

# As a daemon does. A socket of its own then takes the numbers of the closed ones.
os.closerange(3, 250)
print(os.open("observer.py", os.O_RDONLY))
ends = socket.socketpair()
for number in range(10, 250):
    os.dup2(ends[0].fileno(), number)
os.stat("observer.py")
for end in ends:
    end.sendall(b"only this")
print([end.recv(1000) for end in ends])
for end in ends:
    end.close()

left_open = open("left-open", "w")
left_open.write("written at exit")
