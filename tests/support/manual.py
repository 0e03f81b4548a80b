"""The pages of the manual, their code blocks, and the commands inside their sentences and tables."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
REFERENCE = [ROOT / "README.md", *sorted((ROOT / "docs").glob("*.md"))]
PAGES = [
    *REFERENCE, ROOT / "ARCHITECTURE.md", ROOT / "frontend" / "README.md",
    *sorted((ROOT / "docs" / "decisions").glob("*.md")),
]
BLOCK = re.compile(r"^```(\w+)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
_ANY_BLOCK = re.compile(r"^```.*?^```$", re.MULTILINE | re.DOTALL)
_QUOTED = re.compile(r"(`+)(.+?)\1(?!`)", re.DOTALL)
_COMMAND = re.compile(r"[a-z][\w-]* ")
# Commands in sentences that the page's terminal does not have, and how to run them; {} is the command.
BY_REAL_CLIENTS = {
    "kubectl run -i": "echo date | {} box --image=busybox --restart=Never -- sh",
    "kubectl debug node/worker-1 -it --image=busybox": "printf 'chroot /host\ncrictl ps\n' | {} | grep CONTAINER",
    "chroot /host": "true  # the command above types it",
}


def quoted_commands() -> list[str]:
    """Everything quoted in a sentence or a table that looks like a program's name with arguments, once."""
    sentences = [_ANY_BLOCK.sub("", page.read_text()) for page in PAGES]
    quoted = [" ".join(text.split()) for page in sentences for _, text in _QUOTED.findall(page)]
    return [text for text in dict.fromkeys(quoted) if _COMMAND.match(text)]
