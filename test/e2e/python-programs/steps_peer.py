"""Runs steps.py as its peer, and prints its outcomes, the bytes that arrived and the files that it left."""

import hashlib
import json
import os
import socket
import subprocess
import sys
import threading
from pathlib import Path

listener = socket.create_server(("127.0.0.1", 0))
received, readers = {}, []


def read(number: int, sock: socket.socket) -> None:
    with sock, sock.makefile("rb") as stream:
        data = stream.read()
        received[number] = hashlib.md5(data).hexdigest()
        if data.startswith(b"echo "):
            sock.sendall(data)


def accept(count: int) -> None:
    for number in range(count):
        readers.append(threading.Thread(target=read, args=(number, listener.accept()[0])))
        readers[-1].start()


acceptor = threading.Thread(target=accept, args=[2 + sys.argv[1].count('"converse"')], daemon=True)
acceptor.start()
for folder in ("work/x", "work/y"):
    os.makedirs(folder)
command = [sys.executable, Path(__file__).with_name("steps.py").absolute(), *sys.argv[1:], str(listener.fileno())]
child = subprocess.run(command, cwd="work", pass_fds=[listener.fileno()], stdout=subprocess.PIPE, timeout=100)
outcomes = json.loads(child.stdout)
acceptor.join()
for reader in readers:
    reader.join()
files = {str(path): path.is_dir() or hashlib.md5(path.read_bytes()).hexdigest() for path in Path("work").rglob("*")}
print(json.dumps({"status": child.returncode, "outcomes": outcomes, "received": received, "files": files}))
