"""Prints what a program can see of its runtime. That must be the same with and without the preload."""

import sys

print([name for name in ("asyncio", "json", "re", "socket", "sqlite3", "ssl", "typing") if name in sys.modules])
print(sys.path, sys.modules["sitecustomize"].MARK)

import asyncio
import inspect
import io
import os
import pickle
import shutil
import signal
import socket
import sqlite3
import subprocess
import traceback
import warnings
from unittest import mock

for function in (open, os.stat, os.rename, os.path.exists, shutil.rmtree, subprocess.Popen.wait):
    print(function.__name__, inspect.signature(function), len(function.__doc__), inspect.isbuiltin(function))
    print(pickle.loads(pickle.dumps(function)) is function)
print(open is io.open, os.stat in os.supports_dir_fd, shutil.rmtree.avoids_symlink_attacks, os.stat)
print(type(socket.__loader__).__name__, type(socket.__spec__.loader).__name__)


class Holder:
    stat = os.stat


print(Holder().stat("observer.py").st_size)
db = sqlite3.connect(":memory:")
print(type(db), type(db.execute("SELECT 1")))

for action in (lambda: open("absent"), lambda: os.stat(), lambda: os.mkdir(None), lambda: db.execute("NONSENSE")):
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
print(all(os.path.exists("observer.py") for _ in range(50)))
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
