"""Finds the page's templates, its static folder and the files of its bundle."""

import json
from importlib.resources import files
from pathlib import Path
from typing import Any

ENTRY = "src/main.ts"
TEMPLATES = Path(__file__).parent / "templates"


def static_folder() -> Path:
    """The folder that is served at /static: that of the installed package, or of the checkout."""
    packaged = Path(str(files("orrery"))) / "static"
    checkout = Path(__file__).resolve().parents[4] / "static"
    return packaged if packaged.is_dir() else checkout


def bundle(static: Path) -> dict[str, Any] | None:
    """The files of the page's bundle: {"script": path, "styles": [paths], "preloads": [paths]}, and in each language
    the HTML that is shown until the script runs: {"stills": {"ko": HTML, "en": HTML}}. None if it was not built."""
    manifest = static / "build" / ".vite" / "manifest.json"
    if not manifest.is_file():
        manifest = static / "build" / "manifest.json"
    if not manifest.is_file():
        return None
    chunks = json.loads(manifest.read_text("utf-8"))
    entry = chunks.get(ENTRY) or next((chunk for chunk in chunks.values() if chunk.get("isEntry")), None)
    if entry is None:
        return None
    styles = list(entry.get("css", []))
    preloads = []
    for name in entry.get("imports", []):
        preloads.append(chunks[name]["file"])
        styles += chunks[name].get("css", [])
    still = static / "build" / "still.json"
    stills = json.loads(still.read_text(encoding="utf-8")) if still.is_file() else {}
    return {"script": entry["file"], "styles": styles, "preloads": preloads, "stills": stills}
