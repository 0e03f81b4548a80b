"""Every scene and every exercise's solution has the same digest on a site as in CPython."""

import json
from pathlib import Path

import pytest
from site_digests import digests

from orrery.cli.application import run as orrery
from orrery.site.build.parts import node
from orrery.teaching.exercises.library import exercise_names
from orrery.teaching.scenes import SCENES

pytestmark = pytest.mark.integration

NAMES = [*(f"scene/{name}" for name in SCENES), *(f"exercise/{name}" for name in exercise_names())]
AT_ONCE = 5  # starting Pyodide takes as long as a scene


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    assert orrery(["site", str(folder), "--prepare", "none"]) == 0
    return next(folder.glob("files-*"))


@pytest.mark.parametrize("names", [" ".join(NAMES[at : at + AT_ONCE]) for at in range(0, len(NAMES), AT_ONCE)])
def test_pyodide_gives_the_digests_of_cpython(files, names):
    there = node(Path(__file__).with_name("site_digests.mjs"), files, names, failure="Pyodide has failed")
    assert json.loads(there.splitlines()[-1]) == json.loads(digests(names))
