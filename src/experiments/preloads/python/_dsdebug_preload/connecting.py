"""Keeps a socket in the state of connecting for as long as a cut lets new connections wait."""

from __future__ import annotations

from _socket import SO_SNDTIMEO, socket

from . import links
from .deferral import wait_until
from .gate import Ticket, offer

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .links import Link


def is_connecting(link: Link) -> bool:
    """Of a link that the kernel has connected."""
    sock = link.socket()
    if link.is_new and sock is not None:
        link.is_new = False
        try:
            link.opening = offer({"type": "connecting", "address": links.address_of(socket.getpeername(sock))})
        except OSError:
            pass  # The connection has failed.
    return link.is_opening()


def wait_for_connection(sock: socket) -> bool:
    """False if the socket's timeout comes first. A socket that does not block never waits."""
    link = links.find(sock) if Ticket.has_seen_cut and socket.gettimeout(sock) != 0 else None
    return link is None or wait_until(lambda: not is_connecting(link), links.deadline_of(sock, 0, SO_SNDTIMEO))
