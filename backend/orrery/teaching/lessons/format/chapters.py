"""The keys of a chapter's steps, and of a glossary."""

from typing import Annotated, Self

from pydantic import Field, model_validator

from orrery.kernel import localized
from orrery.records.exercises import PodDetail, TaskPicture
from orrery.teaching.lessons.format.basics import Actions, Expression, Id, Keys, Sentences, Text, in_both

MOST_CHAPTER_STEPS = 40
LONGEST_SKETCH = 200

Lines = Annotated[tuple[Sentences, ...], Field(max_length=10)]
_OF_A_TASK = ("begins", "question", "type", "found", "hints", "solution", "accepts", "mistakes", "then")


class ChapterOption(Keys):
    text: Text
    right: Expression = Field(description="The condition under which this option is right, when the task is done.")
    why: Text | None = Field(None, description="Shown if the student chose this option and it is wrong.")


class ChapterQuestion(Keys):
    """A prediction. The student answers before the task is shown, and the run gives the answer."""

    ask: Text
    options: tuple[ChapterOption, ...] = Field(min_length=2, max_length=4)


class UsualMistake(Keys):
    when: Expression = Field(description="The message is shown while this condition is true.")
    say: Text
    example: Lines = Field(min_length=1, description="Commands that make this mistake, for the check.")


class ChapterStep(Keys):
    """A text to read. With `task` and `until` it waits for the student."""

    id: Id
    say: Text
    show: TaskPicture | None = Field(None, description="The picture, from this step on.")
    details: tuple[PodDetail, ...] | None = Field(None, description="What the picture adds from this step on.")
    do: Actions = Field((), description="Actions that start in the background when the student reaches the step.")
    begins: Expression | None = Field(None, description="The question and the task appear once this is true.")
    question: ChapterQuestion | None = None
    task: Text | None = None
    type: Lines = Field((), description="Commands shown with the task. They may contain placeholders such as NAME.")
    until: Expression | None = Field(None, description="The task is done when this is true.")
    found: Text | None = Field(None, description="Describes the current state, with ${{ … }} for values.")
    hints: tuple[Text, ...] = Field((), max_length=5)
    solution: Lines = Field((), description="The last hint. Without it, `type` is the solution.")
    accepts: tuple[Lines, ...] = Field((), max_length=10, description="Alternative solutions, for the check.")
    mistakes: tuple[UsualMistake, ...] = Field((), max_length=10)
    skip: int = Field(30, ge=10, le=600, description="How many seconds the Skip button fast-forwards.")
    then: Text | None = Field(None, description="Shown when the task is done.")

    @model_validator(mode="after")
    def _has_task_or_none(self) -> Self:
        if (self.task is None) != (self.until is None):
            raise ValueError(localized("'task' and 'until' must be used together"))
        if self.task is None and (keys := [key for key in _OF_A_TASK if getattr(self, key)]):
            raise ValueError(localized("'{key}' needs a 'task'", key=keys[0]))
        if any(action.wait is not None or action.expect is not None for action in self.do):
            raise ValueError(localized("in a chapter, the actions in 'do' cannot wait: put the condition in 'begins'"))
        if sum(action.run is not None for action in self.do) > 1:
            raise ValueError(localized("a chapter step can have only one 'run': separate its commands with semicolons"))
        return self

    @property
    def commands(self) -> tuple[str, ...]:
        """Those that do the task. There are none if the student only has to watch."""
        return self.solution or self.type


class GlossaryTerm(Keys):
    """A term. A chapter's text links to it as [[ID]], or as [[ID|other words]]."""

    id: Id
    name: Text
    text: Text
    sketch: Text | None = Field(None, description="Boxes and arrows: Service > node(*Pod, *Pod). * marks the term.")

    @model_validator(mode="after")
    def _has_small_sketch(self) -> Self:
        both = in_both(self.sketch)
        if any(len(each) > LONGEST_SKETCH or each.count("(") != each.count(")") for each in (both.en, both.ko)):
            raise ValueError(localized(
                "a sketch can have at most {most} characters, and its parentheses must be balanced",
                most=LONGEST_SKETCH,
            ))
        return self
