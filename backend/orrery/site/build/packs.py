"""Compiles Python for the browser, and packs it (`orrery.site.browser.loader`). Importing source would take five times
as long. Only Pyodide itself writes its bytecode, so it runs here, in Node."""

import hashlib
import io
import json
import marshal
import tempfile
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from importlib.metadata import distribution
from pathlib import Path
from typing import NamedTuple

import orrery
from orrery.run.release import STAMP, recording_release, release
from orrery.runner.process.cores import usable_cores
from orrery.runner.storage.private_files import replace_file
from orrery.server.web.manual.sources import PACKAGED
from orrery.site.browser.settings import lesson_json
from orrery.site.build.parts import Say, SiteParts, node
from orrery.teaching.lessons.library import CHAPTERS, FILES
from orrery.teaching.lessons.reading import READ_SUFFIX, load

HOME = Path(orrery.__file__).parent
LOADER = HOME / "site" / "browser" / "loader.py"
COMPILER = Path(__file__).with_name("bytecode.py")
SCRIPT = Path(__file__).with_name("pyodide.mjs")
ONLY_ON_A_MACHINE = (
    "bench", "chaos", "cli", "server/remote", "site/build", "static", "server/web/etcd", "server/web/openapi",
    "server/web/streams", "server/web/manual", PACKAGED,
)
NOT_NEEDED = (".pyi", ".typed", ".md", ".po")
NEVER_USED = (
    "bin/", "charset_normalizer/cli/",
    "pydantic/v1/",  # FastAPI would import it, only to see that no model is of that version
    "charset_normalizer/cd.cpython", "charset_normalizer/md.cpython",  # optional, and every start would download them
)
AS_SOURCE = (
    "anyio/__init__.py", "anyio/abc/__init__.py",  # they read their source
    "celpy/",  # only its grammar is read
)
MODULES = (".pyc", ".py", ".so")
STANDARD = "python_stdlib.zip"
LATER = "-later"
MARSHAL_VERSION = 2  # the last without references, which depend on the history of the process
MODULES_FOR_A_PROCESS = 400  # fewer are compiled in the time that Pyodide needs to start
MOST_PROCESSES = 4

Files = dict[str, bytes]


class Pack(NamedTuple):
    """Modules that are downloaded together. `is_first`: the start needs it."""

    data: bytes
    modules: list[str]
    is_first: bool


class PythonFiles(NamedTuple):
    """The Python code of a site. `standard`: the zip file with what Pyodide's own start needs of the standard library;
    the rest is in `packs`. `native`: the modules in WebAssembly, which only have their names there."""

    packs: dict[str, Pack]
    native: Files
    standard: bytes


def python_files(parts: SiteParts, settings: str, say: Say) -> PythonFiles:
    """Compiles and packs the code. `settings`: for a trial start, which shows what is needed first. Raises
    SiteError."""
    files = _compiled(parts, dict(_libraries(parts)) | dict(_own()), say)
    before_loader, used = _trial(parts, files, settings, say)
    with zipfile.ZipFile(parts.pyodide / STANDARD) as source:
        standard = {name: source.read(name) for name in source.namelist() if not name.endswith("/")}
    files |= _compiled(parts, {path: standard.pop(path) for path in used if path in standard}, say) | standard
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as target:
        for path in sorted(set(before_loader)):
            target.writestr(zipfile.ZipInfo(f"{path}c"), files.pop(f"{path}c"), zipfile.ZIP_DEFLATED)
    groups = _grouped(files, used)
    native = {path: data for path, data in files.items() if path.endswith(".so")}
    with tempfile.TemporaryDirectory() as folder:
        for name, group in groups.items():
            packed = {path: data for path, data in group.items() if path not in native}
            Path(folder, name).write_bytes(marshal.dumps(packed, MARSHAL_VERSION))
        asked = json.dumps({"folder": folder})
        node(SCRIPT, parts.pyodide, "compress", given=asked, failure="Node cannot compress the modules")
        return PythonFiles({
            name: Pack(Path(folder, name).read_bytes(), _modules(group), not name.endswith(LATER))
            for name, group in groups.items()
        }, native, archive.getvalue())


def _grouped(files: Files, used: list[str]) -> dict[str, Files]:
    """Data comes with the first module of its top-level package. A change of Orrery leaves the libraries' packs as
    they are."""
    first, first_tops = {path.removesuffix("c") for path in used}, set(map(_top_of, used))
    groups = defaultdict[str, Files](dict)
    for path, data in sorted(files.items()):
        is_first = path.removesuffix("c") in first if path.endswith(MODULES) else _top_of(path) in first_tops
        groups[f"{'orrery' if _top_of(path) == 'orrery' else 'libraries'}{'' if is_first else LATER}"][path] = data
    return groups


