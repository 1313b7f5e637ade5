"""Runs a generated program, and prints all that came of it as JSON: steps.py STEPS ENDING

A step starts when the one before it has ended. Only a change of folder may overlap a step, and only while that step
is held.
"""

import asyncio
import json
import os
import shutil
import signal
import socket
import sqlite3
import sys
import threading
import time
from pathlib import Path

ROOT = os.getcwd()
steps, ending = json.loads(sys.argv[1]), sys.argv[2]
listener = socket.socket(fileno=int(sys.argv[3]))
links = [socket.create_connection(listener.getsockname()) for _ in range(2)]
outcomes = []


class Stop(Exception):
    pass


def stop(*_: object) -> None:
    raise Stop


def write(name: str, mode: str, data: bytes) -> str:
    with open(name, mode) as file:
        file.write(data)
        return file.name


def write_unbuffered(name: str, data: bytes) -> None:
    descriptor = os.open(name, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
    os.write(descriptor, bytearray(data))
    os.close(descriptor)


def write_under_signal(name: str, data: bytes) -> None:
    """Whenever the signal comes, the buffer writes its bytes once."""
    with open(name, "ab") as file:
        file.write(data[:1000])
        try:
            signal.setitimer(signal.ITIMER_REAL, 0.002)
            file.flush()
            time.sleep(60)
        except Stop:
            pass


def insert(name: str, text: str) -> list:
    db = sqlite3.connect(f"{name}.db", isolation_level=None)
    try:
        db.execute("CREATE TABLE IF NOT EXISTS t (a)")
        db.execute("INSERT INTO t VALUES (?)", [text])
        return db.execute("SELECT * FROM t").fetchall()
    finally:
        db.close()


def send(link: socket.socket, data: bytes) -> None:
    buffer = bytearray(data)
    link.sendall(buffer)
    buffer[:] = bytes(len(buffer))


async def send_in_loop(link: socket.socket, data: bytes) -> None:
    link.setblocking(False)
    await asyncio.get_running_loop().sock_sendall(link, data)
    link.setblocking(True)


async def converse(data: bytes) -> int:
    reader, writer = await asyncio.open_connection(*listener.getsockname())
    writer.write(b"echo " + data)
    writer.write_eof()
    reply = await reader.read()
    writer.close()
    return len(reply)


def perform(index: int, step: dict) -> object:
    name, other, link = step["name"], step["other"], links[index % 2]
    data = (b"step %d\n" % index).rjust(step["size"], b".")
    actions = {
        "write": lambda: write(name, "wb", data),
        "append": lambda: write(name, "ab", data),
        "descriptor": lambda: write_unbuffered(name, data),
        "unbuffered": lambda: open(name, "ab", buffering=0).write(bytearray(data)),
        "signal": lambda: write_under_signal(name, data),
        "read": lambda: len(Path(name).read_bytes()),
        "rename": lambda: os.replace(name, other),
        "copy": lambda: shutil.copyfile(name, other),
        "remove": lambda: os.remove(name),
        "mkdir": lambda: os.mkdir(name),
        "rmtree": lambda: shutil.rmtree(name),
        "exists": lambda: Path(name).exists(),
        "sql": lambda: insert(name, str(index)),
        "send": lambda: send(link, data),
        "send in loop": lambda: asyncio.run(send_in_loop(link, data)),
        "converse": lambda: asyncio.run(converse(data)),
    }
    try:
        return actions[step["kind"]]()
    except OSError as error:
        return str(error)


def is_reported(thread: threading.Thread) -> bool:
    frame = sys._current_frames().get(thread.ident)
    return frame is not None and frame.f_code.co_name == "is_ready"


signal.signal(signal.SIGALRM, stop)
for index, step in enumerate(steps):
    if step["runner"] == "main" or step["kind"] == "signal":
        outcomes.append(perform(index, step))
    elif step["runner"] == "loop":
        outcomes.append(asyncio.run(asyncio.to_thread(perform, index, step)))
    else:
        thread = threading.Thread(target=lambda: outcomes.append(perform(index, step)))
        thread.start()
        while thread.is_alive() and not is_reported(thread):
            time.sleep(0.001)
        thread.join(0.07)
        # Every step names its paths in its first call.
        if is_reported(thread):
            os.chdir(f"{ROOT}/{step['folder']}")
        thread.join()
    os.chdir(f"{ROOT}/{step['folder']}")

print(json.dumps(outcomes), flush=True)
links[0].sendall(b"last words\n")
if ending == "_exit":
    os._exit(0)
if ending == "kill":
    os.kill(os.getpid(), signal.SIGKILL)
if ending == "fork" and os.fork() == 0:
    links[0].sendall(b"from the child\n")
