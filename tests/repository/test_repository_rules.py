"""Rules of the repository that no other tool checks."""

import ast
import json
import re
import shutil
import subprocess
import tomllib
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
PACKAGE = ROOT / "backend" / "orrery"
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())


def tracked(*patterns: str) -> list[Path]:
    """Files tracked by git."""
    if not (shutil.which("git") and (ROOT / ".git").exists()):
        pytest.skip("this copy has no git")
    listed = subprocess.run(["git", "ls-files", *patterns], cwd=ROOT, capture_output=True, text=True, check=False)
    return [path for name in listed.stdout.splitlines() if (path := ROOT / name).is_file()]


@pytest.mark.parametrize("path", sorted(PACKAGE.rglob("__init__.py")), ids=lambda path: path.parent.name)
def test_every_package_has_a_docstring(path: Path) -> None:
    assert ast.get_docstring(ast.parse(path.read_text())), f"{path.relative_to(ROOT)} has no docstring"


def test_no_module_has_more_than_500_lines() -> None:
    lengths = {path.relative_to(ROOT): path.read_text().count("\n") for path in PACKAGE.rglob("*.py")}
    assert {path: length for path, length in lengths.items() if length > 500} == {}


def test_only_one_module_forks() -> None:
    assert [path.name for path in PACKAGE.rglob("*.py") if "os.fork(" in path.read_text()] == ["forks.py"]


def test_only_the_system_package_asks_for_the_operating_system() -> None:
    asking = re.compile(r"(sys\.platform| os\.name|psutil\.(LINUX|MACOS|WINDOWS)|AF_UNIX|import (fcntl|resource)\n)")
    others = (path for path in PACKAGE.rglob("*.py") if path.parent != PACKAGE / "system")
    assert [path.name for path in others if asking.search(path.read_text())] == ["forks.py"]


def test_no_two_public_classes_have_the_same_name() -> None:
    places: dict[str, list[str]] = {}
    for path in sorted(PACKAGE.rglob("*.py")):
        for name in re.findall(r"^class ([A-Z]\w*)", path.read_text(), re.MULTILINE):
            places.setdefault(name, []).append(str(path.relative_to(PACKAGE)))
    assert {name: paths for name, paths in places.items() if len(paths) > 1} == {}


def test_lockfiles_have_hashes_and_no_urls() -> None:
    package_lock = json.loads((ROOT / "frontend" / "package-lock.json").read_text())
    assert [name for name, entry in package_lock["packages"].items() if "resolved" in entry] == []
    for name in ("run.txt", "dev.txt"):
        text = (ROOT / "requirements" / name).read_text()
        assert "://" not in text
        for requirement in re.split(r"\n(?=[a-z])", text.split("make lock\n")[1].strip()):
            assert "--hash=sha256:" in requirement


@pytest.mark.parametrize("name", ["Makefile", "Dockerfile", "start.py", "tests/support/pythons.py"])
def test_locked_packages_are_installed_without_resolving_them_again(name: str) -> None:
    installs = [line for line in (ROOT / name).read_text().splitlines() if "--require-hashes" in line]
    assert installs and all("--no-deps" in line for line in installs)


@pytest.mark.parametrize("lock", ["run", "dev"])
def test_every_dependency_is_locked(lock: str) -> None:
    wanted = list(PROJECT["project"]["dependencies"])
    if lock == "dev":
        wanted += PROJECT["project"]["optional-dependencies"]["dev"]
    locked = set(re.findall(r"^([a-z0-9_.-]+)==", (ROOT / "requirements" / f"{lock}.txt").read_text(), re.M))
    names = {match[0].lower() for line in wanted if (match := re.match(r"[A-Za-z0-9_.-]+", line))}
    assert names - locked == set()


def test_nothing_advises_to_install_the_projects_name() -> None:
    """On PyPI, `orrery` belongs to an unrelated package, and `orrery-k8s` is not published."""
    advice = re.compile(r"""(\b(pip3?|pipx|uv)\b[\w -]* (install|add|run)|uvx)( -\S+)* [\\'"]*orrery\b|\borrery\[""")
    texts = tracked("*.md", "backend/*.py", "backend/*.html", "frontend/src/text/*", "Makefile", "Dockerfile")
    assert [path.name for path in texts if advice.search(path.read_text())] == []


def test_a_site_finds_its_licence_under_the_distributions_name() -> None:
    from orrery.site.build.licences import OWN_NAME

    assert PROJECT["project"]["name"] == OWN_NAME


def test_the_minimum_versions_have_what_the_server_needs() -> None:
    from orrery.server.remote.cluster import OLDEST_RAY

    assert PROJECT["project"]["optional-dependencies"]["ray"] == ["ray>={}.{}".format(*OLDEST_RAY)]
    (uvicorn,) = (line for line in PROJECT["project"]["dependencies"] if line.startswith("uvicorn>="))
    assert tuple(map(int, uvicorn.partition(">=")[2].split("."))) >= (0, 50, 1)


def test_build_requirements_are_also_development_dependencies() -> None:
    build = set(PROJECT["build-system"]["requires"])
    assert build <= set(PROJECT["project"]["optional-dependencies"]["dev"])


def test_generated_files_are_not_committed() -> None:
    assert tracked("static/build/*", "backend/orrery/machinery/data/*", "artifacts/*", "*/node_modules/*") == []
    assert tracked("uv.lock") == []
