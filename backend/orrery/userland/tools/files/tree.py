"""tree."""

from __future__ import annotations

from orrery.userland.tools.text.streams import TextJob, text_tool


@text_tool("-L= -d -a")
async def tree(job: TextJob) -> None:
    files, top, counts = job.files, "".join(job.operands(0, 1)) or ".", [0, 0]

    def branches(path: str, before: str, left: int) -> None:
        names = (name for name in files.entries(path) if name[0] != "." or "a" in job.given)
        every = [(name, f"{path.rstrip('/')}/{name}") for name in names]
        shown = [(name, where) for name, where in every if files.is_folder(where) or "d" not in job.given]
        for at, (name, where) in enumerate(shown, start=1):
            target = files.target(where)
            counts[not files.is_folder(where)] += 1
            job.print(f"{before}{'└── ' if at == len(shown) else '├── '}{name}{f' -> {target}' if target else ''}\n")
            if files.is_tree(where) and left > 1:
                branches(where, before + ("    " if at == len(shown) else "│   "), left - 1)

    job.status = 0 if files.is_folder(job.shell.path(top)) else 2
    job.print(f"{top}{' [error opening dir]' * bool(job.status)}\n")
    branches(job.shell.path(top), "", job.count("L", 999, 1))
    names = ("directory" if counts[0] == 1 else "directories"), ("file" if counts[1] == 1 else "files")
    job.print(f"\n{counts[0]} {names[0]}" + f", {counts[1]} {names[1]}" * ("d" not in job.given) + "\n")
