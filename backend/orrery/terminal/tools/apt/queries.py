"""What is installed, and what could be: apt-cache, apt list and show, apt-mark showhold, dpkg."""

from __future__ import annotations

from fnmatch import fnmatchcase

from orrery.cluster import packages
from orrery.cluster.packages import KubernetesVersion
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState
from orrery.terminal.tools.apt.sources import AptCall, AptFailure
from orrery.userland.options import OptionSyntax, UsageError

_DPKG = OptionSyntax("-l|--list --get-selections")
_DESCRIPTIONS = {
    "kubeadm": "Command-line utility for administering a Kubernetes cluster",
    "kubectl": "Command-line utility for interacting with a Kubernetes cluster",
    "kubelet": "Node agent for Kubernetes clusters",
}
_LEGEND = """Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version      Architecture Description
+++-==============-============-============-=================================
"""


async def madison(call: AptCall) -> None:
    for name in _named(call):
        for version in call.available():
            call.say(f"{name:>10} | {version.of_package:>10} | {packages.repository(version.minor)}  Packages")


async def policy(call: AptCall) -> None:
    for name in _named(call):
        own, available = call.installed[name].version, call.available()
        call.say(f"{name}:", f"  Installed: {own.of_package}", f"  Candidate: {call.candidate(name).of_package}",
                 "  Version table:")
        for version in _versions(call, name):
            priority = 500 if version in available else 100
            call.say(f" {'***' if version == own else '   '} {version.of_package} {priority}")
            if version in available:
                call.say(f"        500 {packages.repository(version.minor)}  Packages")
            if version == own:
                call.say("        100 /var/lib/dpkg/status")


async def show(call: AptCall) -> None:
    shows_all = "all-versions" in call.options or call.options.command == "apt-cache"
    for name in _named(call):
        for version in _versions(call, name)[:None if shows_all else 1]:
            call.say(f"Package: {name}", f"Version: {version.of_package}", "Architecture: amd64",
                     f"Description: {_DESCRIPTIONS[name]}", "")


async def listing(call: AptCall) -> None:
    options = call.options
    for pattern in call.names:
        if not _matching(list(call.installed), [pattern]):
            call.require(pattern)
    call.say("Listing...")
    for name in _matching(call.upgradable() if "upgradable" in options else list(call.installed), call.names):
        own, newest, available = call.installed[name].version, call.candidate(name), call.available()
        one = own if "installed" in options else newest
        for version in _versions(call, name) if "all-versions" in options else [one]:
            origins = ",".join(["unknown"] * (version in available) + ["now"] * (version == own))
            state = f" [upgradable from: {own.of_package}]" if version == newest else ""
            if version == own:
                state = f" [installed,upgradable to: {newest.of_package}]" if newest > own else " [installed]"
            call.say(f"{name}/{origins} {version.of_package} amd64{state}")


async def held(call: AptCall) -> None:
    call.say(*(name for name in _matching(list(call.installed), call.names) if call.installed[name].is_held))


async def dpkg(shell: ShellState, invocation: Invocation) -> int:
    options = _DPKG.read(["dpkg", *invocation.arguments])
    if len(options.values) != 1:
        raise UsageError("only dpkg -l and dpkg --get-selections are simulated")
    installed = packages.installed(shell.services.config, shell.host)
    if unknown := [pattern for pattern in options.rest if not _matching(list(installed), [pattern])]:
        raise UsageError(f"package '{unknown[0]}' is unknown or not simulated; supported: {', '.join(installed)}")
    invocation.stdout(_LEGEND if "list" in options else "")
    for name in _matching(list(installed), options.rest):
        version, is_held = installed[name]
        invocation.stdout(
            f"{'h' if is_held else 'i'}i  {name:<14} {version.of_package:<12} {'amd64':<12} {_DESCRIPTIONS[name]}\n"
            if "list" in options else f"{name}\t\t\t\t\t\t{'hold' if is_held else 'install'}\n"
        )
    return 0


def _named(call: AptCall) -> list[str]:
    if not call.names:
        raise AptFailure("E: No packages found")
    for name in call.names:
        call.require(name)
    return call.names


def _versions(call: AptCall, name: str) -> list[KubernetesVersion]:
    return sorted({call.installed[name].version, *call.available()}, reverse=True)


def _matching(names: list[str], patterns: list[str]) -> list[str]:
    return [name for name in names if not patterns or any(fnmatchcase(name, pattern) for pattern in patterns)]
