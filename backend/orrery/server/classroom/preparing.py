"""Gives the files of prepared sections, and records the missing ones in the background.

A section that somebody waits for begins at once. The others follow in the order of their lesson, and leave one core
free. A step can be played as soon as it is recorded.
"""

import asyncio
import logging
from collections.abc import Callable, Sequence

from orrery.kernel import localized
from orrery.kernel.bounded import BoundedDict
from orrery.records.prepared import Preparation
from orrery.records.texts import words
from orrery.runner.lessons.section_recorder import SUMMARY, SectionSummary
from orrery.runner.process.cores import usable_cores
from orrery.runner.refusals import UNEXPECTED, Refusal
from orrery.server.branches.connection import RunCallFailed, RunLost
from orrery.server.branches.run_manager import RunManager
from orrery.server.classroom.recorders import Recorders
from orrery.server.classroom.section_cache import SectionCache, key_of
from orrery.teaching.lessons.format import Translations, as_localized
from orrery.teaching.lessons.outline import Section

log = logging.getLogger("orrery.server.classroom")

IN_BACKGROUND = max(1, min(4, usable_cores() - 1))  # sections at once
WAITED_FOR = 2  # further ones
MOST_KNOWN = 5_000  # sections that pages can ask for
MOST_IN_MEMORY = 24
LONGEST_STEP_S = 180.0
UNKNOWN = localized("this part of the lesson is no longer on the server: open the lesson again")
NO_STEP = localized("the section has no such step")
TOO_SLOW = localized("preparing the cluster took longer than {limit} seconds", limit=round(LONGEST_STEP_S))
INTERRUPTED = localized(
    "the preparation stopped unexpectedly and may have run out of memory; return to this step to try again",
)


class PreparedSection:
    """The files of one section so far. `has_failed`: it may work the next time."""

    def __init__(self) -> None:
        self.files: dict[str, bytes] = {}
        self.summary = SectionSummary()
        self.is_complete = self.has_failed = self.is_waited_for = False
        self.changed = asyncio.Event()

    def add(self, name: str, data: bytes) -> None:
        self.files[name] = data
        if name == SUMMARY:
            self.summary = SectionSummary.model_validate_json(data)
        self._notify()

    def end(self, failure: str = "") -> None:
        self.is_complete, self.has_failed = True, bool(failure)
        if failure:
            self.summary = self.summary.model_copy(update={"problem": words(failure)})
        self._notify()

    def _notify(self) -> None:
        self.changed.set()
        self.changed = asyncio.Event()


class Preparer:
    """The prepared sections of a server, by their keys."""

    def __init__(self, manager: RunManager, cache: SectionCache) -> None:
        self._manager, self._cache = manager, cache
        self.recorders = Recorders(manager)
        self._known = BoundedDict[str, tuple[Section, int]](MOST_KNOWN)  # with the seed
        self._sections: dict[str, PreparedSection] = {}  # the one that was used last comes last
        self._queue: list[str] = []
        self._working: dict[str, asyncio.Task[None]] = {}
        self._done: set[str] = set()  # also those that are not in the cache, because they could not be written
        self._has_warned = False

    def key_of(self, section: Section) -> str:
        """The key by which pages can ask for the section from now on."""
        seed = self._manager.seed
        key = key_of(section, seed)
        self._known.renew(key, (section, seed))
        return key

    def prepare(self, keys: Sequence[str]) -> Preparation:
        """Queues sections, in this order. Where all runs share one thread, nothing is prepared unasked."""
        missing = [key for key in keys if key not in self._done and not self._cache.has(key)]
        if not self._manager.processes.prepares_ahead:
            return Preparation(done=len(keys), all=len(keys))
        self._queue = list(dict.fromkeys((*missing, *self._queue)))[:MOST_KNOWN]
        self._start_next()
        return Preparation(done=len(keys) - len(missing), all=len(keys))

    async def file(self, key: str, name: str) -> bytes:
        """A section's file, as soon as it is recorded. Raises Refusal."""
        return (await self._until(key, lambda section: name in section.files)).files[name]

    async def summary(self, key: str, step: int) -> SectionSummary:
        """A section's summary, as soon as it has this step. Raises Refusal."""
        return (await self._until(key, lambda section: step < len(section.summary.steps))).summary

    def close(self) -> None:
        self._queue.clear()
        self.recorders.close()
        for task in self._working.values():
            task.cancel()

    async def _until(self, key: str, is_there: Callable[[PreparedSection], bool]) -> PreparedSection:
        if key not in self._known:
            raise Refusal(404, UNKNOWN, "key")
        section = self._sections.pop(key, None)
        if section is None or (section.has_failed and not is_there(section)):
            section = PreparedSection()
        self._sections[key] = section
        if not section.is_complete and not section.is_waited_for:
            section.is_waited_for = True
            self._queue.insert(0, key)
            self._start_next()
        while not is_there(section):
            if section.is_complete:
                problem = section.summary.problem
                raise Refusal(422, as_localized(Translations(en=problem.en, ko=problem.ko)) if problem else NO_STEP)
            await section.changed.wait()
        return section

    def _start_next(self) -> None:
        for key in list(self._queue):
            section = self._sections.get(key)
            is_waited_for = section is not None and section.is_waited_for
            if key in self._working or (key in self._done if section is None else section.is_complete):
                self._queue.remove(key)
            elif (is_waited_for and self._cache.has(key)) or (
                len(self._working) < IN_BACKGROUND + WAITED_FOR * is_waited_for
            ):
                self._queue.remove(key)
                self._working[key] = asyncio.ensure_future(self._fill(key))

    async def _fill(self, key: str) -> None:
        section = self._sections.setdefault(key, PreparedSection())
        try:
            if (files := await asyncio.to_thread(self._cache.read, key)) is None:
                await self._record(key, section)
                await asyncio.to_thread(self._save, key, section.files)
            for name, data in (files or {}).items():
                section.add(name, data)
            section.end()
        except (TimeoutError, RunLost, RunCallFailed, KeyError) as error:
            section.end(TOO_SLOW if isinstance(error, TimeoutError) else INTERRUPTED)
        except Exception as error:  # requests that wait for the section need an answer
            log.error("A section of a lesson could not be prepared.", exc_info=error)
            section.end(UNEXPECTED)
        finally:
            self._done.add(key)
            del self._working[key]
            for old in [each for each, found in self._sections.items() if found.is_complete][:-MOST_IN_MEMORY]:
                del self._sections[old]
            self._start_next()

    async def _record(self, key: str, section: PreparedSection) -> None:
        wanted, seed = self._known[key]
        process = await self.recorders.start(seed, wanted.config())
        try:
            process.watchdog.limit_memory(self._manager.run_bytes)
            call = process.connection.call("record", {
                "section": wanted.model_dump_json(), "seed": seed, "in_background": not section.is_waited_for,
            })
            async with asyncio.timeout(LONGEST_STEP_S) as limit:
                async for name, data in call.items():
                    section.add(name, data)
                    limit.reschedule(asyncio.get_running_loop().time() + LONGEST_STEP_S)
        finally:
            process.end()

    def _save(self, key: str, files: dict[str, bytes]) -> None:
        try:
            self._cache.write(key, files)
        except OSError as error:
            if not self._has_warned:
                log.warning(
                    "Prepared lessons cannot be cached in %s (%s), so they are prepared again each time. Set "
                    "XDG_CACHE_HOME to use a different folder.",
                    self._cache.folder, error.strerror,
                )
            self._has_warned = True
