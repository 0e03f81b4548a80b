"""What the author of an exercise may write, and which typing errors are found without a run."""

from exercise_lab import exercise

from orrery.machinery.cel import program
from orrery.teaching.lessons.expressions.mistakes import mistakes_of_exercise


def test_each_may_be_a_plain_list():
    goal = exercise("\"['worker-1', 'worker-2']\"", "[worker-1, worker-2]").goals[1]
    assert program(goal.each).evaluate({}) == ["worker-1", "worker-2"]


def test_a_text_inserts_only_saved_values():
    assert not mistakes_of_exercise(exercise(), None)
    wrong = exercise("of ${{ saved.app }}", "of ${{ saved.ap }}", "Count the Pods.", "'Count ${{ saved.pods }}.'")
    assert [place for place, _ in mistakes_of_exercise(wrong, None)] == ["task", "hints[0].text"]
