"""What the page's worker fetches (`frontend/src/backends/site/python.ts`): start.json, pyodide/ and python/."""

import json
import zlib

from orrery.site.browser.loader import FOLDER
from orrery.site.browser.settings import SiteSettings
from orrery.site.build.packs import LOADER, STANDARD, Files, python_files
from orrery.site.build.parts import Say, site_parts

# Browsers run a script only if it comes with its content type, and many hosts have none for .mjs.
OF_PYODIDE = {
    "pyodide.js": "pyodide.mjs", "pyodide.asm.js": "pyodide.asm.mjs", "pyodide.asm.wasm": "pyodide.asm.wasm",
    "pyodide-lock.json": "pyodide-lock.json",
}


def worker_files(settings: SiteSettings, say: Say) -> Files:
    """The files that a browser's worker needs, by their paths. Raises SiteError and OSError."""
    parts = site_parts(say)
    python = python_files(parts, settings.text(), say)
    native = {f"python/{path.partition('/')[0]}-{at}.wasm": path for at, path in enumerate(python.native)}
    files = {
        **{f"pyodide/{name}": (parts.pyodide / source).read_bytes() for name, source in OF_PYODIDE.items()},
        **{f"python/{name}.pack": pack.data for name, pack in python.packs.items()},
        **{name: python.native[path] for name, path in native.items()},
        f"pyodide/{STANDARD}": python.standard,
    }
    start = {
        "native": {f"{FOLDER}/{path}": name for name, path in native.items()},
        "loader": LOADER.read_text("utf-8"), "settings": settings.text(),
        "contents": json.dumps({name: pack.modules for name, pack in python.packs.items()}),
        "first": [name for name, pack in python.packs.items() if pack.is_first],
        "later": [name for name, pack in python.packs.items() if not pack.is_first],
        "files": {name: {"size": len(data), "crc": zlib.crc32(data)} for name, data in files.items()},
    }
    return files | {"start.json": json.dumps(start).encode()}
