"""Checks that held operations are only late: late.py CHECK...

The test holds every operation whose words have `HELD`, and every reply to `ASK`, until this program looks for a file
named `RELEASE`.
"""

import asyncio
import contextlib
import faulthandler
import hashlib
import os
import resource
import select
import selectors
import shutil
import signal
import socket
import sqlite3
import ssl
import subprocess
import sys
import threading
import time
from pathlib import Path

ROOT = os.getcwd()
SHORT = 0.05


def release() -> None:
    os.path.exists(f"{ROOT}/RELEASE")


def is_waiting_for_core(thread: threading.Thread, step: str | None = None) -> bool:
    """With the step of this name, or else with an operation that is no step."""
    frame = sys._current_frames().get(thread.ident)
    is_waiting = frame is not None and frame.f_code.co_name == "is_ready" and frame.f_back is not None
    return is_waiting and frame.f_back.f_locals.get("report", {}).get("name") == step


def while_held(action, meanwhile, step=None):
    """Runs `action` in a thread, and `meanwhile` once it is held. Returns its result or its error."""
    results = []

    def run() -> None:
        try:
            results.append(action())
        except Exception as error:
            results.append(error)

    thread = threading.Thread(target=run)
    thread.start()
    while not is_waiting_for_core(thread, step):
        assert thread.is_alive(), results
        time.sleep(0.001)
    meanwhile()
    while thread.is_alive():
        release()
        thread.join(SHORT)
    return results[0]


@contextlib.contextmanager
def raises(kind):
    try:
        yield
    except kind:
        return
    raise AssertionError(f"no {kind.__name__}")


def folders() -> None:
    def moved(action):
        os.chdir(f"{ROOT}/here")
        try:
            return while_held(action, lambda: os.chdir(f"{ROOT}/there"))
        finally:
            os.chdir(ROOT)

    for place in ("here", "there"):
        script = "mkdir -p $0/$P-tree; touch $0/$P-file $0/$P-$0 $0/$P-tree/$0"
        subprocess.run(["sh", "-c", script, place], env={**os.environ, "P": "HELD"}, check=True)
    with moved(lambda: open(Path("HELD-file"), "w")) as file:
        assert file.name == "HELD-file", file.name
    assert moved(lambda: os.rename("HELD-file", "renamed")) is None
    assert moved(lambda: os.remove(b"HELD-absent")).filename == b"HELD-absent"
    assert moved(lambda: Path("HELD-here").exists()) is True
    assert moved(lambda: os.listdir("HELD-tree")) == ["here"]
    assert moved(lambda: shutil.copyfile("HELD-here", Path("copy"))) == Path("copy")
    assert moved(lambda: shutil.rmtree("HELD-tree")) is None
    assert moved(lambda: os.symlink("target", "HELD-link")) is None
    assert moved(lambda: os.system("touch HELD-system")) == 0
    assert moved(lambda: subprocess.call(["touch", "HELD-run"])) == 0
    names = ["HELD-here", "HELD-link", "HELD-run", "HELD-system", "copy", "renamed"]
    assert sorted(os.listdir("here")) == names
    assert sorted(os.listdir("there")) == ["HELD-file", "HELD-there", "HELD-tree"]

    os.environ["PLACE"] = "here"
    command = "test $PLACE = here # HELD"
    assert while_held(lambda: subprocess.call(command, shell=True), lambda: os.environ.pop("PLACE")) == 0


def buffers_and_descriptors() -> None:
    descriptor = while_held(lambda: os.open("HELD-data", os.O_CREAT | os.O_RDWR), lambda: None)
    data = bytearray(b"first")

    def reuse() -> None:
        os.close(descriptor)
        others.append(os.open("other", os.O_CREAT | os.O_RDWR))

    def meanwhile() -> None:
        data[:] = b"other"
        closer.start()
        closer.join(SHORT)

    others, closer = [], threading.Thread(target=reuse)
    assert while_held(lambda: os.write(descriptor, data), meanwhile) == 5
    closer.join()
    assert os.path.getsize("other") == 0
    assert subprocess.check_output("cat *-data", shell=True) == b"first"

    db, values = sqlite3.connect("shop.db", check_same_thread=False), ["first"]
    db.execute("CREATE TABLE t (a, b)")
    while_held(lambda: db.execute("INSERT INTO t VALUES ('HELD', ?)", values), values.clear)
    assert db.execute("SELECT b FROM t").fetchall() == [("first",)]
    db.close()


