"""The lists that depend on no run and no person. A static site has each as a file."""

from collections.abc import Callable, Sequence

from fastapi import APIRouter, Response

from orrery.records.actions import FaultDefinition
from orrery.records.base import Model
from orrery.records.lessons import KeywordView
from orrery.records.scenes import ConceptView, SceneView
from orrery.records.texts import words
from orrery.run.menus.fault_definitions import fault_definitions
from orrery.runner.contents import returns
from orrery.runner.refusals import JSON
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
    @api.get("/atlas")
    @returns(list[ConceptView])
    async def list_atlas() -> Response:
        """Lists the concepts of the atlas, each with the scene that shows it."""
        return Response(as_json(atlas()), media_type=JSON)

    @api.get("/keywords")
    @returns(list[KeywordView])
    async def list_keywords() -> Response:
        """Lists the keywords that lead to the atlas's concepts."""
        return Response(as_json(keywords()), media_type=JSON)

    @api.get("/faults")
    @returns(list[FaultDefinition])
    async def list_faults() -> Response:
        """Lists the faults and repairs that POST /api/fault accepts, with their arguments."""
        return Response(as_json(fault_definitions()), media_type=JSON)

    @api.get("/scenes")
    @returns(list[SceneView])
    async def list_scenes() -> Response:
        """Lists the scenes that POST /api/scene can play."""
        return Response(as_json(scenes()), media_type=JSON)
