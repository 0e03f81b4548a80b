"""Runs work in a forked process with limits, and puts a mutant into that process's memory. No file is changed."""

import gc
import json
import os
import resource
import signal
import sys
import tempfile
import traceback
from collections.abc import Callable, Iterator
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType, FunctionType
from typing import Any

from random_mutants import RandomMutant

MORE_MEMORY_BYTES = 1 << 30
WALL_LIMIT_S = 3600  # only against a process that waits for ever; all other limits are CPU time
_LIMIT_S: list[float] = []  # in a fork: its last limit of CPU time

Report = Callable[[Any], None]


def in_a_fork(work: Callable[[Report], None]) -> tuple[list[Any], bool]:
    """What the work reported, and whether it exceeded `limit_cpu`. Raises RuntimeError if it ended in another way."""
    sys.stdout.flush()
    with tempfile.TemporaryFile("w+") as reports, tempfile.TemporaryFile("w+") as output:
        pid = os.fork()
        if pid == 0:
            code = 1
            try:
                for stream in (1, 2):
                    os.dup2(output.fileno(), stream)
                _limit_memory()
                signal.alarm(WALL_LIMIT_S)
                work(lambda value: print(json.dumps(value), file=reports, flush=True))
                code = 0
            except BaseException:
                os.write(2, traceback.format_exc().encode())
            finally:
                os._exit(code)
        code = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
        if code not in (0, -signal.SIGPROF):
            output.seek(0)
            raise RuntimeError(f"a forked process ended with status {code}:\n{output.read()[-4000:]}")
        reports.seek(0)
        return [json.loads(line) for line in reports], code != 0


def limit_cpu(seconds: float) -> None:
    """End this process after so much more CPU time. Each fork that a test makes gets as much."""
    if not _LIMIT_S:
        os.register_at_fork(after_in_child=lambda: signal.setitimer(signal.ITIMER_PROF, _LIMIT_S[0]))
    _LIMIT_S[:] = [seconds]
    signal.setitimer(signal.ITIMER_PROF, seconds)


def _limit_memory() -> None:
    sizes = Path("/proc/self/statm")
    if sizes.exists():  # other systems than Linux do not enforce the limit
        limit = int(sizes.read_text().split()[0]) * resource.getpagesize() + MORE_MEMORY_BYTES
        hard = resource.getrlimit(resource.RLIMIT_AS)[1]
        resource.setrlimit(resource.RLIMIT_AS, (limit if hard == resource.RLIM_INFINITY else min(limit, hard), hard))


def loaded_functions() -> dict[tuple[str, int], FunctionType]:
    """The named functions and methods of all imported modules, by file and first line.

    Python makes a function of the annotations too, which begins on the same line.
    """
    gc.unfreeze()
    functions = (each for each in gc.get_objects() if type(each) is FunctionType)
    return {
        (each.__code__.co_filename, each.__code__.co_firstlineno): each
        for each in functions
        if "<" not in each.__code__.co_qualname and each.__code__.co_name != "__annotate__"
    }


def replace_code(function: FunctionType, mutant: RandomMutant) -> None:
    """The fast way, for a mutant inside a function: everything stays imported."""
    old = function.__code__
    (function.__code__,) = (
        code
        for code in _code_objects(compile(mutant.source, old.co_filename, "exec", dont_inherit=True))
        if (code.co_qualname, code.co_firstlineno) == (old.co_qualname, old.co_firstlineno)
    )


def _code_objects(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _code_objects(constant)


def replace_module(mutant: RandomMutant, folders: tuple[Path, ...]) -> None:
    """For a mutant in code that runs on import: forget the modules from these folders, and import it next time."""
    prefixes = tuple(f"{folder}{os.sep}" for folder in folders)
    for name, module in list(sys.modules.items()):
        if name != "__main__" and (vars(module).get("__file__") or "").startswith(prefixes):
            del sys.modules[name]
    get_code = SourceFileLoader.get_code

    def mutated(loader: SourceFileLoader, name: str) -> CodeType | None:
        if Path(loader.path) == mutant.path:
            return compile(mutant.source, loader.path, "exec", dont_inherit=True)
        return get_code(loader, name)

    SourceFileLoader.get_code = mutated
