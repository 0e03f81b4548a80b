"""The programs that tests need besides Python. Without one a test is skipped, but in CI it fails."""

import os
import shutil
import sys
from pathlib import Path
from typing import NoReturn

import pytest
from real_tools import FOLDER, USUAL_VERSION

PACKAGES = {
    "WebKitWebDriver": "webkit2gtk-driver", "column": "bsdextrautils", "envsubst": "gettext-base", "pgrep": "procps",
    "ip": "iproute2", "zbarimg": "zbar-tools",
    "promtool": "prometheus", "xvfb-run": "xvfb", "kubectl": "kubernetes-client", "etcd": "etcd-server",
    "etcdctl": "etcd-client", "x86_64-w64-mingw32-ld": "binutils-mingw-w64-x86-64",
}
"""Debian's, where the name differs."""
FROM_CONDA = ("actionlint", "micromamba")


def extend_path() -> None:
    """The tests' own kubectl comes before the machine's, which may have any version."""
    folders = [FOLDER / USUAL_VERSION, os.environ["PATH"], Path(sys.executable).parent, "/usr/sbin"]
    os.environ["PATH"] = os.pathsep.join(map(str, folders))


def program(name: str) -> str:
    """Its path."""
    remedy = "install it from conda-forge" if name in FROM_CONDA else f"on Debian, install {PACKAGES.get(name, name)}"
    return shutil.which(name) or lacks(name, remedy)


def lacks(name: str, remedy: str) -> NoReturn:
    reason = f"this machine has no {name}: {remedy}"
    if os.environ.get("CI") and name not in os.environ.get("ORRERY_MAY_LACK", "").split():
        pytest.fail(reason)
    pytest.skip(reason)
