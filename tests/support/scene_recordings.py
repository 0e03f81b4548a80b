"""Plays each scene once in a test run, at the page's pace. All tests of what it shows read that recording."""

import os
import pickle
import re
from functools import cache
from pathlib import Path
from typing import NamedTuple

from apart import apart
from filelock import FileLock

from orrery.apiserver import RequestAuthorized
from orrery.cluster import default_config
from orrery.records.interiors import HandshakePart, InteriorRecord, RequestPart
from orrery.records.scenes import SceneFocus
from orrery.records.texts import all_text
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import SCENES, play_paced
from orrery.teaching.scenes.atlas import SEED

FOLDER_VARIABLE = "ORRERY_TEST_RECORDINGS"  # conftest.py sets it for all test processes
VIEWS = re.findall(
    r"'(\w+)'", re.search(r"VIEWS = \[(.*?)\]", Path("frontend/src/state/route.svelte.ts").read_text(), re.DOTALL)[1]
)


class SceneRecording(NamedTuple):
    """`shown`: what each caption shows when its steps are over. `steps` and `cards` are those of `FocusChecker`."""

    failure: str
    seconds: float
    shown: list[SceneFocus]
    steps: dict[str, str]
    cards: list[tuple[str, str]]

    def has_card(self, name: str, pattern: str) -> bool:
        return any(found.startswith(name) and re.search(pattern, text) for found, text in self.cards)


def recording_of(scene_id: str) -> SceneRecording:
    path = Path(os.environ[FOLDER_VARIABLE], f"scene-{scene_id}")
    with FileLock(f"{path}.lock"):
        if not path.exists():
            config = (SCENES[scene_id].config or default_config)()
            booted = default_cluster() if config == default_config() else None
            apart(lambda: path.write_bytes(pickle.dumps(_record(scene_id, booted or Simulation(SEED, config)))))
    return pickle.loads(path.read_bytes())


@cache
def default_cluster() -> Simulation:
    """Use it only in a fork."""
    return Simulation(SEED, default_config())


def _record(scene_id: str, run: Simulation) -> SceneRecording:
    checker = FocusChecker(run)
    result = play_paced(SCENES[scene_id], run, checker)
    return SceneRecording(result.failure, result.seconds, checker.shown, checker.steps, checker.cards)


class FocusChecker:
    """Checks that a caption has a picture, and that its subjects exist. Notes what the cards of the cluster say."""

    def __init__(self, run: Simulation) -> None:
        self.run = run
        self.shown: list[SceneFocus] = []
        self.steps: dict[str, str] = {}  # of the request pipeline, with the reasons of the marked requests
        self.cards: list[tuple[str, str]] = []  # the name of a Pod or component, and its records

    def __call__(self, focus: SceneFocus | None) -> None:
        assert focus is not None, "a caption without a picture"
        self.shown.append(focus)
        self.run.store.settle()
        view = focus.view.partition("/")[0]
        assert view in ("", *VIEWS)
        assert view != "pictures" or (focus.figure is not None and focus.figure.panels), "a picture without a figure"
        for mark in (*focus.marks, *filter(None, [focus.open])):
            kind, _, name = mark.partition(":")
            if kind == "step":
                self.steps[name] = self.steps.get(name, "") + self._reasons(focus, name)
            if kind in ("host", "component") and view != "pictures":
                assert (f"host/{name}" if kind == "host" else name) in self.run.store.records, f"{mark} does not exist"
        self._note_cards()

    def _interiors(self) -> list[InteriorRecord]:
        return [record for record in self.run.store.records.values() if isinstance(record, InteriorRecord)]

    def _note_cards(self) -> None:
        """A card shows its own records, and that of a Pod also those of its sandbox and its program."""
        interiors = self._interiors()
        for record in self.run.store.records.values():
            if record.type in ("pod", "component"):
                process = f"{getattr(record, 'node', '')}/{record.name}"
                parts = [
                    each.part
                    for each in interiors
                    if each.of in (record.id, process)
                    or (each.part.kind == "sandbox" and f"pod/{each.part.uid}" == record.id)
                ]
                self.cards.append((record.name, " ".join(each.model_dump_json() for each in (record, *parts))))

    def _reasons(self, focus: SceneFocus, step: str) -> str:
        """What the API servers say at a step: about the marked requests, or about their handshakes."""
        requests = self.run.projections.recent.of(RequestAuthorized)
        marked = [request for request in requests if f"request:{request.id}" in focus.marks]
        found = [str(each.reason) for request in marked for each in request.stages if each.stage == step]
        parts = [record.part for record in self._interiors()]
        shown = [each for each in parts if isinstance(each, RequestPart) and f"request:{each.event}" in focus.marks]
        found += [all_text(each.reason) for part in shown for each in part.stages if each.stage == step]
        if step == "TLS":
            found += [f"{one.version} {one.client} {one.refused}" for one in parts if isinstance(one, HandshakePart)]
        return " ".join(found)
