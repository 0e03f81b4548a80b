"""Installation explains its failures in one sentence, and the recipes for GitHub and Docker are valid."""

import json
import os
import re
import runpy
import shutil
import subprocess
import sys
import tarfile

import pytest
import yaml
from command_lines import parsed
from live_server import ROOT
from manual import blocks_of

from orrery.bench.ports import free_port

WORKFLOW = ROOT / ".github/workflows/systems.yml"


@pytest.fixture(scope="module")
def build():
    return runpy.run_path(ROOT / "hatch_build.py")


@pytest.mark.parametrize(("system", "remedy"), [("darwin", "brew"), ("win32", "winget"), ("linux", "package manager")])
def test_an_old_python_gets_the_remedy_for_its_system(system, remedy, build):
    build["get_metadata_hook"]()
    with pytest.raises(SystemExit, match=f"3.14, not .*{remedy}"), pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "platform", system)
        patch.setattr(sys, "version_info", (3, 13, 6))
        build["get_metadata_hook"]()


def test_make_gives_a_mac_no_advice_for_debian(tmp_path):
    (tmp_path / "uname").write_text("#!/bin/sh\necho Darwin\n")
    (tmp_path / "uname").chmod(0o755)
    command = ["make", "-C", ROOT, "run", "PYTHON=false", f"VENV={tmp_path}/venv"]
    path = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}
    said = subprocess.run(command, env=os.environ | path, capture_output=True, text=True, check=False).stderr
    assert "brew install" in said and "apt-get" not in said


@pytest.mark.parametrize(("tool", "output", "remedy"), [
    ("npm", "npm error code ENOTFOUND", '$env:npm_config_registry="URL"'),
    ("npm", "npm error code SELF_SIGNED_CERT_IN_CHAIN", "$env:NODE_EXTRA_CA_CERTS"),
    ("pip", "(from versions: none)", "$env:PIP_INDEX_URL"), ("uv", "Failed to download `x/cpython-3.14`", "winget"),
    ("npm", "src/a.ts: Unexpected token", "npm failed"), ("uv", "there is no version of a==1", "is filtered"),
    ("uv", "cause: failed to symlink file from a to b", "own disk"), ("npm", "npm error syscall symlink", "own disk"),
])
def test_an_installers_failure_has_a_remedy_for_powershell(tool, output, remedy, build, monkeypatch):
    monkeypatch.setattr(sys, "platform", "win32")
    assert remedy in build["diagnosis"](output, tool)


def copy_installers(folder):
    for name in ("start.py", "hatch_build.py", "Makefile", "pyproject.toml", "requirements/run.txt", ".python-version",
                 "frontend/package.json", "backend/orrery/machinery/extract.py",
                 "backend/orrery/translations/ko.po"):
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, folder / name)


@pytest.mark.parametrize("name", ["C#", "why?"])
def test_a_path_in_which_the_page_cannot_be_built_is_named(name, tmp_path):
    copy_installers(tmp_path / name)
    with pytest.raises(SystemExit, match=f"contains '[{name[-1]}]': rename"):
        runpy.run_path(tmp_path / name / "hatch_build.py")["make_bundle"]()


@pytest.mark.parametrize("command", [[sys.executable, "start.py"], ["make", "run"]], ids=["uv", "make"])
def test_wsl_leaves_the_environment_of_windows_alone(command, tmp_path):
    copy_installers(tmp_path)
    (tmp_path / ".venv/Scripts").mkdir(parents=True)
    (tmp_path / ".venv/pyvenv.cfg").write_text("home = C:")
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode != 0 and "give Windows and WSL a clone each" in done.stderr
    assert sorted(os.listdir(tmp_path / ".venv")) == ["Scripts", "pyvenv.cfg"]


