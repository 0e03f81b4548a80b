"""Creates plugins from a source. Each scheduler gets its own classes, so that schedulers share no state."""

from __future__ import annotations

import builtins
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from hashlib import sha256
from types import ModuleType
from typing import Any

from orrery.scheduler.custom.return_values import check_return_values
from orrery.scheduler.custom.step_limit import MAX_STEPS, StepLimit, rewritten
from orrery.scheduler.framework import Plugin, QueueSortPlugin, points_of
from orrery.scheduler.plugins import PLUGINS

IMPORTS = (
    "__future__", "abc", "bisect", "collections", "dataclasses", "enum", "fractions", "functools", "heapq", "json",
    "math", "operator", "orrery.kernel", "orrery.machinery", "orrery.scheduler", "re", "statistics", "string",
    "textwrap", "typing",
)
_NOT_HERE = ("open", "exec", "eval", "compile", "input", "breakpoint", "id", "hash", "globals", "memoryview", "help")
MAX_SOURCE = 256 * 1024


class PluginError(ValueError):
    """The reason why a file has no usable plugins, in one sentence."""


@dataclass(frozen=True, slots=True)
class PluginFile:
    """A user's file: its name and the digest of its content."""

    name: str
    sha256: str


_KEPT: dict[str, str] = {}
"""The sources that this process was given, by digest."""


def keep(name: str, source: str) -> PluginFile:
    """Makes a file's plugins available. Raises PluginError if it has none, or cannot be used."""
    if len(source) > MAX_SOURCE:
        raise PluginError(f"{name} is larger than {MAX_SOURCE // 1024} KiB; that is the limit for a plugin file")
    file = PluginFile(name, sha256(source.encode()).hexdigest())
    _load(file, source)
    _KEPT[file.sha256] = source
    return file


def missing(files: Iterable[PluginFile]) -> tuple[PluginFile, ...]:
    """The files that this process was not given."""
    return tuple(file for file in files if file.sha256 not in _KEPT)


def sources_of(files: Iterable[PluginFile]) -> list[tuple[str, str]]:
    """The names and texts of files that this process was given, for `keep` in another process."""
    return [(file.name, _KEPT[file.sha256]) for file in files if file.sha256 in _KEPT]


def plugins_of(files: Sequence[PluginFile]) -> dict[str, type[Plugin]]:
    """New plugins of all these files, by name. Raises PluginError."""
    found: dict[str, type[Plugin]] = {}
    for file in files:
        source = _KEPT.get(file.sha256)
        if source is None:
            raise PluginError(
                f"the scheduler plugins of {file.name} (sha256 {file.sha256[:12]}…) are missing; start orrery with "
                f"--scheduler-plugin and that file"
            )
        for name, plugin in _load(file, source).items():
            if name in found:
                raise PluginError(f"{file.name}: another file already has a plugin {name}; rename one of them")
            found[name] = plugin
    return found


def _load(file: PluginFile, source: str) -> Mapping[str, type[Plugin]]:
    bound = StepLimit()
    module = ModuleType(f"orrery_plugin_{file.sha256[:16]}")
    module.__dict__.update(bound.names)
    module.__dict__["__builtins__"] = _builtins(bound)
    sys.modules[module.__name__] = module  # dataclasses look their own module up
    try:
        code = compile(rewritten(source, file.name), file.name, "exec", dont_inherit=True)
        bound.counted(lambda: exec(code, module.__dict__))()
    except SyntaxError as error:
        raise PluginError(f"{file.name}, line {error.lineno}: {error.msg}") from None
    except Exception as error:
        raise PluginError(f"{file.name}{_line(error, file.name)}: {type(error).__name__}: {error}") from None
    return _found(file, module)


def _found(file: PluginFile, module: ModuleType) -> dict[str, type[Plugin]]:
    found: dict[str, type[Plugin]] = {}
    own = [
        thing for thing in module.__dict__.values() if isinstance(thing, type) and thing.__module__ == module.__name__
    ]
    check_return_values(own)
    for thing in own:
        if not issubclass(thing, Plugin):
            continue
        thing.name = thing.name or thing.__name__
        if not points_of(thing):
            continue  # a base class in the file
        if "QueueSort" in points_of(thing) and not issubclass(thing, QueueSortPlugin):
            raise PluginError(f"{file.name}: {thing.name} has no rank method; make it a QueueSortPlugin")
        if any(thing.name == plugin.name for plugin in PLUGINS):
            raise PluginError(f"{file.name}: Kubernetes already has a plugin {thing.name}; rename yours")
        if thing.name in found:
            raise PluginError(f"{file.name}: two plugins are called {thing.name}; rename one of them")
        found[thing.name] = thing
    if not found:
        raise PluginError(
            f"{file.name}: it has no plugin; write a subclass of FilterPlugin or ScorePlugin "
            "(orrery.scheduler.framework)"
        )
    return found


def _builtins(bound: StepLimit) -> dict[str, Any]:
    allowed = {name: value for name, value in vars(builtins).items() if name not in _NOT_HERE}

    def iterate(*of: Any) -> Iterator[Any]:
        found: Iterator[Any] = iter(*of)
        return bound.each(found) if len(of) > 1 else found  # iter(function, value) may never end

    return allowed | {"__import__": _import, "range": _range, "iter": iterate}


def _import(name: str, *args: Any) -> ModuleType:
    if not any(name == allowed or name.startswith(f"{allowed}.") for allowed in IMPORTS):
        raise ImportError(
            f"a plugin may not import {name}, because runs must be repeatable; the allowed modules are "
            f"{', '.join(IMPORTS)}"
        )
    original: Callable[..., ModuleType] = builtins.__import__
    return original(name, *args)


def _range(*bounds: int) -> range:
    numbers = range(*bounds)
    if len(numbers) > MAX_STEPS:
        raise ValueError(f"a range of {len(numbers):,} is longer than the step limit of a plugin ({MAX_STEPS:,})")
    return numbers


def _line(error: BaseException, filename: str) -> str:
    """The line of the file in which the error occurred, if any."""
    place = ""
    trace = error.__traceback__
    while trace is not None:
        if trace.tb_frame.f_code.co_filename == filename:
            place = f", line {trace.tb_lineno}"
        trace = trace.tb_next
    return place
