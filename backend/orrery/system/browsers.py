"""Opens the user's browser, and finds and connects to a Chrome that Orrery controls."""

import os
import shutil
import subprocess
import sys
import webbrowser
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from orrery.system.addresses import is_wsl

BROWSERS = (
    "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "microsoft-edge",
    "chromium-headless-shell",
    *(
        os.path.expanduser(f"{folder}/{name}.app/Contents/MacOS/{name}")
        for name in ("Google Chrome", "Microsoft Edge", "Chromium") for folder in ("/Applications", "~/Applications")
    ),
    *(
        os.path.join(os.environ[folder], program)
        for program in (r"Google\Chrome\Application\chrome.exe", r"Microsoft\Edge\Application\msedge.exe")
        for folder in ("PROGRAMFILES", "PROGRAMFILES(X86)", "LOCALAPPDATA") if folder in os.environ
    ),
)
INSTALL_BROWSER = {
    "win32": "'winget install Google.Chrome'", "darwin": "'brew install --cask google-chrome'",
}.get(sys.platform, "'sudo apt install chromium' on Debian")
POWERSHELL_FROM_WSL = "/mnt/c/Windows/System32/WindowsPowerShell/v1.0/powershell.exe"


def open_in_browser(address: str) -> None:
    """Opens a page if there is a screen. Under WSL it uses the Windows browser, unless BROWSER names another."""
    if is_wsl() and not os.environ.get("BROWSER") and _open_from_wsl(address):
        return
    has_screen = sys.platform != "linux" or is_wsl() or any(map(os.environ.get, ("DISPLAY", "WAYLAND_DISPLAY")))
    if has_screen:
        webbrowser.open(address)


def _open_from_wsl(address: str) -> bool:
    """Asks Windows to open a page. The address travels in a variable, so PowerShell never reads it as code."""
    program = shutil.which("powershell.exe") or POWERSHELL_FROM_WSL
    with suppress(OSError):
        return subprocess.call(
            [program, "-NoProfile", "-NonInteractive", "-Command", "Start-Process $env:ORRERY_PAGE"],
            env=os.environ | {"ORRERY_PAGE": address, "WSLENV": "ORRERY_PAGE"},
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
        ) == 0
    return False


def with_devtools_pipes(command: Sequence[str], requests: int, replies: int) -> tuple[list[str], dict[str, Any]]:
    """Returns a command and Popen options that make Chrome speak its DevTools protocol over two descriptors."""
    command = [*command, "--remote-debugging-pipe"]
    if sys.platform == "win32":
        import msvcrt

        handles = [msvcrt.get_osfhandle(each) for each in (requests, replies)]
        for handle in handles:
            os.set_handle_inheritable(handle, True)
        command.append(f"--remote-debugging-io-pipes={handles[0]},{handles[1]}")
        command += ["--do-not-de-elevate", "--edge-skip-compat-layer-relaunch"]  # a relaunch would lose the pipes
        startup = subprocess.STARTUPINFO(lpAttributeList={"handle_list": handles})
        return command, {"startupinfo": startup, "stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL}
    if os.geteuid() == 0:
        command.append("--no-sandbox")  # Chrome refuses to run its sandbox as root
    # Chrome reads from descriptor 3 and writes to descriptor 4.
    shell = ["sh", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null', "sh"]
    return [*shell, *command], {"stdin": requests, "stdout": replies}
