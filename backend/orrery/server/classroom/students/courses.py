"""A course for the page: its chapters, their questions for the review, and its glossary."""

from orrery.records.chapters import CourseChapter, CourseView, ReviewOption, ReviewQuestion, TermView
from orrery.teaching.lessons.format import ChapterQuestion, Exercise, Lesson, in_both
from orrery.teaching.lessons.inserting import for_all


def course_view(name: str, course: Lesson) -> CourseView:
    return CourseView(
        id=name, title=in_both(course.title), text=in_both(course.text),
        chapters=tuple(map(_chapter, course.exercises.values())),
        glossary=tuple(
            TermView(id=term.id, name=in_both(term.name), text=in_both(term.text), sketch=in_both(term.sketch))
            for term in course.glossary
        ),
    )


def _chapter(chapter: Exercise) -> CourseChapter:
    return CourseChapter(
        id=chapter.id, title=for_all(chapter.title), text=for_all(chapter.task), minutes=chapter.minutes,
        questions=tuple(_question(step.id, step.question) for step in chapter.steps if step.question is not None),
    )


def _question(step: str, question: ChapterQuestion) -> ReviewQuestion:
    options = tuple(ReviewOption(text=for_all(each.text), why=for_all(each.why)) for each in question.options)
    return ReviewQuestion(step=step, ask=for_all(question.ask), options=options)
