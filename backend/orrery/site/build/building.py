"""The folder of a site.

    index.html         the only file whose name stays when its contents change, besides:
    service-worker.js  keeps the site for use without a network
    licences.txt       of all its parts
    manual/            the manual, with a list of its files that tells them from those of the user
    files-HASH/        everything else, so that a page never mixes files of two versions

An update keeps the folder of the version before it, for pages that are still open, unless that has a lesson or a
cluster which the update withdraws.
"""

import hashlib
import json
import os
import re
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, select_autoescape

from orrery import __version__
from orrery.server.web.manual.rendering import manual_files
from orrery.server.web.page import TEMPLATES, bundle, static_folder
from orrery.site.browser.settings import SiteSettings, lesson_json
from orrery.site.build.licences import OF_THE_PAGE, licences
from orrery.site.build.opening import opening
from orrery.site.build.packs import Files
from orrery.site.build.parts import Say, SiteError, check_programs, site_parts
from orrery.site.build.prepared import STEPS
from orrery.site.build.worker_files import worker_files
from orrery.system.files import move

INDEX, SERVICE_WORKER, LICENCES = "index.html", "service-worker.js", "licences.txt"
OPENING = "opening.json"  # the first file that is written into the folder of a version
MANUAL, MANUAL_LISTING = "manual", "orrery-files.txt"
ONLY_ONLINE = ".py"  # some hosts refuse to serve such examples, and the service worker would then keep nothing
VERSION = re.compile(r"files-[0-9a-f]{12}")
OWN_TEMPLATES = Path(__file__).parent / "templates"


def build_site(folder: Path, settings: SiteSettings, say: Say, lessons: Callable[[], Files]) -> int:
    """Writes a site, and returns its size in bytes. `lessons` makes the files of `orrery.site.build.prepared`. Raises
    SiteError, BootFailure and OSError."""
    earlier = _earlier_version(folder)
    check_programs()
    static = static_folder()
    page = bundle(static)
    if page is None or not (static / OF_THE_PAGE).exists():
        raise SiteError("the browser bundle is not built: run 'make setup', or install Orrery with 'pip install .'")
    first_seconds = opening(settings.run, demo=settings.demo)
    files = {OPENING: first_seconds} | worker_files(settings, say) | _page_files(static, say)
    files |= lessons()
    templates = Environment(loader=FileSystemLoader([OWN_TEMPLATES, TEMPLATES]), autoescape=select_autoescape())
    sources = [path.read_bytes() for path in sorted((*OWN_TEMPLATES.iterdir(), *TEMPLATES.iterdir()))]
    contents = b"".join((*sources, *files.values(), *manual_files().values()))
    version = f"files-{hashlib.sha256(contents).hexdigest()[:12]}"
    index = templates.get_template("site.html").render(bundle=page, version=__version__, files=f"./{version}")
    files[INDEX] = index.encode()
    _publish(folder, version, files)
    _remove_old_versions(folder, version, earlier, settings)
    manual = _write_manual(folder / MANUAL, say)
    (folder / ".nojekyll").touch()  # GitHub Pages would leave out names that begin with "_"
    worker = templates.get_template(SERVICE_WORKER).render(
        version=version, names=sorted(name for name in files if not name.startswith(STEPS)), steps=STEPS,
        manual=sorted(f"{MANUAL}/{name}" for name in manual if not name.endswith(ONLY_ONLINE)),
    )
    _write(folder, {LICENCES: files[LICENCES], SERVICE_WORKER: worker.encode()})
    return sum(map(len, (*files.values(), *manual.values())))


def _publish(folder: Path, version: str, files: Files) -> None:
    """Writes a version, and then switches the site to it. If that fails, the site stays as it was."""
    is_new = not (folder / version).exists()
    try:
        _write(folder / version, files)
        _write(folder, {INDEX: files[INDEX]})
    except BaseException:
        if is_new:
            shutil.rmtree(folder / version, ignore_errors=True)
        raise


def _remove_old_versions(folder: Path, version: str, earlier: str, settings: SiteSettings) -> None:
    for path in folder.iterdir():
        is_old = VERSION.fullmatch(path.name) and path.name != version and (path / OPENING).is_file()
        if is_old and not (earlier in (version, path.name) and _is_still_published(path, settings)):
            shutil.rmtree(path)


def _is_still_published(version: Path, settings: SiteSettings) -> bool:
    """Whether the new `settings` have the cluster and all the lessons of a version, exactly as they were."""
    try:
        old = SiteSettings.model_validate_json(json.loads((version / "start.json").read_bytes())["settings"])
    except (OSError, ValueError, LookupError):
        return False
    lessons = set(map(lesson_json, settings.lessons))
    return old.run.config == settings.run.config and lessons.issuperset(map(lesson_json, old.lessons))


def _write(folder: Path, files: Files) -> None:
    """Replaces each file in one step."""
    for name, data in files.items():
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        draft = path.with_name(f".orrery-{path.name}")
        try:
            draft.write_bytes(data)
            move(draft, path)
        finally:
            draft.unlink(missing_ok=True)


def _write_manual(folder: Path, say: Say) -> Files:
    """Replaces the files of the earlier manual, and returns the new ones. Files of the user's are never touched."""
    files, listing = manual_files(), folder / MANUAL_LISTING
    earlier = listing.read_text("utf-8", errors="replace").splitlines() if listing.is_file() else []
    if in_the_way := next(_not_ours(folder, files, earlier), None):
        say(f"Leaving out the manual, because Orrery did not create {in_the_way}: move it, and try again.")
        return {}
    outdated = set(earlier).difference(files)
    for path in sorted(folder.rglob("*")):
        if path.is_file() and path.relative_to(folder).as_posix() in outdated:
            path.unlink()
    _write(folder, {MANUAL_LISTING: "\n".join(files).encode(), **files})
    return files


def _not_ours(folder: Path, files: Files, earlier: list[str]) -> Iterator[Path]:
    """Yields what the user has put where the manual would be written, including links to other places."""
    if not earlier:
        yield from sorted(folder.glob("[!.]*"))
    for name in files:
        path = folder / name
        if path.resolve() != folder.resolve() / name or (path.exists() and name not in earlier):
            yield path


def _earlier_version(folder: Path) -> str:
    """The version in the folder, or "". Raises SiteError if it has another site, or cannot be written."""
    if not (above := next(path for path in (folder, *folder.absolute().parents) if path.exists())).is_dir():
        raise SiteError(f"{above} is a file: choose another folder")
    if not os.access(above, os.W_OK):
        raise SiteError(f"{above} is not writable: choose another folder")
    if not (folder / INDEX).exists():
        if in_the_way := next((name for name in (SERVICE_WORKER, LICENCES) if (folder / name).exists()), None):
            raise SiteError(f"{folder} contains a {in_the_way} that is not part of a site: choose another folder")
        return ""
    found = re.search(f'data-site="./({VERSION.pattern})/"', (folder / INDEX).read_text("utf-8", errors="replace"))
    if found is None:
        raise SiteError(f"{folder} contains an {INDEX} that Orrery did not create: choose another folder")
    return found[1]


def _page_files(static: Path, say: Say) -> Files:
    return {
        **{f"static/{path.relative_to(static).as_posix()}": path.read_bytes()
           for path in sorted(static.rglob("*")) if path.is_file() and not path.name.startswith(".")},
        LICENCES: licences(site_parts(say), static).encode(),
        "still.js": (OWN_TEMPLATES / "still.js").read_bytes(),
    }
