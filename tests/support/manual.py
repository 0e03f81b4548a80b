"""The pages of the manual, their code blocks, and the commands inside their sentences and tables."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
READERS = ("start", "teaching", "learning", "workloads", "contributing")
GUIDES = [page for folder in READERS for page in sorted((DOCS / folder).glob("*.md"))]
MANUAL = [ROOT / "README.md", *sorted(DOCS.glob("*.md")), *GUIDES, *sorted((DOCS / "reference").glob("*.md"))]
OF_THE_PROJECT = (
    "README.ko.md", "CHANGELOG.md", "SECURITY.md", "CONTRIBUTING.md", "ARCHITECTURE.md", "frontend/README.md",
)
PAGES = [*MANUAL, *(ROOT / name for name in OF_THE_PROJECT), *sorted(DOCS.glob("decisions/*.md"))]
PRINTS = re.compile(r"^(.*?) +# prints: (.+)$", re.MULTILINE)  # a command, and a part of its output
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


def blocks_of(page: Path, language: str) -> list[str]:
    return [text for name, text in BLOCK.findall(page.read_text()) if name == language]


def prose(page: Path) -> str:
    """The page without its code blocks."""
    return _ANY_BLOCK.sub("", page.read_text())


def quoted_commands() -> list[str]:
    """Everything quoted in a sentence or a table that looks like a program's name with arguments, once."""
    quoted = [" ".join(text.split()) for page in PAGES for _, text in _QUOTED.findall(prose(page))]
    return [text for text in dict.fromkeys(quoted) if _COMMAND.match(text)]