def test_make_explains_an_environment_whose_python_is_gone(tmp_path):
    copy_installers(tmp_path)
    (tmp_path / ".venv/bin").mkdir(parents=True)
    for name in ("python", "python3"):
        (tmp_path / ".venv/bin" / name).symlink_to(tmp_path / "uninstalled")
    command = ["make", "run", f"PYTHON={sys.executable}"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode != 0 and ".venv could not be created: delete that folder" in done.stderr


@pytest.mark.integration
def test_make_replaces_an_environment_of_an_older_python(tmp_path):
    copy_installers(tmp_path)
    (tmp_path / ".venv/bin").mkdir(parents=True)
    for name in ("pyvenv.cfg", "run.stamp", "bin/python", "bin/python3.11"):
        (tmp_path / ".venv" / name).touch()
    subprocess.run(["make", ".venv/run.stamp", f"PYTHON={sys.executable}", "PIP=true"], cwd=tmp_path, check=True)
    assert subprocess.check_output([tmp_path / ".venv/bin/python", "-V"], text=True).split()[1] in sys.version
    assert (tmp_path / ".venv/run.stamp").exists() and not (tmp_path / ".venv/bin/python3.11").exists()


@pytest.mark.parametrize("name", [
    "Dockerfile", "README.md", "README.ko.md", "hatch_build.py", "pyproject.toml", "docs/start/install.md",
    ".github/workflows/weekly-tests.yml", ".github/workflows/searches.yml",
])
def test_a_file_that_names_a_python_names_the_one_in_use(name):
    named = re.findall(r"(?i)python[ :@.=>\"]+(3\.\d+)", (ROOT / name).read_text())
    assert set(named) == {(ROOT / ".python-version").read_text().strip()}


@pytest.mark.integration
def test_a_blocked_registry_gives_one_sentence(tmp_path):
    copy_installers(tmp_path)
    (tmp_path / ".venv/bin").mkdir(parents=True)  # left by a failed attempt
    blocked = {"UV_DEFAULT_INDEX": f"http://127.0.0.1:{free_port()}", "UV_HTTP_RETRIES": "0", "UV_NO_CACHE": "1"}
    done = subprocess.run(
        ["uv", "run", "start.py"], cwd=tmp_path, env=os.environ | blocked, capture_output=True, text=True, check=False
    )
    assert done.returncode == 1 and "Traceback" not in done.stderr
    assert done.stderr.splitlines()[-1].startswith("orrery: error: the Python package index cannot be reached")
    assert blocked["UV_DEFAULT_INDEX"] in (tmp_path / "build/install.log").read_text()
    as_make_does = [tmp_path / ".venv/bin/python", "hatch_build.py", "pip", "--version"]
    assert subprocess.call(as_make_does, cwd=tmp_path) == 0


@pytest.mark.integration
@pytest.mark.needs("actionlint")
def test_the_workflows_are_valid():
    subprocess.run(["actionlint", *WORKFLOW.parent.iterdir()], check=True)


def test_the_image_has_the_manuals_sources(build):
    copied = " ".join(re.findall(r"(?m)^COPY (.*) \S+$", (ROOT / "Dockerfile").read_text())).split()
    sent = re.findall(r"(?m)^!(.*)$", (ROOT / ".dockerignore").read_text())
    for name in (each.partition("/")[0] for each in build["MANUAL"]):
        assert name in copied and name in sent


@pytest.mark.integration
@pytest.mark.needs("git")
def test_the_source_package_has_everything_that_a_wheel_is_built_from(build, tmp_path):
    command = [sys.executable, "-m", "hatchling", "build", "--target", "sdist", "--directory", tmp_path]
    subprocess.run(command, cwd=ROOT, check=True)
    with tarfile.open(next(tmp_path.iterdir())) as package:
        packed = {name.partition("/")[2] for name in package.getnames()}
    sources = ["backend", "frontend", "static", "hatch_build.py", *build["MANUAL"]]
    needed = subprocess.check_output(["git", "ls-files", *sources], cwd=ROOT, text=True).splitlines()
    assert needed and [name for name in needed if name not in packed] == []


def test_the_workflow_runs_the_readmes_test_commands_on_three_systems():
    job = yaml.safe_load(WORKFLOW.read_text())["jobs"]["test"]
    assert [each.partition("-")[0] for each in job["strategy"]["matrix"]["os"]] == ["ubuntu", "macos", "windows"]
    documented = re.findall(r"(?m)^(.*test) +#", "".join(blocks_of(ROOT / "README.md", "sh")))
    assert [step["run"] for step in job["steps"] if "run" in step] == documented


def test_dockers_default_command_shows_the_demo_to_a_class():
    (command,) = re.findall(r"(?m)^CMD (.*)$", (ROOT / "Dockerfile").read_text())
    options = parsed("orrery", json.loads(command)).params
    assert options["demo"] and options["is_class"]


@pytest.mark.parametrize("page", ["docs/start/install.md", "docs/workloads/kubectl.md"])
def test_the_powershell_commands_are_those_for_other_shells(page):
    (powershell,) = blocks_of(ROOT / page, "powershell")
    translated = re.sub(r'\$env:(\w+) = "(.*)"', r"export \1=\2", powershell)
    translated = translated.replace("Scripts;$env:", "bin:$").replace("\\", "/")
    assert translated in blocks_of(ROOT / page, "sh")
