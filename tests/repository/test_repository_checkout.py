"""A checkout works on Windows and on disks that ignore case, and is the same release everywhere."""

import re
import shutil
import subprocess
import unicodedata
from collections import defaultdict
from pathlib import Path, PurePosixPath

import pytest

from orrery.run import release

ROOT = Path(__file__).resolve().parents[2]
SYMLINK = "120000"
FORBIDDEN = re.compile(r'[<>:"\\|?*\x00-\x1f]|[. ]$|^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)', re.I)
LONGEST_PATH = 120  # Windows allows 260 characters, including the folder of the checkout
OMITTED_IN_IMPORTS = re.compile(r"\.(py|m?[jt]s|json)$")


def git(*arguments):
    if not (shutil.which("git") and (ROOT / ".git").exists()):
        pytest.skip("this copy has no git")
    return subprocess.check_output(["git", *arguments], cwd=ROOT, encoding="utf-8").rstrip("\0").split("\0")


def paths():
    return git("ls-files", "-z", "--cached", "--others", "--exclude-standard")


def collisions(files):
    """Returns the groups of files, folders and import names that differ only in case or Unicode normalization."""
    spellings = defaultdict(set)
    for file in files:
        for name in (file, OMITTED_IN_IMPORTS.sub("", file), *map(str, PurePosixPath(file).parents)):
            spellings[unicodedata.normalize("NFC", name).casefold()].add(name)
    return [sorted(names) for names in spellings.values() if len(names) > 1]


def is_forbidden(path):
    return len(path) > LONGEST_PATH or any(map(FORBIDDEN.search, path.split("/")))


def test_no_paths_or_imports_collide_when_case_is_ignored():
    assert collisions(paths()) == []


@pytest.mark.parametrize("files", [
    ("a/README.md", "a/readme.md"), ("Src/a.md", "src/b.md"), ("Workspace.svelte", "workspace.svelte.ts"),
    ("Store.ts", "store/index.ts"), ("Clock.js", "clock.ts"), ("Raft.py", "raft/__init__.py"),
    ("강의.md", unicodedata.normalize("NFD", "강의.md")),
])
def test_a_collision_is_noticed(files):
    assert collisions(files)


def test_windows_allows_every_name():
    assert list(filter(is_forbidden, paths())) == []


@pytest.mark.parametrize("path", ["a/aux.py", "CON/a", "com1.tar.gz", "a:b", "why?.md", "a./b", "a /b", "a/" * 70])
def test_a_forbidden_name_is_noticed(path):
    assert is_forbidden(path)


def test_there_are_no_symlinks():
    assert [line for line in git("ls-files", "-z", "--stage") if line.startswith(SYMLINK)] == []
    assert [path for path in paths() if (ROOT / path).is_symlink()] == []


def test_git_for_windows_keeps_the_line_endings(tmp_path):
    files = ["backend/orrery/run/release.py", "examples/bookshop.yaml", ".ci/run"]
    git("-c", "core.autocrlf=true", "checkout-index", f"--prefix={tmp_path.as_posix()}/", *files)
    assert [file for file in files if b"\r" in (tmp_path / file).read_bytes()] == []


def test_the_release_hash_covers_the_catalogue_but_not_line_endings_and_hidden_files(tmp_path, monkeypatch):
    def hash_with(name, source):
        (tmp_path / "run" / name).write_bytes(source)
        return release._hash_of(["run"], release.SOURCE)

    (tmp_path / "run").mkdir()
    monkeypatch.setattr(release, "HOME", tmp_path)
    (tmp_path / "translations").mkdir()
    (tmp_path / release.CATALOGUE).write_text('msgid "up"')
    plain = hash_with("a.py", b"a = 1\n")
    assert plain == hash_with("a.py", b"a = 1\r\n") == hash_with("._a.py", b"Finder") != hash_with("a.py", b"a = 2\n")
    (tmp_path / release.CATALOGUE).write_text('msgid "down"')
    assert hash_with("a.py", b"a = 1\n") != plain
