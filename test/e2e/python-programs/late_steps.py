"""Checks what goes on while a step is held.

The test holds the step that a comment names after `held:`, until this program looks for a file named `RELEASE`.
"""

import asyncio
import faulthandler
import multiprocessing
import select
import signal
import socket
import ssl
import subprocess
import threading
import time

from late import SHORT, is_waiting_for_core, release, while_held


def finish(is_done) -> None:
    while not is_done():
        release()
        time.sleep(SHORT)


async def finish_in_loop(awaitable):
    task = asyncio.ensure_future(awaitable)
    assert not (await asyncio.wait([task], timeout=4 * SHORT))[0]
    while not (await asyncio.wait([task], timeout=SHORT))[0]:
        release()
    return task.result()


def stalls() -> None:
    lock, times = threading.Lock(), []

    def leave() -> str:
        with lock:  # held: Lock.release
            pass
        return "left"

    def read() -> float:
        return time.monotonic()  # held: time.monotonic

    assert while_held(leave, lock.acquire, "Lock.release") == "left"
    assert while_held(read, lambda: times.append(time.monotonic()), "time.monotonic") < times[0]


def starts() -> None:
    ran = threading.Event()
    thread = threading.Thread(target=ran.set)
    thread.start()  # held: start thread
    assert not ran.wait(4 * SHORT) and thread.is_alive()
    finish(ran.is_set)
    for method in ("fork", "spawn", "forkserver"):
        context = multiprocessing.get_context(method)
        ran = context.Event()
        child = context.Process(target=ran.set)
        child.start()  # held: start child
        assert not ran.wait(4 * SHORT)
        finish(ran.is_set)
        child.join()


def signal_after_send() -> None:
    class Interrupted(Exception):
        pass

    def interrupt(*_) -> None:
        raise Interrupted

    def send_signal() -> None:
        far.recv(1, socket.MSG_PEEK)
        while not is_waiting_for_core(threading.main_thread(), "after send"):
            time.sleep(0.001)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)

    near, far = socket.socketpair()
    signal.signal(signal.SIGUSR1, interrupt)
    threading.Thread(target=send_signal).start()
    with near, near.makefile("wb") as stream:
        stream.write(b"once")
        try:
            stream.flush()  # held: after send
            raise AssertionError("the signal is lost")
        except Interrupted:
            pass
    with far, far.makefile("rb") as stream:
        assert stream.read() == b"once"


def closes() -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        for is_whole in (True, False):
            with socket.create_connection(listener.getsockname()) as client, listener.accept()[0] as server:
                client.sendall(b"PING\r\n")
                client.close() if is_whole else client.shutdown(socket.SHUT_WR)  # held: close connection
                assert server.recv(100) == b"PING\r\n"
                assert not select.select([server], [], [], 4 * SHORT)[0]
                finish(lambda: select.select([server], [], [], 0)[0])
                assert server.recv(100) == b""


async def in_loop() -> None:
    child = await asyncio.create_subprocess_exec("echo", "hi", stdout=subprocess.PIPE)  # held: read stdout
    assert await finish_in_loop(child.stdout.readline()) == b"hi\n"
    await finish_in_loop(child.stdout.read())
    await child.wait()

    accepted = asyncio.Queue()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain("cert.pem", "key.pem")
    welcome = lambda *ends: accepted.put_nowait(ends)
    server = await asyncio.start_server(welcome, "127.0.0.1", 0, ssl=context)  # held: accept connection
    trust = ssl.create_default_context(cafile="cert.pem")
    _, writer = await finish_in_loop(asyncio.open_connection(*server.sockets[0].getsockname(), ssl=trust))
    reader, far_writer = await accepted.get()
    writer.close()  # held: close connection
    assert await finish_in_loop(reader.read()) == b""
    far_writer.close()
    server.close()


if __name__ == "__main__":
    faulthandler.dump_traceback_later(30, exit=True)
    stalls()
    starts()
    signal_after_send()
    closes()
    asyncio.run(in_loop())
    print("done", flush=True)
