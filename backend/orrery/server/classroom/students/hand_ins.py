"""Makes a hand-in of a student's attempts, and continues the attempts of one."""

import asyncio
import time

from orrery.kernel import localized
from orrery.kernel.localized import error_message
from orrery.runner.storage.damage import joined
from orrery.server.classroom.students.exercise_service import ExerciseService, help_of, in_real_time
from orrery.server.classroom.students.kept import AttemptKey, attempts_to_hand_in
from orrery.teaching.exercises.hand_in import HandIn
from orrery.teaching.exercises.signatures import signed
from orrery.teaching.lessons.format import in_both

RESUME_S = 900.0  # for one hand-in of a member of a class


async def make(service: ExerciseService, student: str, name: str, exam: str, student_id: str = "") -> HandIn:
    """Collects a student's practice, or the tasks of an exam after the sitting. Raises OSError and ValueError.

    Only exams are signed. Their attempts always run on this server, while practice may come from a file or a browser.
    """
    async with service.turn(student):
        if any(each.left_s for each in service.clocks.sittings(student).values()):  # earlier work may have answers
            raise ValueError(localized("you cannot hand in during the exam: end the exam first"))
        catalogue = await service.catalogue()
        chapters = () if exam else catalogue.chapters
        own = [each for each in service.attempts.of(student) if each.key.exam == exam]
        own = [each for each in own if each.key.exercise not in chapters]
        if not own:
            raise ValueError(localized("there is nothing to hand in: start an exercise first"))
        service.check_saved(own)
        ended = [each for each in own if exam or service.branches.is_stopped(each)]
        attempts = await asyncio.to_thread(attempts_to_hand_in, own, ended)
        if not exam:
            return HandIn(orrery="hand-in/1", name=name, student_id=student_id, attempts=attempts)
        sitting = service.clocks.sitting(student, exam)
        title = in_both(catalogue.as_taken(exam, (each.key.exercise for each in own)).title)
        made = HandIn(
            orrery="hand-in/1", name=name, student_id=student_id, exam=title.en or exam, sitting=sitting.number,
            runs_on_s=sitting.runs_on_s, attempts=attempts,
        )
        key = service.signing_key()
        return made if key is None else await asyncio.to_thread(signed, made, key)


async def resume(service: ExerciseService, student: str, hand_in: HandIn) -> None:
    """Replaces the student's attempts by those of a hand-in. One that fails does not stop the others."""
    catalogue, problems, end_s = await service.catalogue_for(student), [], time.monotonic() + RESUME_S
    for handed in hand_in.attempts:
        key = AttemptKey(student, handed.exercise)
        try:
            if student and time.monotonic() > end_s:
                raise ValueError(localized(
                    "replaying '{name}' would take too long here: open the hand-in in your own copy of Orrery",
                    name=handed.exercise,
                ))
            async with service.turn(student):
                exercise = catalogue.exercise(handed.exercise)
                service.attempts.check_room(key)
                run = await service.prepared.resumed(exercise, handed, help_of(service.attempts.get(key)))
                run.close()
                await service.store(key, exercise, in_real_time(run.copy()).write, run.progress, is_resumed=True)
        except ValueError as error:
            problems.append(error_message(error))
    if problems:
        raise ValueError(joined(localized(
            "{count} of the attempts in this hand-in could not be resumed", count=len(problems),
        ), *problems[:3]))
