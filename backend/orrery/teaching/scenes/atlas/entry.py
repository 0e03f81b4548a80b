"""An entry of the atlas: one concept of the lecture."""

from dataclasses import dataclass

from orrery.kernel import LocalizedText

TOTAL = 209  # concepts that the lecture names; those about the class itself are in `lessons.class_concepts`


@dataclass(frozen=True, slots=True)
class AtlasEntry:
    """One concept. `scene`: the id of the scene that shows it; `page`: the page's address for more details, after the
    #; `step`: its place in an API server's request pipeline, which a caption of the scene shows."""

    id: str
    scene: str
    title: LocalizedText
    text: LocalizedText
    page: str = ""
    step: str = ""
