"""Reports the bytes of client sockets, plain or under TLS."""

from __future__ import annotations

from _socket import MSG_PEEK
from errno import EINPROGRESS

from . import links
from .gate import CUT, ask
from .loops import answer_to
from .wrapping import argument, named_like, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    from .hints import Args, Around, Function, Options


def _link_of(args: Args) -> links.Link | None:
    link = links.find(args[0]) if args else None
    return None if link is None or link.has_transport else link


def _bytes_of(data: Any) -> memoryview | None:
    try:
        return memoryview(data).cast("B")
    except (TypeError, ValueError):
        return None


def _connect(real: Function, args: Args, options: Options) -> Any:
    try:
        code = real(*args, **options)
    except BlockingIOError:
        links.add(args[0])
        raise
    if not code or code == EINPROGRESS:
        links.add(args[0])
        links.find(args[0])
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


def _before_sending(link: links.Link, sock: Any, data: Any) -> None:
    view = _bytes_of(data)
    if view is not None and len(view) > link.unsent:
        if ask(link.report("send", view[link.unsent :])) == CUT:
            raise links.reset(sock)
        link.unsent = len(view)


def _send(real: Function, args: Args, options: Options) -> Any:
    link = _link_of(args)
    if link is None:
        return real(*args, **options)
    if real.__name__ == "sendmsg" and len(args) > 1 and hasattr(args[1], "__iter__"):
        args = (args[0], list(args[1]), *args[2:])
        _before_sending(link, args[0], b"".join(_bytes_of(part) or b"" for part in args[1]))
    else:
        _before_sending(link, args[0], argument(args, options, 1, "data"))
    if real.__name__ == "sendall":
        link.unsent = 0
    size = real(*args, **options)
    link.unsent = max(0, link.unsent - (size or 0))
    return size


def _receiver(flags_at: int | None, buffer_at: int | None = None) -> Around:
    """Is given the positions of these arguments."""

    def around(real: Function, args: Args, options: Options) -> Any:
        result = real(*args, **options)
        link = _link_of(args)
        if link is None or (flags_at and argument(args, options, flags_at, "flags", 0) & MSG_PEEK):
            return result
        data = result[0] if isinstance(result, tuple) else result
        if buffer_at and isinstance(data, int):
            data = memoryview(argument(args, options, buffer_at, "buffer")).cast("B")[:data]
        if data and ask(link.report("receive", data)) == CUT:
            raise links.reset(args[0])
        return result

    return around


def patch_socket(module: Any) -> None:
    methods = {
        "connect": _connect,
        "connect_ex": _connect,
        "listen": _listen,
        "_real_close": _close,
        "send": _send,
        "sendall": _send,
        "sendmsg": _send,
        "recv": _receiver(flags_at=2),
        "recvfrom": _receiver(flags_at=2),
        "recvmsg": _receiver(flags_at=3),
        "recv_into": _receiver(flags_at=3, buffer_at=1),
        "recvfrom_into": _receiver(flags_at=3, buffer_at=1),
    }
    for name, around in methods.items():
        replace(module.socket, name, around)


def patch_ssl(ssl: Any) -> None:
    def send(real: Function, args: Args, options: Options) -> Any:
        # Outside of a TLS session it calls the plain method.
        return _send(real, args, options) if args and args[0]._sslobj else real(*args, **options)

    # The other methods call these.
    replace(ssl.SSLSocket, "send", send)
    replace(ssl.SSLSocket, "write", send)
    replace(ssl.SSLSocket, "read", _receiver(flags_at=None, buffer_at=2))


def patch_asyncio(asyncio: Any) -> None:
    loops = asyncio.selector_events.BaseSelectorEventLoop
    real = loops.sock_sendall

    async def send_all(self: Any, sock: Any, data: Any) -> Any:
        link = _link_of((sock,))
        if link is None or not _bytes_of(data):
            return await real(self, sock, data)
        if await answer_to(self, link.report("send", bytes(data))) == CUT:
            raise links.reset(sock)
        link.unsent = memoryview(data).nbytes
        try:
            return await real(self, sock, data)
        finally:
            link.unsent = 0

    loops.sock_sendall = named_like(real, send_all)
