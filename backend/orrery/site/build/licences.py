"""The licences of everything that a site contains, as one text."""

import json
import sysconfig
from collections.abc import Iterator
from importlib.metadata import Distribution, distribution, distributions
from pathlib import Path

from orrery.site.build.parts import SiteParts

OF_THE_PAGE = "build/licences.md"  # in the static folder; the bundler writes it
OWN_NAME = "orrery-k8s"
NAMES = ("licen", "copying", "notice", "authors")
OF_KUBERNETES = (
    "## Kubernetes\n\nThe schemas of its API and their descriptions are Copyright The Kubernetes Authors, under the "
    "Apache License 2.0. Its text is above, under Orrery."
)
OF_THE_WORKER = (  # the bundler lists only the page's libraries
    "## crc-32\n\nCopyright SheetJS LLC, under the Apache License 2.0. Its text is above, under Orrery."
)


def licences(parts: SiteParts, static: Path) -> str:
    wheels = sorted(distributions(path=[str(parts.wheels)]), key=lambda each: each.name)
    installed = map(distribution, (OWN_NAME, "pyyaml"))
    sections = [*map(_of_distribution, (*installed, *wheels)), _of_pyodide(parts)]
    sections += [OF_KUBERNETES, OF_THE_WORKER]
    return "\n\n".join((*sections, (static / OF_THE_PAGE).read_text(encoding="utf-8")))


def _of_distribution(found: Distribution) -> str:
    named = found.metadata.get_all("License-Expression") or found.metadata.get_all("License") or ()
    return "\n\n".join((f"## {found.name} {found.version}", *(_texts(found) or named)))


def _texts(found: Distribution) -> list[str]:
    def files() -> Iterator[str]:
        for path in found.files or ():
            if ".dist-info" in path.parts[0] and path.name.lower().startswith(NAMES):
                yield Path(str(path.locate())).read_text(encoding="utf-8", errors="replace")

    return list(files())


def _of_pyodide(parts: SiteParts) -> str:
    """Pyodide's licences. Its package has no file with the texts. They come from this machine, if it has them: Python's
    from Python, and Mozilla's from orjson, which has the same licence."""
    mozilla = next((text for text in _texts(distribution("orjson")) if text.startswith("Mozilla Public License")), "")
    python = Path(sysconfig.get_path("stdlib"), "LICENSE.txt")
    package = json.loads((parts.pyodide / "package.json").read_text("utf-8"))
    return (
        f"## Pyodide {package['version']}\n\n{package['license']}: https://mozilla.org/MPL/2.0/\n"
        f"Its source is at {package['homepage']}.\n\n{mozilla}\n\n"
        "It contains Emscripten's runtime and C library (https://github.com/emscripten-core/emscripten/blob/main/"
        "LICENSE), and Python with the libraries that it incorporates (https://docs.python.org/3/license.html).\n\n"
        f"{python.read_text(encoding='utf-8', errors='replace') if python.is_file() else ''}"
    )
