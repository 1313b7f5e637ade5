"""Reports the bytes of asyncio's transports. A hold stops one direction of one transport, and not the loop."""

from __future__ import annotations

import sys

from . import links
from .gate import CUT, GO, WAIT
from .loops import ask_in_loop
from .wrapping import argument, replace

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from .hints import Args, Function, Options, Report


class _Step:
    def __init__(self, action: Callable[[], object], answer: bytes) -> None:
        self.action, self.answer = action, answer


class _Channel:
    """One connection, with what waits in each direction."""

    def __init__(self, link: links.Link, transport: Any) -> None:
        self.link = link
        #: That of the socket, also under TLS.
        self.transport = transport
        self.outgoing: list[_Step] = []
        self.incoming: list[_Step] = []
        #: The program has closed it, though the transport may not know yet.
        self.is_closed = False
        self.has_ended = False

    def admit(self, queue: list[_Step], report: Report, later: Callable[[], object]) -> bool:
        """Whether the bytes pass at once. If they are held, `later` delivers them."""
        step = _Step(later, WAIT)

        def resume(answer: bytes) -> None:
            step.answer = answer
            self._drain(queue)

        step.answer = ask_in_loop(self.transport._loop, report, resume)
        if step.answer == GO and not queue:
            return True
        queue.append(step)
        if step.answer == CUT:
            self._drain(queue)
        return False

    def _drain(self, queue: list[_Step]) -> None:
        while queue and queue[0].answer != WAIT:
            step = queue.pop(0)
            try:
                if step.answer != CUT:
                    step.action()
                elif self.transport._sock is not None:
                    self.transport._force_close(links.reset(self.transport._sock))
            except Exception as error:
                if self.transport._loop is not None:
                    self.transport._fatal_error(error, "Fatal error: protocol.data_received() call failed.")


class _Protocol:
    """Stands between a transport and the program's protocol."""

    def __init__(self, protocol: Any, channel: _Channel, is_tls: bool) -> None:
        vars(self).update(_protocol=protocol, _channel=channel, _is_tls=is_tls, _buffer=None)

    def __getattribute__(self, name: str) -> Any:
        if name in _INTERCEPTED:
            return object.__getattribute__(self, name)
        return getattr(self._protocol, name)

    def __setattr__(self, name: str, value: object) -> None:
        setattr(self._protocol, name, value)

    def _admit(self, data: bytes, deliver: Callable[[], object]) -> bool:
        channel: _Channel = self._channel
        if channel.link.is_ignored:
            return True
        return channel.admit(
            channel.incoming, channel.link.report("receive", data), lambda: channel.is_closed or deliver()
        )

    def data_received(self, data: bytes) -> None:
        if self._admit(data, lambda: self._protocol.data_received(data)):
            self._protocol.data_received(data)

    def get_buffer(self, size: int) -> Any:
        buffer = vars(self)["_buffer"] = self._protocol.get_buffer(size)
        return buffer

    def buffer_updated(self, size: int) -> None:
        data = bytes(memoryview(self._buffer).cast("B")[:size])
        vars(self)["_buffer"] = None
        feed = sys.modules["asyncio"].protocols._feed_data_to_buffered_proto
        if self._admit(data, lambda: feed(self._protocol, data)):
            self._protocol.buffer_updated(size)

    def eof_received(self) -> Any:
        channel: _Channel = self._channel
        if not channel.incoming and (self._is_tls or not channel.outgoing):
            return self._protocol.eof_received()

        def end() -> None:
            if not self._protocol.eof_received() and not self._is_tls:
                channel.transport.close()

        if channel.incoming:
            channel.incoming.append(_Step(end, GO))
        else:
            end()
        # TLS has no half-open connections.
        return not self._is_tls

    def connection_lost(self, error: Exception | None) -> None:
        channel: _Channel = self._channel
        channel.outgoing.clear()
        if channel.incoming and not channel.is_closed:
            channel.incoming.append(_Step(lambda: self._protocol.connection_lost(error), GO))
        else:
            channel.incoming.clear()
            self._protocol.connection_lost(error)


_INTERCEPTED = frozenset(
    [
        *("__dict__", "_protocol", "_channel", "_is_tls", "_buffer", "_admit"),
        *("data_received", "get_buffer", "buffer_updated", "eof_received", "connection_lost"),
    ]
)


