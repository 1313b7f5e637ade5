"""The sockets to the core, and how reports and answers travel on them."""

from __future__ import annotations

from _json import encode_basestring_ascii, scanstring
from _socket import AF_UNIX, socket
from _thread import allocate_lock
from select import POLLIN

from .deferral import is_interrupted
from .private import NO_SIGPIPE, PrivateSocket, is_ready, moved_high, start_thread

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Callable, Report

GO, WAIT, CUT, LAST, IGNORE, TRACE = b"g", b"w", b"c", b"l", b"i", b"t"
#: An answer that takes this many seconds is taken for a hold.
SLOW = 0.05


def _json(value: object) -> str:
    if isinstance(value, str):
        return encode_basestring_ascii(value)
    if isinstance(value, dict):
        return "{" + ",".join([f'"{key}":{_json(item)}' for key, item in value.items()]) + "}"
    if isinstance(value, list):
        return "[" + ",".join(map(_json, value)) + "]"
    return str(value).lower()


def lists_in(text: str) -> dict[str, list[str]]:
    """Reads an object of JSON whose members are lists of strings. The module `json` takes too long to import."""
    lists: dict[str, list[str]] = {}
    items: list[str] = []
    end = 0
    while (start := text.find('"', end)) >= 0:
        item, end = scanstring(text, start + 1)
        if text[end] == ":":
            items = lists[item] = []
        else:
            items.append(item)
    return lists


class Line(PrivateSocket):
    """A blocking socket to the core."""

    #: That of its `hello`.
    number = 0

    def __init__(self, path: str) -> None:
        super().__init__(moved_high(socket(AF_UNIX).detach()))
        self.settimeout(None)
        self.connect(path)

    def write(self, report: Report) -> None:
        self.sendall(f"{_json(report)}\n".encode(), NO_SIGPIPE)

    def exchange(self, report: Report, may_be_held: bool = False) -> bytes:
        """Empty if the line has ended. WAIT also if a signal ends a hold, and the line is of no use then."""
        try:
            self.write(report)
            while may_be_held and not is_ready(self.fileno(), POLLIN, SLOW):
                if is_interrupted() or not self.is_intact():
                    return WAIT
            return self.recv(1)
        except (OSError, ValueError):
            return b""

    def inquire(self, question: Report) -> bytes:
        """Empty if the line has ended."""
        answer = part = self.exchange(question)
        try:
            while part and not part.endswith(b"\n"):
                answer += (part := self.recv(1 << 16))
        except (OSError, ValueError):
            return b""
        return part and answer


class Ticket:
    """The answer to a report, which is WAIT for as long as the operation is held."""

    #: Of any ticket. Until then, no new connection has to wait.
    has_seen_cut = False

    def __init__(self, later: Callable[[bytes], object] | None = None) -> None:
        self.answer, self.later = WAIT, later
        self.was_held = False

    def settle(self, answer: bytes) -> None:
        self.answer = answer
        Ticket.has_seen_cut |= answer in (CUT, LAST)

    def is_answered(self) -> bool:
        return self.answer != WAIT


class Bell:
    """Takes the late answers of one line. Its thread runs only while an operation is held."""

    def __init__(self, open_line: Callable[[], Line]) -> None:
        self.tickets: dict[int, Ticket] = {}
        self._open_line = open_line
        self._line: Line | None = None
        self._lock = allocate_lock()
        self._is_listening = False

    def listen(self) -> None:
        with self._lock:
            if self._is_listening:
                return
            try:
                line = self._line = self._line or self._open_line()
                start_thread(lambda: self._hear(line))
                self._is_listening = True
            except (OSError, RuntimeError):
                # There is no descriptor or no thread to be had, so nothing can wait.
                self._release()

    def _hear(self, line: Line) -> None:
        unread = b""
        while True:
            with self._lock:
                if not self.tickets and not unread:
                    self._is_listening = False
                    return
            data = _read(line)
            if data == b"":
                with self._lock:
                    self._release()
                    self._line, self._is_listening = None, False
                return
            *answers, unread = (unread + (data or b"")).split(b"\n")
            for number, answer in map(bytes.split, answers):
                self._answer(int(number), answer)

    def _release(self) -> None:
        for number in list(self.tickets):
            self._answer(number, GO)

    def _answer(self, number: int, answer: bytes) -> None:
        ticket = self.tickets.pop(number, None)
        if ticket is not None:
            ticket.settle(answer)
            if ticket.later is not None:
                ticket.later(answer)


def _read(line: Line) -> bytes | None:
    """None if nothing has come yet, and empty if the line has ended."""
    try:
        is_readable = is_ready(line.fileno(), POLLIN, SLOW)
        return b"" if not line.is_intact() else line.recv(4096) if is_readable else None
    except (OSError, ValueError):
        return b""
