"""Writes the pages of the manual that come from the code: `make docs`."""

import json
from collections.abc import Callable
from pathlib import Path

from http_reference import http_reference
from known_words import known_words

from orrery.check.input.redaction.words import KNOWN_WORDS
from orrery.cluster.keys import CLUSTER_KEYS
from orrery.images.addons.manifests import FOLDER as MANIFESTS
from orrery.images.apps.defined import IMAGE_KEYS, ImageDefinition
from orrery.machinery.quantity import format_bytes
from orrery.machinery.time import go_duration
from orrery.teaching.scenes import CHAPTERS, SCENES

REFERENCE = Path(__file__).resolve().parents[2] / "docs" / "reference"
SECTIONS = {
    "": "The cluster", "controlPlanes": "Control planes", "workers": "Workers", "etcd": "etcd", "network": "Network",
    "images": "Images",
}


def _page(title: str, source: str, introduction: str, sections: dict[str, list[tuple[str, ...]]], *head: str) -> str:
    parts = [f"# {title}", f"<!-- `make docs` writes this page from backend/orrery/{source}. -->", introduction]
    for heading, rows in sections.items():
        lines = [f"| {' | '.join(row)} |" for row in (head, ("---",) * len(head), *rows)]
        parts += [f"## {heading}", "\n".join(lines)]
    return "\n\n".join(parts) + "\n"


def scenes() -> str:
    sections = {chapter.title: [(f"`{one.id}`", one.title, one.text) for one in chapter.scenes] for chapter in CHAPTERS}
    introduction = (
        f"These {len(SCENES)} demonstrations are available under *Teach*. Open `#/present/ID` to "
        "[present](../start/tour.md#scenes-and-presenting) one,\n"
        "or use `scene: ID` to include it in a [lesson](lessons.md)."
    )
    return _page("Scenes", "teaching/scenes/", introduction, sections, "id", "title", "shows")


def _default(value: object) -> str:
    if value is None:
        return ""
    return f"`{value.replace('µ', 'u') if isinstance(value, str) else json.dumps(value)}`"


def _of_an_image(key: str) -> str:
    usual = ImageDefinition("")
    spans = {"startup": usual.ready_ns, "shutdown": usual.stop_ns}
    return _default(go_duration(spans[key]) if key in spans else {"size": format_bytes(usual.size_bytes)}.get(key))


def configuration() -> str:
    sections: dict[str, list[tuple[str, ...]]] = {heading: [] for heading in SECTIONS.values()}
    for path, (meaning, default) in CLUSTER_KEYS.items():
        heading = SECTIONS.get(path.partition(".")[0].removesuffix("[]"), SECTIONS[""])
        sections[heading].append((f"`{path}`", meaning, _default(default)))
    sections["An image"] = [(f"`{key}`", meaning, _of_an_image(key)) for key, (meaning, _) in IMAGE_KEYS.items()]
    introduction = (
        "This page lists the keys of a document with `apiVersion: orrery.dev/v1` and `kind: Cluster`. `[]` marks a "
        "list item.\nSee [Configure a cluster](../workloads/configure.md) for an example and the other document kinds."
    )
    return _page("Cluster configuration", "cluster/keys.py", introduction, sections, "key", "meaning", "default")


# Examples for real kubectl that the package also contains. They are copies, because Windows checks out no symlinks.
ADD_ONS = ("dashboard.yaml", "gateway-api.yaml", "ingress-nginx.yaml", "monitoring.yaml", "storage.yaml")

GENERATED: dict[Path, Callable[[], str]] = {
    REFERENCE / "scenes.md": scenes, REFERENCE / "configuration.md": configuration,
    REFERENCE / "http.md": http_reference, KNOWN_WORDS: known_words,
    **{REFERENCE.parents[1] / "examples" / name: (MANIFESTS / name).read_text for name in ADD_ONS},
}

if __name__ == "__main__":
    for file, write in GENERATED.items():
        file.write_text(write())
