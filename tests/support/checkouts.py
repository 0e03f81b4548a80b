"""Copies of the checkout, for tests that build or install in one."""

import shutil

from live_server import ROOT


def copy_checkout(folder):
    """Copies the sources and the built page, without environments and other output, and returns the folder."""
    def left_out(parent, names):
        output = (".", "build", "artifacts", "dist") if parent == str(ROOT) else ()
        return [name for name in names if name in ("node_modules", "__pycache__") or name.startswith(output)]

    shutil.copytree(ROOT, folder, ignore=left_out)
    shutil.copy(ROOT / ".python-version", folder)
    return folder
