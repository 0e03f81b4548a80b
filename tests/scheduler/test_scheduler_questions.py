"""Public questions about pending Pods, each rebuilt as a small cluster in ``questions/``.

The comments of a file credit the question, and give its cause and remedy (model-labelled, from the thread). A question
is answered if the Pod gets no node, the answer matches every pattern for the cause, and one of the fixes that the page
shows at first matches the pattern for the remedy. A file with a line "Open" says why no fix does.
"""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from orrery.scheduler import explain_all
from orrery.scheduler.explainer.parsing import parse_objects

QUESTIONS = sorted((Path(__file__).parent / "questions").glob("*.yaml"))
FIRST_FIXES = 3


@pytest.mark.parametrize("path", QUESTIONS, ids=lambda path: path.stem)
def test_the_answer_names_cause_and_remedy(path: Path) -> None:
    text = path.read_text()

    def noted(name: str) -> list[str]:
        found = re.findall(rf"^# {name}: (.+)$", text, re.MULTILINE)
        assert found, f"{path.name} has no line '# {name}:'"
        return found

    (answer,) = [each.document() for each in explain_all(parse_objects(text)) if each.pod in noted("Pod")]
    assert answer["selected"] is None
    fixes = [fix["sentence"] for fix in answer["fixes"][:FIRST_FIXES]]
    told = "\n".join([answer["why"], *(cause["sentence"] for cause in answer["causes"]), *fixes])
    assert [pattern for pattern in noted("Answer matches") if not re.search(pattern, told)] == [], told
    has_remedy = re.search(noted("Fix matches")[0], "\n".join(fixes)) is not None
    assert has_remedy == ("\n# Open: " not in text), told
    assert noted("Source")[0].startswith("https://")


@pytest.mark.parametrize(("name", "pod", "pattern"), [
    ("volume-outside-the-node-pool", "default/keeper-0", r"volume disk-1 .*east-b.* ties the Pod to .*nodeSelector"),
    ("volume-against-anti-affinity", "default/db-1", r"volume disk-1 .*zone-b.* ties the Pod to .*anti-affinity"),
    ("volumes-in-two-zones", "default/notebook", r"No node can use all of the Pod's volumes: disk-.*disk-"),
])
def test_one_cause_connects_a_volume_with_what_it_conflicts_with(name: str, pod: str, pattern: str) -> None:
    text = (QUESTIONS[0].parent / f"{name}.yaml").read_text()
    (answer,) = [each.document() for each in explain_all(parse_objects(text)) if each.pod == pod]
    assert re.search(pattern, "\n".join(cause["sentence"] for cause in answer["causes"])), answer["causes"]
