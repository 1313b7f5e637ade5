"""Talks to server.py in every form, and prints what came of it as JSON."""

import asyncio
import json
import socket
import ssl
import subprocess
import sys

server = subprocess.Popen([sys.executable, "server.py"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
ports = dict(zip(("tcp", "tls"), map(int, server.stdout.readline().split())))
context = ssl.create_default_context(cafile="cert.pem")
results = {}


def connect(form: str) -> socket.socket:
    if form == "unix":
        sock = socket.socket(socket.AF_UNIX)
        sock.connect("server.sock")
        return sock
    sock = socket.create_connection(("127.0.0.1", ports[form]))
    return context.wrap_socket(sock, server_hostname="127.0.0.1") if form == "tls" else sock


def ask(form: str, words: str) -> str:
    with connect(form) as sock, sock.makefile("rb") as lines:
        try:
            sock.sendall(f"{form} {words}\n".encode())
            return lines.readline().decode().split()[1]
        except OSError as error:
            return type(error).__name__


async def open_stream(form: str):
    if form == "unix":
        return await asyncio.open_unix_connection("server.sock")
    return await asyncio.open_connection("127.0.0.1", ports[form], ssl=context if form == "tls" else None)


async def ask_in_loop(form: str, *lines: str):
    """The number of each line's arrival at the server."""
    reader, writer = await open_stream(form)
    try:
        for line in lines:
            writer.write(f"async {form} {line}\n".encode())
        replies = [(await reader.readline()).split() for _ in lines]
        return {reply[1].decode().rsplit("_", 1)[1]: int(reply[2]) for reply in replies}
    except OSError as error:
        return type(error).__name__
    finally:
        writer.close()


class Buffered(asyncio.BufferedProtocol):
    def __init__(self) -> None:
        self.buffer, self.calls, self.lost = bytearray(100), [], asyncio.get_running_loop().create_future()

    def get_buffer(self, size: int) -> bytearray:
        return self.buffer

    def buffer_updated(self, size: int) -> None:
        self.calls.append(self.buffer[:size].decode().split()[1])

    def eof_received(self) -> None:
        self.calls.append("eof")

    def connection_lost(self, error) -> None:
        self.lost.set_result([*self.calls, "lost"])


async def main() -> None:
    loop = asyncio.get_running_loop()
    for form in ("tcp", "tls", "unix"):
        results[f"async {form} cut"] = [await ask_in_loop(form, words) for words in ("dropped", "unanswered")]
        reader, writer = await open_stream(form)
        writer.write(f"async {form} first\n".encode())
        writer.writelines([f"async {form} ".encode(), b"second\n"])
        other = await ask_in_loop(form, "other")
        replies = [(await reader.readline()).split() for _ in range(2)]
        writer.close()
        order = {reply[1].decode().rsplit("_", 1)[1]: int(reply[2]) for reply in replies} | other
        results[f"async {form} order"] = sorted(order, key=order.get)

    transport, protocol = await loop.create_connection(Buffered, "127.0.0.1", ports["tcp"])
    transport.write(b"buffered last\n")
    results["buffered"] = [transport.get_protocol() is protocol, *await protocol.lost]

    with connect("tcp") as sock:
        sock.setblocking(False)
        sending = asyncio.ensure_future(loop.sock_sendall(sock, b"low level\n"))
        await asyncio.sleep(0)
        other = await ask_in_loop("tcp", "beside")
        await sending
        results["overtook sock_sendall"] = other["beside"] < int((await loop.sock_recv(sock, 100)).split()[2])


async def write_and_leave(sock: socket.socket) -> None:
    _, writer = await asyncio.open_connection(sock=sock)
    writer.write(b"parting words\n")
    writer.close()


for each in ("tcp", "tls", "unix"):
    results[each] = [ask(each, words) for words in ("hello", "dropped", "unanswered")]
asyncio.run(main())
with socket.create_server(("127.0.0.1", 0)) as listener:
    asyncio.run(write_and_leave(socket.create_connection(listener.getsockname())))
    with listener.accept()[0] as accepted:
        results["parting"] = accepted.recv(100).decode()
server.communicate(b"\n")
print(json.dumps(results))