class Stop(Exception):
    pass


def stop(number: int, _: object) -> None:
    signal.signal(number, signal.SIG_IGN)
    raise Stop


def signals() -> None:
    def interrupt(number: int) -> None:
        def send() -> None:
            while not is_waiting_for_core(threading.main_thread()):
                time.sleep(0.001)
            os.kill(os.getpid(), number)

        threading.Thread(target=send).start()

    for number, error in ((signal.SIGINT, KeyboardInterrupt), (signal.SIGALRM, Stop)):
        signal.signal(signal.SIGINT, signal.default_int_handler)
        signal.signal(signal.SIGALRM, stop)
        with raises(error), while_held(lambda: open("HELD-ledger", "a"), lambda: None) as file:
            file.write("once\n")
            interrupt(number)
            file.flush()
    assert signal.getsignal(signal.SIGALRM) == signal.SIG_IGN
    assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
    assert subprocess.check_output("cat *-ledger", shell=True) == b"once\nonce\n"


def signals_without_holds() -> None:
    def stop_again(*_: object) -> None:
        raise Stop

    signal.signal(signal.SIGALRM, stop_again)
    for attempt in range(20):
        with contextlib.suppress(Stop), open("ledger", "a") as file:
            signal.setitimer(signal.ITIMER_REAL, 0.003)
            for number in range(10**9):
                file.write(f"{attempt} {number}\n")
                file.flush()
    lines = Path("ledger").read_text().splitlines()
    assert len(lines) == len(set(lines))


def contexts() -> tuple[ssl.SSLContext, ssl.SSLContext]:
    server = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.load_cert_chain("cert.pem", "key.pem")
    server.num_tickets = 0
    return ssl.create_default_context(cafile="cert.pem"), server


