"""The lists that depend on no run and no person. A static site has each as a file."""

from collections.abc import Callable, Sequence

from fastapi import APIRouter, Response

from orrery.records.base import Model
from orrery.records.lessons import KeywordView
from orrery.records.scenes import ConceptView, SceneView
from orrery.records.texts import words
from orrery.run.menus.fault_definitions import fault_definitions
from orrery.teaching.scenes import CHAPTERS, SCENES
from orrery.teaching.scenes.atlas import ATLAS
from orrery.teaching.scenes.atlas.keywords import KEYWORDS


def atlas() -> list[ConceptView]:
    """Every concept that a scene shows, in the lecture's order."""
    return [
        ConceptView(id=each.id, title=words(each.title), text=words(each.text), scene=each.scene,
                    scene_title=words(SCENES[each.scene].title), page=each.page, step=each.step)
        for each in ATLAS.values()
    ]


def keywords() -> list[KeywordView]:
    return [
        KeywordView(id=each.id, group=words(each.group), title=words(each.title), concepts=each.concepts)
        for each in KEYWORDS
    ]


def scenes() -> list[SceneView]:
    return [
        SceneView(
            id=scene.id, title=words(scene.title), text=words(scene.text), chapter=chapter.id,
            chapter_title=words(chapter.title), steps=scene.captions, own_cluster=scene.config is not None,
        )
        for chapter in CHAPTERS for scene in chapter.scenes
    ]


LISTS: dict[str, Callable[[], Sequence[Model]]] = {
    "atlas": atlas, "keywords": keywords, "faults": fault_definitions, "scenes": scenes,
}


def as_json(items: Sequence[Model]) -> bytes:
    return f"[{','.join(each.model_dump_json(by_alias=True) for each in items)}]".encode()


def add(api: APIRouter) -> None:
    def route(name: str) -> None:
        @api.get(f"/{name}")
        async def listed() -> Response:
            return Response(as_json(LISTS[name]()), media_type="application/json")

    for name in LISTS:
        route(name)
