"""Replaces the methods of client sockets, plain or under TLS."""

from __future__ import annotations

from errno import EAGAIN, EINPROGRESS

from . import links, sending
from .connecting import wait_for_connection
from .deferral import interruptible
from .gate import ask
from .receiving import pending_tls, read_tls, receiver
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Function, Options


def _connect(real: Function, args: Args, options: Options) -> Any:
    try:
        code = interruptible(real, args, options)
    except BlockingIOError:
        links.add(args[0])
        raise
    if not code or code == EINPROGRESS:
        links.add(args[0])
        links.find(args[0])
    if not code and not wait_for_connection(args[0]):
        if real.__name__ == "connect_ex":
            return EAGAIN
        raise TimeoutError("timed out")
    return code


def _listen(real: Function, args: Args, options: Options) -> None:
    real(*args, **options)
    if links.is_stream(args[0]):
        ask({"type": "listen", "address": links.address_of(args[0].getsockname())})


def _close(real: Function, args: Args, options: Options) -> None:
    try:
        links.remove(args[0])
    finally:
        real(*args, **options)


def patch_socket(module: Any) -> None:
    methods = {
        "connect": _connect,
        "connect_ex": _connect,
        "listen": _listen,
        "_real_close": _close,
        "send": sending.send,
        "sendall": sending.send,
        "sendmsg": sending.send_message,
        "shutdown": sending.shut_down,
        "recv": receiver(flags_at=2),
        "recvfrom": receiver(flags_at=2),
        "recvmsg": receiver(flags_at=3),
        "recv_into": receiver(flags_at=3, has_buffer=True),
        "recvfrom_into": receiver(flags_at=3, has_buffer=True),
    }
    for name, around in methods.items():
        replace(module.socket, name, around, is_shielded=True)
    for name in ("sendto", "dup", "detach"):
        replace(module.socket, name, sending.after_outbox)


def patch_ssl(ssl: Any) -> None:
    def send(real: Function, args: Args, options: Options) -> Any:
        # Outside of a TLS session it calls the plain method.
        return (sending.send if args and links.is_tls(args[0]) else interruptible)(real, args, options)

    # The other methods call these.
    for name, around in (("send", send), ("write", send), ("read", read_tls), ("pending", pending_tls)):
        replace(ssl.SSLSocket, name, around, is_shielded=True)
    replace(ssl.SSLSocket, "unwrap", sending.after_outbox)
