"""The guides that change Orrery work: their code is registered as they say, and their commands are typed."""

import re
import sys
from typing import Any

import pytest
from manual import DOCS, blocks_of
from manual_session import type_example

from orrery.apiserver.policy import rules
from orrery.apiserver.policy.bindings import default_objects
from orrery.apiserver.policy.controllers import CONTROLLER_ROLES
from orrery.controllers.registry import CONTROLLERS
from orrery.images.catalogue import BUILT_IN
from orrery.terminal import surroundings

pytestmark = pytest.mark.integration


def code_of(guide: str) -> dict[str, Any]:
    names: dict[str, Any] = {"__name__": "guide"}
    exec("".join(blocks_of(DOCS / "contributing" / guide, "python")), names)
    return names


def try_it(guide: str) -> None:
    text = "".join(blocks_of(DOCS / "contributing" / guide, "text"))
    assert "# prints: " in text
    type_example(text)


def test_a_controller_is_added(monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> None:
    guide = "add-a-controller.md"
    ((account, role),) = re.findall(r'`"([\w-]+)": (.+?)`', (DOCS / "contributing" / guide).read_text())
    monkeypatch.setitem(CONTROLLER_ROLES, account, eval(role, {"rule": rules.rule}))
    default_objects.cache_clear()
    request.addfinalizer(default_objects.cache_clear)
    registered = (*CONTROLLERS, code_of(guide)["WelcomeController"])
    monkeypatch.setattr("orrery.cluster.controller_flags.CONTROLLERS", registered)
    try_it(guide)


def test_an_image_is_added(monkeypatch: pytest.MonkeyPatch) -> None:
    guide = "add-an-image.md"
    monkeypatch.setattr(sys.modules["orrery.cluster.build"], "BUILT_IN", (*BUILT_IN, *code_of(guide)["IMAGES"]))
    try_it(guide)


def test_a_tool_is_added(monkeypatch: pytest.MonkeyPatch) -> None:
    guide = "add-a-tool.md"
    monkeypatch.setitem(surroundings._TABLE, "unlink", code_of(guide)["unlink"])
    try_it(guide)
