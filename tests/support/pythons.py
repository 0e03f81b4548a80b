"""Creates an environment for every other installed Python from 3.14 on.

`make pythons` runs this file. It installs the locked dependencies once for each version, for example in
`build/pythons/3.15`. If that fails, `build/pythons/3.15.txt` has the reason.
"""

from __future__ import annotations

import hashlib
import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "build" / "pythons"
LOCK = ROOT / "requirements" / "run.txt"
MINORS = range(14, 30)


def installed() -> dict[str, str]:
    """The interpreters on the PATH and those of pyenv, by version, such as "3.15"."""
    kept = Path(os.environ.get("PYENV_ROOT") or Path.home() / ".pyenv") / "versions"
    found = {}
    for version in (f"3.{minor}" for minor in MINORS if minor != sys.version_info.minor):
        name = f"python{version}"
        on_path = shutil.which(name)
        for candidate in [*([on_path] if on_path else []), *map(str, sorted(kept.glob(f"{version}.*/bin/{name}")))]:
            if _is(candidate, version):
                found[version] = candidate
                break
    return found


def _is(python: str, version: str) -> bool:
    """Whether this interpreter runs and has that version: pyenv has commands for versions that are not enabled."""
    code = "import sys, venv; print('%d.%d' % sys.version_info[:2])"
    try:
        done = subprocess.run([python, "-c", code], capture_output=True, text=True, timeout=60, check=False)
    except (OSError, subprocess.TimeoutExpired):
        return False
    return done.stdout.strip() == version


def environment(version: str) -> tuple[Path, str]:
    """The path of the environment's Python, and the reason if there is none."""
    python = FOLDER / version / "bin" / "python"
    note = FOLDER / f"{version}.txt"
    if (FOLDER / version / _stamp()).exists():
        return python, ""
    return python, note.read_text() if note.exists() else "it has no environment yet: run `make pythons`"


def _stamp() -> str:
    return hashlib.sha256(LOCK.read_bytes()).hexdigest()[:16]


def _make(version: str, python: str) -> subprocess.Popen[str]:
    """Starts to create an environment and install the dependencies."""
    folder = FOLDER / version
    shutil.rmtree(folder, ignore_errors=True)
    install = (
        '"$0" -m venv "$1" && exec "$1/bin/python" -m pip install --quiet --disable-pip-version-check '
        '--no-compile --no-deps --require-hashes -r "$2"'
    )
    return subprocess.Popen(
        ["sh", "-c", install, python, str(folder), str(LOCK)], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
        text=True,
    )


def main() -> None:
    missing = {version: python for version, python in installed().items() if environment(version)[1]}
    if missing:
        print(f"Preparing Python {', '.join(missing)} for the tests, once.")
    FOLDER.mkdir(parents=True, exist_ok=True)
    for version, work in {version: _make(version, python) for version, python in missing.items()}.items():
        errors = work.communicate()[1].strip().splitlines()
        note = FOLDER / f"{version}.txt"
        if work.returncode == 0:
            note.unlink(missing_ok=True)
            (FOLDER / version / _stamp()).touch()
        else:
            note.write_text(f"its dependencies cannot be installed: {errors[-1] if errors else 'pip says nothing'}")


if __name__ == "__main__":
    main()
