"""Reports the clear text of asyncio's TLS transports. A plain transport is seen at its socket."""

from __future__ import annotations

import sys

from . import links
from .gate import CUT, GO, LAST, WAIT, offer
from .links import PIECE
from .loops import ask_in_loop
from .wrapping import argument, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Args, Callable, Function, Options


class _Step:
    def __init__(self, action: Callable[[], object], answer: bytes) -> None:
        self.action, self.answer = action, answer


class _Channel:
    """One connection, with what has come and waits."""

    def __init__(self, link: links.Link, transport: Any) -> None:
        self.link = link
        #: That of the socket.
        self.transport = transport
        self.incoming: list[_Step] = []
        self.is_closed = False
        link.backlog = self.incoming

    def admit(self, data: bytes, deliver: Callable[[], object]) -> bool:
        """Whether the bytes pass at once. If they are held, `deliver` is called later."""
        if self.link.is_ignored:
            return True
        step = _Step(lambda: self.is_closed or deliver(), WAIT)

        def resume(answer: bytes) -> None:
            step.answer = answer
            self._drain()

        step.answer = ask_in_loop(self.transport._loop, self.link.report("receive", data), resume)
        if step.answer == GO and not self.incoming:
            return True
        self.incoming.append(step)
        if step.answer in (CUT, LAST):
            self._drain()
        return False

    def cut(self) -> None:
        if self.transport._sock is not None:
            self.transport._force_close(links.reset(self.transport._sock))

    def _drain(self) -> None:
        while self.incoming and self.incoming[0].answer != WAIT:
            step = self.incoming.pop(0)
            try:
                if step.answer == CUT:
                    self.cut()
                else:
                    step.action()
                if step.answer == LAST and self.transport._sock is not None:
                    links.drop(self.transport._sock)
            except Exception as error:
                if self.transport._loop is not None:
                    self.transport._fatal_error(error, "Fatal error: protocol.data_received() call failed.")


class _Protocol:
    """Stands between a transport and the program's protocol."""

    def __init__(self, protocol: Any, channel: _Channel) -> None:
        vars(self).update(_protocol=protocol, _channel=channel, _buffer=None)

    def __getattribute__(self, name: str) -> Any:
        if name in _INTERCEPTED:
            return object.__getattribute__(self, name)
        return getattr(self._protocol, name)

    def __setattr__(self, name: str, value: object) -> None:
        setattr(self._protocol, name, value)

    def data_received(self, data: bytes) -> None:
        if self._channel.admit(data, lambda: self._protocol.data_received(data)):
            self._protocol.data_received(data)

    def get_buffer(self, size: int) -> Any:
        buffer = vars(self)["_buffer"] = self._protocol.get_buffer(size)
        return buffer

    def buffer_updated(self, size: int) -> None:
        data = bytes(memoryview(self._buffer).cast("B")[:size])
        vars(self)["_buffer"] = None
        feed = sys.modules["asyncio"].protocols._feed_data_to_buffered_proto
        if self._channel.admit(data, lambda: feed(self._protocol, data)):
            self._protocol.buffer_updated(size)

    def eof_received(self) -> Any:
        if self._channel.admit(b"", self._protocol.eof_received):
            return self._protocol.eof_received()
        # TLS has no half-open connections.
        return False

    def connection_lost(self, error: Exception | None) -> None:
        channel: _Channel = self._channel
        if channel.incoming and not channel.is_closed:
            channel.incoming.append(_Step(lambda: self._protocol.connection_lost(error), GO))
        else:
            channel.incoming.clear()
            self._protocol.connection_lost(error)


_INTERCEPTED = frozenset(
    [
        *("__dict__", "_protocol", "_channel", "_buffer"),
        *("data_received", "get_buffer", "buffer_updated", "eof_received", "connection_lost"),
    ]
)


def _channel_of(transport: Any) -> _Channel | None:
    protocol = getattr(getattr(transport, "_ssl_protocol", None), "_app_protocol", None)
    return protocol._channel if type(protocol) is _Protocol else None


def _write(real: Function, args: Args, options: Options) -> Any:
    """A hold stops the records at the socket, so the transport goes on as it does on a slow network."""
    transport, channel = args[0], _channel_of(args[0])
    if channel is None or channel.link.is_ignored or channel.is_closed or channel.transport._conn_lost:
        return real(*args, **options)
    if real.__name__ == "writelines":
        parts = list(argument(args, options, 1, "list_of_data"))
        args, options = (transport, parts), {}
    else:
        parts = [argument(args, options, 1, "data")]
    if all(isinstance(part, (bytes, bytearray, memoryview)) for part in parts):
        data = parts[0] if len(parts) == 1 and type(parts[0]) is bytes else b"".join(map(bytes, parts))
        for start in range(0, len(data), PIECE):
            ticket = offer(channel.link.report("send", data[start : start + PIECE]))
            if not channel.link.hold_back(channel.transport._sock, ticket):
                channel.cut()
                return None
    return real(*args, **options)


def _close(real: Function, args: Args, options: Options) -> Any:
    channel = _channel_of(args[0])
    if channel is not None:
        channel.is_closed = True
        # TLS tells the server before the socket is closed.
        if channel.transport._sock is not None:
            channel.link.end(channel.transport._sock)
    return real(*args, **options)


def _unwrapped(protocol: Any) -> Any:
    return protocol._protocol if type(protocol) is _Protocol else protocol


def patch(asyncio: Any) -> None:
    plain = asyncio.selector_events._SelectorSocketTransport
    secure, tls = asyncio.sslproto._SSLProtocolTransport, asyncio.sslproto.SSLProtocol

    def watched(protocol: Any, channel: _Channel | None) -> Any:
        """Under TLS within TLS, as through a proxy, the inner transport reports."""
        protocol = _unwrapped(protocol)
        return protocol if channel is None or isinstance(protocol, tls) else _Protocol(protocol, channel)

    def new_channel(transport: Any) -> _Channel | None:
        while issubclass(type(transport), secure):
            transport = getattr(transport._ssl_protocol, "_transport", None)
        link = links.find(transport._sock) if issubclass(type(transport), plain) else None
        if link is None:
            return None
        link.has_tls_transport = True
        return _Channel(link, transport)

    def set_protocol(real: Function, args: Args, options: Options) -> None:
        transport, protocol = args[0], argument(args, options, 1, "protocol")
        real(transport, watched(protocol, _channel_of(transport) or new_channel(transport)))

    def start_tls(real: Function, args: Args, options: Options) -> None:
        channel = new_channel(argument(args, options, 1, "transport"))
        if channel is not None:
            args[0]._set_app_protocol(watched(args[0]._app_protocol, channel))
        real(*args, **options)

    replace(tls, "connection_made", start_tls)
    replace(secure, "set_protocol", set_protocol)
    replace(secure, "get_protocol", lambda real, args, options: _unwrapped(real(*args, **options)))
    replace(secure, "write", _write)
    # The inherited one calls `write`.
    if "writelines" in vars(secure):
        replace(secure, "writelines", _write)
    replace(secure, "close", _close)
    replace(secure, "abort", _close)
