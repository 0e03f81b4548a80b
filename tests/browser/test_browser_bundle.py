"""The first screen loads little code: terminal, editor and charts are loaded when they are opened."""

import json

import pytest
from live_server import ROOT

from orrery.bench.bundle import LIMIT_KIB, first_screen, first_screen_kib

pytestmark = pytest.mark.integration

BUILD = ROOT / "static" / "build"


def test_the_first_screens_code_stays_under_its_limit(bundle: None) -> None:
    files = first_screen(BUILD)
    assert any(name.endswith(".js") for name in files) and any(name.endswith(".css") for name in files)
    assert 20 < first_screen_kib(BUILD) < LIMIT_KIB, files


def test_terminal_editor_and_charts_are_not_in_the_first_bundle(bundle: None) -> None:
    code = "".join((BUILD / name).read_text() for name in first_screen(BUILD) if name.endswith(".js"))
    for sign in ("xterm-helper", "cm-editor", "uplot"):
        assert sign not in code, f"the first screen loads {sign}"


def test_the_prerendered_frame_has_text_but_no_scripts_or_test_ids(bundle: None) -> None:
    stills = json.loads((BUILD / "still.json").read_text(encoding="utf-8"))
    assert "Run a Deployment" in stills["en"] and "Deployment 실행" in stills["ko"]
    assert not any(sign in still for still in stills.values() for sign in ("data-testid", "<script", "<!--"))