def connection(is_tls: bool = False) -> tuple[socket.socket, socket.socket]:
    """Only the first end is watched."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        client = socket.create_connection(listener.getsockname())
        ends = [client, listener.accept()[0]]
    if is_tls:
        near, far = contexts()
        thread = threading.Thread(target=lambda: ends.append(far.wrap_socket(ends[1], server_side=True)))
        thread.start()
        client = near.wrap_socket(client, server_hostname="127.0.0.1")
        thread.join()
    return client, ends[-1]


def read_all(sock: socket.socket) -> bytes:
    with sock, sock.makefile("rb") as stream:
        return stream.read()


def held_requests() -> None:
    for is_tls in (False, True):
        client, server = connection(is_tls)
        data = bytearray(b"HELD request\n")
        client.sendall(data)
        data[:] = b"second\n"
        client.sendall(data)
        client.settimeout(SHORT)
        with raises(TimeoutError):
            client.recv(100)
        client.close()
        assert select.select([server], [], [], SHORT)[0] == []
        release()
        assert read_all(server) == b"HELD request\nsecond\n"


def held_replies() -> None:
    for is_tls in (False, True):
        for selector in (selectors.SelectSelector(), selectors.PollSelector(), selectors.DefaultSelector()):
            client, server = connection(is_tls)
            selector.register(client, selectors.EVENT_READ)
            client.sendall(b"ASK first\n")
            assert server.recv(100) == b"ASK first\n"
            server.sendall(b"late reply\n")
            client.settimeout(SHORT)
            with raises(TimeoutError), client.makefile("rb") as stream:
                stream.readline()
            client.setblocking(False)
            with raises(ssl.SSLWantReadError if is_tls else BlockingIOError):
                client.recv(100)
            assert selector.select(SHORT) == []
            while not selector.select(SHORT):
                release()
            assert client.recv(4) + client.recv(100) == b"late reply\n"
            for each in (client, server, selector):
                each.close()


def event_loop() -> None:
    async def check(is_tls: bool) -> None:
        near, far = contexts() if is_tls else (None, None)
        peers = asyncio.Queue()
        server = await asyncio.start_server(lambda *ends: peers.put_nowait(ends), "127.0.0.1", 0, ssl=far)
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname(), ssl=near)
        far_reader, far_writer = await peers.get()
        writer.write(b"ASK first\n")
        await far_reader.readline()
        far_writer.write(b"late reply\n")
        with raises(asyncio.TimeoutError):
            await asyncio.wait_for(reader.readline(), SHORT)
        line = asyncio.ensure_future(reader.readline())
        while not line.done():
            release()
            await asyncio.wait([line], timeout=SHORT)
        assert line.result() == b"late reply\n"
        writer.write(b"HELD request\n")
        await writer.drain()
        writer.transport.abort()
        with raises(asyncio.TimeoutError):
            await asyncio.wait_for(far_reader.readline(), SHORT)
        release()
        assert await far_reader.readline() == b"HELD request\n"
        far_writer.close()
        server.close()

    for is_tls in (False, True):
        asyncio.run(check(is_tls))


def end_during_hold(ending: str, port: int) -> None:
    """Runs in a child."""
    if ending == "daemon":
        thread = threading.Thread(target=Path("HELD-by-daemon").write_text, args=["saved"], daemon=True)
        thread.start()
        while not is_waiting_for_core(thread):
            time.sleep(0.001)
    socket.create_connection(("127.0.0.1", port)).sendall(f"HELD {ending}\n".encode())
    print("sent", flush=True)
    if ending == "kill":
        os.kill(os.getpid(), signal.SIGKILL)
    if ending == "_exit":
        os._exit(0)


def endings() -> None:
    for ending in ("return", "_exit", "kill", "daemon"):
        with socket.create_server(("127.0.0.1", 0)) as listener:
            command = [sys.executable, __file__, "child", ending, str(listener.getsockname()[1])]
            with subprocess.Popen(command, stdout=subprocess.PIPE) as child:
                child.stdout.readline()
                while child.poll() is None:
                    time.sleep(SHORT)
                    if ending != "kill":
                        release()
            assert read_all(listener.accept()[0]) == f"HELD {ending}\n".encode()
    assert subprocess.check_output("cat *-by-daemon", shell=True) == b"saved"


def many_threads() -> None:
    resource.setrlimit(resource.RLIMIT_NOFILE, (256, 256))
    barrier, done = threading.Barrier(300), []

    def work() -> None:
        barrier.wait()
        done.append(os.path.exists("absent"))
        barrier.wait()

    threads = [threading.Thread(target=work) for _ in range(299)]
    for thread in threads:
        thread.start()
    barrier.wait()
    while len(done) < len(threads):
        time.sleep(0.01)
    try:
        for file in [open(os.devnull) for _ in range(200)]:
            file.close()
    finally:
        barrier.wait()


def large_write() -> None:
    client, server = connection()
    data, digests = b"HELD " + bytes(48 << 20), []

    def read() -> None:
        digest = hashlib.md5()
        while not select.select([server], [], [], SHORT)[0]:
            release()
        while piece := server.recv(1 << 20):
            digest.update(piece)
        digests.append(digest.digest())

    thread = threading.Thread(target=read)
    thread.start()
    before = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    with client, server:
        client.sendall(data)
        client.shutdown(socket.SHUT_WR)
        thread.join()
    growth = (resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - before) << (0 if sys.platform == "darwin" else 10)
    assert digests == [hashlib.md5(data).digest()]
    assert growth < len(data), growth


if __name__ == "__main__" and sys.argv[1] == "child":
    end_during_hold(sys.argv[2], int(sys.argv[3]))
elif __name__ == "__main__":
    # A check that hangs ends the program.
    faulthandler.dump_traceback_later(50, exit=True)
    for name in sys.argv[1:]:
        globals()[name]()
