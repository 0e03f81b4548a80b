"""Prepares lessons and scenes for a command, in parallel, into the cache that a server reads."""

from collections.abc import Iterable, Iterator

import click

from orrery.cli.players import play_all
from orrery.cli.progress import Progress
from orrery.runner.lessons.section_recorder import SUMMARY, SectionSummary, record_section
from orrery.server.classroom.section_cache import SectionCache, key_of
from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.outline import Outline, Section


def prepare(lessons: Iterable[Lesson], seed: int) -> Iterator[tuple[str, dict[str, bytes]]]:
    """The key and the files of each section. Raises ClickException if one cannot be played or kept."""
    return prepare_sections((section for lesson in lessons for section in Outline(lesson).all_sections), seed)


def prepare_sections(wanted: Iterable[Section], seed: int) -> Iterator[tuple[str, dict[str, bytes]]]:
    sections = {key_of(section, seed): section for section in wanted}
    cache = SectionCache()
    missing = [key for key in sections if not cache.has(key)]
    recorded = play_all(_record, [(sections[key], seed) for key in missing])
    with Progress() as progress:
        for done, (key, section) in enumerate(sections.items()):
            if progress.is_due():
                progress.say(f"Prepared {done} of {len(sections)} sections ...")
            files = None if key in missing else cache.read(key)
            if files is None:
                files = next(recorded) if key in missing else _record((section, seed))
                _keep(cache, key, files)
            if problem := SectionSummary.model_validate_json(files[SUMMARY]).problem:
                raise click.ClickException(
                    f"'{section.title.en}' cannot be played: {problem.en.rstrip('.')}. Run 'orrery lesson check' for "
                    "details."
                )
            yield key, files


def _record(task: tuple[Section, int]) -> dict[str, bytes]:
    return dict(filter(None, record_section(*task)))


def _keep(cache: SectionCache, key: str, files: dict[str, bytes]) -> None:
    try:
        cache.write(key, files)
    except OSError as error:
        raise click.ClickException(
            f"prepared lessons cannot be saved in {cache.folder}: {error.strerror}. Set XDG_CACHE_HOME to another "
            "folder."
        ) from None