def _top_of(path: str) -> str:
    return path.partition("/")[0]


def _modules(files: Files) -> list[str]:
    return [path for path in files if path.endswith(MODULES)]


def _files_in(folder: Path, top: Path) -> Iterator[tuple[str, bytes]]:
    for path in sorted(folder.iterdir()):
        if path.is_dir():
            yield from _files_in(path, top) if path.name != "__pycache__" else ()
        elif path.suffix not in NOT_NEEDED:
            yield path.relative_to(top).as_posix(), path.read_bytes()


def _libraries(parts: SiteParts) -> Iterator[tuple[str, bytes]]:
    """PyYAML has no wheel for browsers, but this machine's also works without its compiled part."""
    wheels = _files_in(parts.wheels, parts.wheels)
    yield from ((name, data) for name, data in wheels if ".dist-info/" not in name and not name.startswith(NEVER_USED))
    yaml = Path(str(distribution("pyyaml").locate_file("yaml")))
    yield from ((name, data) for name, data in _files_in(yaml, yaml.parent) if name.endswith(".py"))


def _own() -> Iterator[tuple[str, bytes]]:
    chapters = CHAPTERS.relative_to(HOME).as_posix()  # the course's JSON has them
    left_out = tuple(f"orrery/{folder}/" for folder in (*ONLY_ON_A_MACHINE, "site/browser/replacements", chapters))
    yield from ((name, data) for name, data in _files_in(HOME, HOME.parent) if not name.startswith(left_out))
    yield f"orrery/{STAMP}", f"{release()} {recording_release()}".encode()
    for path in sorted(path for path in FILES.rglob("*.yaml") if path.parent != CHAPTERS):
        yield path.relative_to(HOME.parent).with_suffix(READ_SUFFIX).as_posix(), lesson_json(load(path).lesson).encode()
    replacements = HOME / "site" / "browser" / "replacements"
    yield from ((name, data) for name, data in _files_in(replacements, replacements) if name != "__init__.py")


def _compiled(parts: SiteParts, files: Files, say: Say) -> Files:
    """The files with bytecode in the place of source."""
    folder, compiler = parts.cache / "bytecode", COMPILER.read_text("utf-8")
    folder.mkdir(exist_ok=True)
    keys = {
        path: _key(compiler.encode(), path.encode(), data) for path, data in files.items()
        if path.endswith(".py") and not path.startswith(AS_SOURCE)
    }
    missing = [[path, key, files[path].decode()] for path, key in keys.items() if not (folder / key).exists()]
    count = min(1 + len(missing) // MODULES_FOR_A_PROCESS, usable_cores(), MOST_PROCESSES)

    def compile_share(number: int) -> None:
        asked = json.dumps({"compiler": compiler, "folder": str(folder), "modules": missing[number::count]})
        node(SCRIPT, parts.pyodide, "compile", given=asked, failure="Pyodide cannot compile the modules")

    if missing:
        say(f"Compiling {len(missing)} modules for the browser ...")
        with ThreadPoolExecutor(count) as threads:
            list(threads.map(compile_share, range(count)))
    kept = {path: data for path, data in files.items() if path not in keys}
    return kept | {f"{path}c": (folder / key).read_bytes() for path, key in keys.items()}


def _trial(parts: SiteParts, files: Files, settings: str, say: Say) -> tuple[list[str], list[str]]:
    """The paths of the modules that are imported before the loader, and until the cluster is live."""
    data, loader = marshal.dumps(files, MARSHAL_VERSION), LOADER.read_text("utf-8")
    known = parts.cache / "trials" / f"{_key(data, loader.encode(), settings.encode(), SCRIPT.read_bytes())}.json"
    if not known.exists():
        say("Checking that the cluster starts in Pyodide ...")
        with tempfile.TemporaryDirectory() as folder:
            (pack := Path(folder, "all")).write_bytes(data)
            asked = {"contents": {"all": _modules(files)}, "pack": str(pack), "loader": loader, "settings": settings}
            failure = "the cluster does not start in Pyodide"
            told = node(SCRIPT, parts.pyodide, "start", given=json.dumps(asked), failure=failure)
        known.parent.mkdir(exist_ok=True)
        replace_file(known, told.splitlines()[-1].encode(), is_synced=False)
    before_loader, used = json.loads(known.read_text("utf-8"))
    return before_loader, used


def _key(*parts: bytes) -> str:
    return hashlib.sha256(b"\0".join(parts)).hexdigest()[:32]
