"""Makes each kind of step that moves no data. A comment names those of its line, and a line without one has none."""

import asyncio
import logging
import multiprocessing
import os
import queue
import socket
import ssl
import subprocess
import sys
import threading
import time
from datetime import datetime
from time import perf_counter_ns

ECHO = [sys.executable, "-c", "print(input())"]
PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}


def clocks() -> None:
    time.time()  # time.time
    time.monotonic()  # time.monotonic
    perf_counter_ns()  # time.perf_counter
    datetime.now()  # datetime.now
    time.sleep(0.002)  # time.sleep 2 ms
    timer = threading.Timer(80, print)
    timer.start()  # threading.Timer 80000 ms
    timer.cancel()
    logging.getLogger("quiet").critical("reads the clock, and takes locks")


def threads() -> None:
    thread = threading.Thread(target=int)
    thread.start()  # start thread, exit thread, after spawn
    thread.join()
    threading.Event().set()  # Event.set
    queue.Queue().put(1)  # Queue.put
    queue.LifoQueue().put_nowait(1)  # Queue.put
    multiprocessing.Event().set()  # Event.set
    multiprocessing.SimpleQueue().put(1)  # Queue.put


def release(lock) -> None:
    with lock:  # Lock.release
        pass
    lock.acquire()
    lock.release()  # Lock.release


def children() -> None:
    subprocess.run(ECHO, input=b"a\n", stdout=-1)  # start child, exit child, after spawn, write stdin, read stdout
    for size in (0, -1):
        with subprocess.Popen(ECHO, bufsize=size, **PIPES) as child:  # start child, exit child, after spawn
            _ = child.stdin.write(b"a\n"), child.stdin.flush()  # write stdin
            assert child.stdout.readline() == b"a\n"  # read stdout
        with subprocess.Popen(ECHO, bufsize=size, text=True, **PIPES) as text:  # start child, exit child, after spawn
            _ = text.stdin.write("a\n"), text.stdin.flush()  # write stdin
            assert text.stdout.readline() == "a\n"  # read stdout
    pid = os.fork()  # start child, exit child, after spawn
    os.waitpid(pid, 0) if pid else os._exit(0)


def process(method: str) -> None:
    child = multiprocessing.get_context(method).Process(target=int)
    child.start()  # start child, exit child, after spawn, after send
    child.join()


def serve(listener: socket.socket, context: ssl.SSLContext) -> None:
    with context.wrap_socket(listener.accept()[0], server_side=True) as sock:  # accept connection
        sock.sendall(b"hello")  # after send
        sock.recv(1)


def sockets() -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("cert.pem", "key.pem")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        server = threading.Thread(target=serve, args=(listener, context))
        server.start()  # start thread, exit thread, after spawn
        plain = socket.create_connection(listener.getsockname())
        with ssl.create_default_context(cafile="cert.pem").wrap_socket(plain, server_hostname="127.0.0.1") as sock:
            assert sock.recv(5) == b"hello"
        server.join()


async def in_loop() -> None:
    await asyncio.sleep(0.003)  # call_later 3 ms
    async with await asyncio.start_server(lambda _, out: out.close(), "127.0.0.1", 0) as server:  # accept connection
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        await reader.read()
        writer.close()


if __name__ == "__main__":
    clocks()
    children()
    for name in ("Lock", "RLock", "Condition", "Semaphore", "BoundedSemaphore"):
        release(getattr(threading, name)())
        release(getattr(multiprocessing, name)())
    for method in ("fork", "spawn", "forkserver"):
        process(method)
    threads()
    sockets()
    asyncio.run(in_loop())
