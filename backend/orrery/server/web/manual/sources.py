"""The manual's source files, and their addresses below manual/.

A *source* is a path in the repository, such as docs/start/tour.md. A wheel has the same paths in `PACKAGED`.
"""

import re
from pathlib import Path

import orrery

INDEX = "docs/README.md"
HOME_PAGE = "index.html"
PACKAGED = "manual_sources"


def source_folder() -> Path:
    """Returns the folder of the sources: that of the installed package, or the checkout."""
    package = Path(orrery.__file__).resolve().parent
    return package / PACKAGED if (package / PACKAGED).is_dir() else package.parents[1]


def address_of(source: str) -> str:
    """Returns where a source is served. Files from outside docs/ are in project/."""
    address = source.removeprefix("docs/") if source.startswith("docs/") else f"project/{source}"
    return re.sub(r"\.md$", ".html", re.sub(r"\bREADME\.md$", HOME_PAGE, address))


def anchor_of(heading: str) -> str:
    """Returns a heading's id, which is the same as on GitHub."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
