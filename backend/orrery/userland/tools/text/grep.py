"""grep, egrep and fgrep."""

from __future__ import annotations

from collections import deque
from fnmatch import fnmatchcase

from orrery.machinery.expressions.automaton import Pattern
from orrery.userland.options import UsageError
from orrery.userland.regular import compile_pattern
from orrery.userland.system.memory import check_size
from orrery.userland.tools.text.streams import TextJob, TextSource, bare, text_tool

_MATCH, _PLAIN = "\x1b[01;31m", "\x1b[0m"
_LISTS = ("files-with-matches", "files-without-match")


@text_tool(
    "-e|--regexp= -f|--file= -E|--extended-regexp -F|--fixed-strings -G|--basic-regexp -P|--perl-regexp"
    " -i|--ignore-case -v|--invert-match -w|--word-regexp -x|--line-regexp -c|--count -o|--only-matching"
    " -q|--silent|--quiet -s|--no-messages -n|--line-number -H|--with-filename -h|--no-filename -m|--max-count="
    " -l|--files-with-matches -L|--files-without-match -A|--after-context= -B|--before-context= -C|--context="
    " -r|--recursive -R --include= --exclude= --exclude-dir= -a|--text -I --colour|--color[=] --no-group-separator",
    harmless="--line-buffered", number="context", status=2,
)
async def grep(job: TextJob) -> None:
    given, paths, wanted = job.given, job.given.rest, [*job.given.all("regexp")]
    for source in job.sources(given.all("file")) if "file" in given else ():
        wanted += await source.lines()
    if "regexp" not in given and "file" not in given:
        wanted, paths = paths[:1], paths[1:]
        if not wanted:
            raise UsageError("usage: grep [OPTION]... PATTERNS [FILE]...")
    if "perl-regexp" in given and (job.is_busybox or len(wanted) > 1):
        raise UsageError("invalid option -- 'P'" if job.is_busybox else "the -P option only supports a single pattern")
    pattern = compile_pattern(
        "\n".join(wanted), extended="extended-regexp" in given or given.command == "egrep",
        fixed="fixed-strings" in given or given.command == "fgrep", ignore_case="ignore-case" in given,
        whole_word="word-regexp" in given, whole_line="line-regexp" in given,
        dialect="perl" if "perl-regexp" in given else "grep",
    ) if wanted else Pattern(r"\Ax\A")
    is_deep = "recursive" in given or "R" in given
    has_folder = is_deep and any(job.files.is_folder(job.shell.path(path)) for path in paths or ".")
    named = ("with-filename" in given or len(paths) > 1 or has_folder) and "no-filename" not in given
    search, found = _Search(job, pattern, named=named), False
    for path in paths or (["." * job.is_busybox] if is_deep else ["-"]):
        for source in filter(None, map(job.open, await _files(job, path, is_deep))):
            found |= await search.through(source)
            if found and "quiet" in given:
                job.status = 0
                return
    job.status = job.status or int(not found)


async def _files(job: TextJob, path: str, is_deep: bool) -> list[str]:
    def is_among(option: str) -> bool:
        return any(fnmatchcase(path.rpartition("/")[2], each) for each in job.given.all(option))

    await job.shell.visit_files()
    found = []
    if not is_deep or not job.files.is_folder(job.shell.path(path)):
        if not is_among("exclude") and (is_among("include") or "include" not in job.given or path == "-"):
            found.append(path)
    elif not is_among("exclude-dir"):
        for name in job.files.entries(job.shell.path(path)):
            inner = f"{path.rstrip('/')}/{name}" if path else name
            where = job.shell.path(inner)
            follows = "R" in job.given and not job.files.is_folder(where)
            if where not in ("/dev", "/proc") and (follows or job.files.target(where) is None):
                found += await _files(job, inner, is_deep)
    return found


class _Search:
    def __init__(self, job: TextJob, pattern: Pattern, *, named: bool) -> None:
        self._job, self._pattern, self._named, given = job, pattern, named, job.given
        around = job.count("context", 0)
        self._before, self._after = job.count("before-context", around), job.count("after-context", around)
        self._separates = any("context" in name for name in given.values) and "no-group-separator" not in given
        colour = given.last("color") or "auto"
        self._colours = colour == "always" or (colour == "auto" and job.io.columns > 0 and not job.is_busybox)
        self._last: tuple[TextSource, int] | None = None  # the line that was printed

    async def through(self, source: TextSource) -> bool:
        """Prints what is asked for of one file; returns whether a line was selected."""
        job, given = self._job, self._job.given
        name = "(standard input)" if source.name == "-" else source.name
        needs_one = any(each in given for each in ("quiet", *_LISTS))
        most = min(job.count("max-count", 1 << 50), 1 if needs_one else 1 << 50)
        is_silent = needs_one or "count" in given
        earlier, inverts, is_binary = deque[str](maxlen=self._before), "invert-match" in given, False
        found = number = trailing = 0
        while (found < most or trailing) and (line := await source.line()):
            number, line = number + 1, bare(line)
            is_binary = is_binary or ("\0" in line and "text" not in given and not job.is_busybox)
            if is_binary and "I" in given:
                break
            if found < most and self._pattern.matches(line) != inverts:
                found += 1
                if is_binary and not is_silent:
                    job.warn(f"{given.command}: {name}: binary file matches\n")
                    break
                if not is_silent:
                    for at, text in enumerate((*earlier, line), number - len(earlier)):
                        self._print(source, name, at, text, ":" if at == number else "-")
                    earlier.clear()
                    trailing = self._after
            elif trailing:
                trailing -= 1
                self._print(source, name, number, line, "-")
            elif self._before:
                earlier.append(line)
                check_size(len(earlier) * len(line))
        if needs_one and "quiet" not in given and _LISTS[not found] in given:
            job.print(f"{name}\n")
        elif is_silent and not needs_one:
            job.print(f"{name}:" * self._named + f"{found}\n")
        return bool(found) != (job.is_busybox and _LISTS[1] in given)

    def _print(self, source: TextSource, name: str, number: int, line: str, mark: str) -> None:
        job, pattern = self._job, self._pattern
        if self._separates and self._last not in (None, (source, number - 1)):
            job.print("--\n")
        self._last = source, number
        head = f"{name}{mark}" * self._named + f"{number}{mark}" * ("line-number" in job.given)
        only, (on, off), at = "only-matching" in job.given, (_MATCH, _PLAIN) if self._colours else ("", ""), 0
        job.print("" if only else head)
        for found in pattern.finditer(line) if (only or on) and mark == ":" else ():
            begin, end = max(found.span(pattern.groupindex.get("K", 0))[0], found.span()[0]), found.span()[1]
            if begin < end:
                job.print(f"{head if only else line[at:begin]}{on}{line[begin:end]}{off}" + "\n" * only)
                at = end
        job.print("" if only else f"{line[at:]}\n")
