"""Starts Python processes so that none of them imports code from the current folder, which may hold anybody's files.

This is imported before the current folder is excluded, so it imports only what Python has already loaded.
"""

import os
import sys

PACKAGE_HOME = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))


def python_command(module: str, *arguments: str) -> list[str]:
    """Returns the command that runs a module with this process's Python."""
    return [sys.executable, "-P", "-m", module, *arguments]


def exclude_current_folder() -> None:
    """Removes the current folder from the import path of this process and of those that libraries start for it."""
    os.environ["PYTHONSAFEPATH"] = "1"
    if "PYTHONPATH" in os.environ:  # `PYTHONPATH=$PYTHONPATH:/x` may leave an empty entry, which means "."
        entries = os.environ["PYTHONPATH"].split(os.pathsep)
        os.environ["PYTHONPATH"] = os.pathsep.join(each for each in entries if os.path.normpath(each) != os.curdir)
    try:
        here = os.getcwd()
    except OSError:  # it has been deleted
        return
    if here != PACKAGE_HOME:
        sys.path[:] = [each for each in sys.path if os.path.abspath(each) != here]


def folder_for_ray() -> str:
    """Returns a harmless folder to be in while connecting: Ray puts the current one on its workers' import path."""
    return os.path.dirname(sys.executable)