def _channel_of(transport: Any) -> _Channel | None:
    """None for a transport that carries TLS records, since the one above it reports."""
    tls = getattr(transport, "_ssl_protocol", None)
    protocol = getattr(transport, "_protocol", None) if tls is None else getattr(tls, "_app_protocol", None)
    return protocol._channel if type(protocol) is _Protocol else None


def _write(real: Function, args: Args, options: Options) -> Any:
    transport, channel = args[0], _channel_of(args[0])
    if channel is None or channel.link.is_ignored or channel.transport._conn_lost or channel.transport._eof:
        return real(*args, **options)
    if real.__name__ == "writelines":
        parts = list(argument(args, options, 1, "list_of_data"))
        args, options = (transport, parts), {}
    else:
        parts = [argument(args, options, 1, "data")]
    if not all(isinstance(part, (bytes, bytearray, memoryview)) for part in parts) or not any(parts):
        return real(*args, **options)
    if channel.has_ended:
        # The transport refuses it, once it has heard of the end.
        if not channel.outgoing:
            return real(*args, **options)
        if channel.is_closed:
            return None
        raise RuntimeError("Cannot call write() after write_eof()")
    data = b"".join(map(bytes, parts))
    held = [data] if real.__name__ == "writelines" else data
    if channel.admit(channel.outgoing, channel.link.report("send", data), lambda: real(transport, held)):
        return real(*args, **options)
    return None


def _end(real: Function, args: Args, options: Options) -> Any:
    """`close` and `write_eof` follow the held writes. `abort` does not."""
    channel = _channel_of(args[0])
    if channel is not None:
        channel.has_ended = True
        channel.is_closed |= real.__name__ != "write_eof"
        if real.__name__ == "abort":
            channel.outgoing.clear()
        if channel.outgoing:
            channel.outgoing.append(_Step(lambda: real(*args, **options), GO))
            return None
    return real(*args, **options)


def _is_closing(real: Function, args: Args, options: Options) -> Any:
    channel = _channel_of(args[0])
    return real(*args, **options) or (channel is not None and channel.is_closed)


def _get_protocol(real: Function, args: Args, options: Options) -> Any:
    return _unwrapped(real(*args, **options))


def _unwrapped(protocol: Any) -> Any:
    return protocol._protocol if type(protocol) is _Protocol else protocol


def patch(asyncio: Any) -> None:
    plain = asyncio.selector_events._SelectorSocketTransport
    secure, tls = asyncio.sslproto._SSLProtocolTransport, asyncio.sslproto.SSLProtocol

    def watched(protocol: Any, channel: _Channel | None, is_tls: bool) -> Any:
        protocol = _unwrapped(protocol)
        return protocol if channel is None or isinstance(protocol, tls) else _Protocol(protocol, channel, is_tls)

    def new_channel(transport: Any) -> _Channel | None:
        while issubclass(type(transport), secure):
            transport = getattr(transport._ssl_protocol, "_transport", None)
        link = links.find(transport._sock) if issubclass(type(transport), plain) else None
        if link is None:
            return None
        link.has_transport = True
        return _Channel(link, transport)

    def set_protocol(real: Function, args: Args, options: Options) -> None:
        transport, protocol = args[0], argument(args, options, 1, "protocol")
        channel = _channel_of(transport) or new_channel(transport)
        real(transport, watched(protocol, channel, isinstance(transport, secure)))

    def start_tls(real: Function, args: Args, options: Options) -> None:
        channel = new_channel(argument(args, options, 1, "transport"))
        if channel is not None:
            args[0]._set_app_protocol(watched(args[0]._app_protocol, channel, True))
        real(*args, **options)

    replace(tls, "connection_made", start_tls)
    for cls in (plain, secure):
        replace(cls, "set_protocol", set_protocol)
        replace(cls, "get_protocol", _get_protocol)
        replace(cls, "is_closing", _is_closing)
        replace(cls, "write", _write)
        # The inherited one calls `write`.
        if "writelines" in vars(cls):
            replace(cls, "writelines", _write)
        replace(cls, "close", _end)
        replace(cls, "abort", _end)
    replace(plain, "write_eof", _end)
