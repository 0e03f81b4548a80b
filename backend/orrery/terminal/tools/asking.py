"""Questions that a command asks before it goes on."""

from orrery.terminal.command import Invocation


async def confirmed(invocation: Invocation, question: str, *, default: bool) -> bool:
    """Whether the answer is yes. ``default``: for an empty line. The end of the input means no."""
    invocation.stdout(f"{question}\n")
    answer = await invocation.stdin.line() if invocation.stdin is not None else None
    return answer is not None and (answer.strip().lower() in ("y", "yes") or (default and not answer.strip()))
