"""Replaces the methods of connected sockets, plain or under TLS."""

from __future__ import annotations

from errno import EAGAIN, EINPROGRESS

from . import links, sending
from .connecting import wait_for_connection
from .deferral import SHIELD, interruptible
from .receiving import pending_tls, read_tls, receiver
from .steps import step
from .wrapping import replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Around, Function, Options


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


def _with_step(send: Around) -> Around:
    """The step follows the whole call, so its hold does not count against the timeout of `sendall`."""

    def around(real: Function, args: Args, options: Options) -> Any:
        result = send(real, args, options)
        step("thread", "after send")
        return result

    return around


def _close(real: Function, args: Args, options: Options) -> None:
    try:
        links.close(args[0])
    finally:
        real(*args, **options)


def patch_socket(module: Any) -> None:
    methods = {
        "connect": _connect,
        "connect_ex": _connect,
        "_real_close": _close,
        "send": _with_step(sending.send),
        "sendall": _with_step(sending.send),
        "sendmsg": _with_step(sending.send_message),
        "shutdown": sending.shut_down,
        "recv": receiver(flags_at=2),
        "recvfrom": receiver(flags_at=2),
        "recvmsg": receiver(flags_at=3),
        "recv_into": receiver(flags_at=3, has_buffer=True),
        "recvfrom_into": receiver(flags_at=3, has_buffer=True),
    }
    for name, around in methods.items():
        replace(module.socket, name, around, is_shielded=True)
    for name in ("dup", "detach"):
        replace(module.socket, name, sending.after_outbox)
    replace(module.socket, "sendto", _with_step(sending.after_outbox))

    def write(real: Function, args: Args, options: Options) -> Any:
        """A buffer must learn that its bytes are sent before a handler raises. Any other `send` may block."""
        send = getattr(type(getattr(args[0], "_sock", None)), "send", None) if args else None
        is_ours = getattr(getattr(send, "__code__", None), "co_name", None) == SHIELD
        return real(*args, **options) if is_ours else interruptible(real, args, options)

    replace(module.SocketIO, "write", write, is_shielded=True)


def patch_ssl(ssl: Any) -> None:
    send_tls = _with_step(sending.send)

    def send(real: Function, args: Args, options: Options) -> Any:
        # Outside of a TLS session it calls the plain method.
        return (send_tls if args and links.is_tls(args[0]) else interruptible)(real, args, options)

    # The other methods call these.
    for name, around in (("send", send), ("write", send), ("read", read_tls), ("pending", pending_tls)):
        replace(ssl.SSLSocket, name, around, is_shielded=True)
    replace(ssl.SSLSocket, "unwrap", sending.after_outbox)
