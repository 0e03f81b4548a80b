"""Compiles Python for the browser, and packs it (`orrery.in_browser.loader`). Importing source would take five times
as long. Only Pyodide itself writes its bytecode, so it runs here, in Node."""

import hashlib
import io
import json
import marshal
import zipfile
import zlib
from collections import defaultdict
from collections.abc import Iterator, Mapping
from importlib.metadata import distribution
from pathlib import Path
from typing import NamedTuple

import orrery
from orrery.host.private_files import replace_file
from orrery.in_browser.settings import lesson_json
from orrery.lessons.library import FILES
from orrery.lessons.reading import READ_SUFFIX, load
from orrery.run.release import STAMP, release
from orrery.site.parts import Say, SiteParts, node

HOME = Path(orrery.__file__).parent
LOADER = HOME / "in_browser" / "loader.py"
SCRIPT = Path(__file__).with_name("pyodide.mjs")
ONLY_ON_A_MACHINE = ("bench", "cli", "remote", "site", "static", "web/etcd", "web/streams")
NOT_NEEDED = (".pyi", ".typed")
READ_THEIR_SOURCE = ("anyio/__init__.py", "anyio/abc/__init__.py")
STANDARD = "python_stdlib.zip"
MARSHAL_VERSION = 4  # every Python since 3.4 reads it

Files = dict[str, bytes]


class PythonFiles(NamedTuple):
    """`packs`: by the names of top-level packages. `first`: those that the start needs. `standard`: the zip file with
    what it needs of the standard library; the rest of that is in packs too."""

    packs: dict[str, bytes]
    first: list[str]
    standard: bytes


def python_files(parts: SiteParts, settings: str, say: Say) -> PythonFiles:
    """`settings`: for a trial start, which shows what is needed first. Raises SiteError."""
    with zipfile.ZipFile(parts.pyodide / STANDARD) as source:
        standard = {name: source.read(name) for name in source.namelist() if not name.endswith("/")}
    compiled = _compiled(parts, standard | dict(_libraries(parts)) | dict(_own()), say)
    grouped = defaultdict[str, Files](dict)
    for name, data in compiled.items():
        grouped[_top_of(name)][name] = data
    paths = {name: _pack(parts.cache / "packs", files) for name, files in sorted(grouped.items())}
    used = _used_by_start(parts, paths, settings, say)
    built_in = {_top_of(name) for name in standard} & {*used}
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as target:
        for name, data in (each for top in sorted(built_in) for each in grouped[top].items()):
            target.writestr(zipfile.ZipInfo(name), data, zipfile.ZIP_DEFLATED)
    packs = {name: path.read_bytes() for name, path in paths.items() if name not in built_in}
    return PythonFiles(packs, [name for name in packs if name in used], archive.getvalue())


def _top_of(name: str) -> str:
    return name.partition("/")[0].partition(".")[0]


def _files_in(folder: Path, top: Path) -> Iterator[tuple[str, bytes]]:
    for path in sorted(folder.iterdir()):
        if path.is_dir():
            yield from _files_in(path, top) if path.name != "__pycache__" else ()
        elif path.suffix not in NOT_NEEDED:
            yield path.relative_to(top).as_posix(), path.read_bytes()


def _libraries(parts: SiteParts) -> Iterator[tuple[str, bytes]]:
    """PyYAML has no wheel for browsers, but this machine's also works without its compiled part."""
    wheels = _files_in(parts.wheels, parts.wheels)
    yield from ((name, data) for name, data in wheels if ".dist-info/" not in name and not name.startswith("bin/"))
    yaml = Path(str(distribution("pyyaml").locate_file("yaml")))
    yield from ((name, data) for name, data in _files_in(yaml, yaml.parent) if name.endswith(".py"))


def _own() -> Iterator[tuple[str, bytes]]:
    left_out = tuple(f"orrery/{folder}/" for folder in (*ONLY_ON_A_MACHINE, "in_browser/replacements"))
    yield from ((name, data) for name, data in _files_in(HOME, HOME.parent) if not name.startswith(left_out))
    yield f"orrery/{STAMP}", release().encode()
    for path in sorted(FILES.rglob("*.yaml")):
        yield path.relative_to(HOME.parent).with_suffix(READ_SUFFIX).as_posix(), lesson_json(load(path).lesson).encode()
    replacements = HOME / "in_browser" / "replacements"
    yield from ((name, data) for name, data in _files_in(replacements, replacements) if name != "__init__.py")


def _compiled(parts: SiteParts, files: Files, say: Say) -> Files:
    """With bytecode in the place of source."""
    folder = parts.cache / "bytecode"
    folder.mkdir(exist_ok=True)
    keys = {name: _key(name.encode(), data) for name, data in files.items() if _is_compiled(name)}
    missing = [[name, key, files[name].decode()] for name, key in keys.items() if not (folder / key).exists()]
    if missing:
        say(f"Compiling {len(missing)} modules for the browser ...")
        asked = json.dumps({"folder": str(folder), "modules": missing})
        node(SCRIPT, parts.pyodide, "compile", given=asked, failure="Pyodide cannot compile the modules")
    kept = {name: data for name, data in files.items() if name not in keys}
    return kept | {f"{name}c": (folder / key).read_bytes() for name, key in keys.items()}


def _is_compiled(name: str) -> bool:
    return name.endswith(".py") and name not in READ_THEIR_SOURCE


def _pack(folder: Path, files: Files) -> Path:
    path = folder / _key(*(part for name, data in files.items() for part in (name.encode(), data)))
    if not path.exists():
        folder.mkdir(exist_ok=True)
        replace_file(path, zlib.compress(marshal.dumps(files, MARSHAL_VERSION)), is_synced=False)
    return path


def _used_by_start(parts: SiteParts, packs: Mapping[str, Path], settings: str, say: Say) -> list[str]:
    """The top-level modules that are imported when the cluster is live."""
    paths = {name: str(path) for name, path in packs.items()}
    asked = json.dumps({"packs": paths, "loader": LOADER.read_text(), "settings": settings})
    known = parts.cache / "packs" / f"{_key(asked.encode())}.json"
    if not known.exists():
        say("Starting the cluster in Pyodide, as a trial ...")
        told = node(SCRIPT, parts.pyodide, "start", given=asked, failure="the cluster does not start in Pyodide")
        replace_file(known, told.splitlines()[-1].encode(), is_synced=False)
    used: list[str] = json.loads(known.read_text())
    return used


def _key(*parts: bytes) -> str:
    return hashlib.sha256(b"\0".join(parts)).hexdigest()[:32]
