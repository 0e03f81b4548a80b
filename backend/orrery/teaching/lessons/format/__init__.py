"""The keys of a lesson's file. The descriptions are those that an editor shows from the JSON Schema."""

from orrery.teaching.lessons.format.basics import (
    Actions,
    LessonAction,
    Start,
    Text,
    Translations,
    as_localized,
    in_both,
)
from orrery.teaching.lessons.format.chapters import (
    ChapterOption,
    ChapterQuestion,
    ChapterStep,
    GlossaryTerm,
    UsualMistake,
)
from orrery.teaching.lessons.format.exercises import Exercise, ExerciseHint, ExerciseRule, Goal, WorkedStep
from orrery.teaching.lessons.format.lessons import (
    Alternative,
    Lesson,
    LessonPart,
    LessonStep,
    LessonTable,
    Option,
    PartOpening,
    Prediction,
    Shown,
    ShownOutput,
    TableColumn,
    TableRow,
)

__all__ = [
    "Actions", "Alternative", "ChapterOption", "ChapterQuestion", "ChapterStep", "Exercise", "ExerciseHint",
    "ExerciseRule", "GlossaryTerm", "Goal", "Lesson", "LessonAction", "LessonPart", "LessonStep", "LessonTable",
    "Option", "PartOpening", "Prediction", "Shown", "ShownOutput", "Start", "TableColumn", "TableRow", "Text",
    "Translations", "UsualMistake", "WorkedStep", "as_localized", "in_both",
]
