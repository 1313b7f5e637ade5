"""Answers each line with the line and the number of its arrival: over TCP, TLS and a Unix socket."""

import itertools
import socket
import ssl
import threading

context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("cert.pem", "key.pem")
arrivals = itertools.count(1)


def talk(sock: socket.socket, is_tls: bool) -> None:
    try:
        with context.wrap_socket(sock, server_side=True) if is_tls else sock as peer, peer.makefile("rb") as lines:
            for line in lines:
                peer.sendall(b"got %s %d\n" % (line.strip().replace(b" ", b"_"), next(arrivals)))
                if line.strip().endswith(b"last"):
                    return
    except OSError:
        pass


def serve(listener: socket.socket, is_tls: bool) -> None:
    while True:
        threading.Thread(target=talk, args=(listener.accept()[0], is_tls), daemon=True).start()


plain, secure = socket.create_server(("127.0.0.1", 0)), socket.create_server(("127.0.0.1", 0))
for each in (plain, secure, socket.create_server("server.sock", family=socket.AF_UNIX)):
    threading.Thread(target=serve, args=(each, each is secure), daemon=True).start()
print(plain.getsockname()[1], secure.getsockname()[1], flush=True)
input()
