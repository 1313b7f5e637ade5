"""Lets one operation wait while its event loop goes on."""

from __future__ import annotations

from .gate import WAIT, offer

TYPE_CHECKING = False
if TYPE_CHECKING:
    from .hints import Any, Callable, Report


def ask_in_loop(loop: Any, report: Report, later: Callable[[bytes], object]) -> bytes:
    """If the answer is WAIT, the loop calls `later` with the real one."""

    def pass_on(answer: bytes) -> None:
        try:
            loop.call_soon_threadsafe(later, answer)
        except RuntimeError:
            pass  # The loop is closed.

    ticket = offer(report, pass_on)
    return WAIT if ticket.was_held else ticket.answer


async def answer_to(loop: Any, report: Report) -> bytes:
    """It does not yield to the loop unless the operation is held."""
    future = loop.create_future()
    answer = ask_in_loop(loop, report, lambda answer: future.done() or future.set_result(answer))
    return await future if answer == WAIT else answer
