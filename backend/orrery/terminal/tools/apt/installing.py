"""update, install, upgrade and apt-mark. A kubelet that is running keeps its version until it is restarted."""

from __future__ import annotations

from fnmatch import fnmatchcase

from orrery.cluster import packages
from orrery.cluster.packages import InstalledPackage, KubernetesVersion
from orrery.kernel import SECOND, Address, ConnectionRefused, Host, RpcError, sleep
from orrery.node.system.kubelet_package import install_package
from orrery.terminal.tools.apt.sources import LISTS, AptCall, AptFailure, list_file
from orrery.terminal.tools.asking import confirmed
from orrery.userland.options import UsageError

_READING = ("Reading package lists... Done", "Building dependency tree... Done", "Reading state information... Done")
_OWN_FLAGS = "/etc/default/kubelet"
_UNREACHABLE = "Could not connect to pkgs.k8s.io:443, connection timed out"
_OF_THE_SYSTEM = (
    "apt-transport-https", "bash-completion", "ca-certificates", "cri-tools", "curl", "etcd-client", "gnupg", "gpg",
    "jq", "nano", "net-tools", "vim",
)


async def update(call: AptCall) -> None:
    if call.names:
        raise AptFailure("E: The update command takes no arguments")
    if "dry-run" in call.options:
        raise UsageError("update with --dry-run is not simulated")
    minors, disk = call.minors(), call.host.disk
    if minors and not await _is_online(call):
        failed = (f"W: Failed to fetch {packages.repository(minor)}/InRelease  {_UNREACHABLE}\n" for minor in minors)
        call.invocation.stderr("".join(failed) + "W: Some index files failed to download. They have been ignored, or "
                               "old ones used instead.\n")
        return
    found = {minor: packages.releases(call.config, minor) for minor in minors}
    for number, minor in enumerate(minors, 1):
        state = "Err" if not found[minor] else "Hit" if disk.exists(list_file(minor)) else "Get"
        call.say(f"{state}:{number} {packages.repository(minor)}  InRelease", *["  403  Forbidden"] * (state == "Err"))
    for path in disk.list(LISTS):
        disk.delete(path)
    for minor in filter(found.get, minors):
        stanzas = (f"Package: {name}\nVersion: {one.of_package}\n\n" for name in call.installed for one in found[minor])
        disk.install(list_file(minor), "".join(stanzas).encode())
    call.say(_READING[0])
    if missing := [packages.repository(minor) for minor in minors if not found[minor]]:
        raise AptFailure("\n".join(
            f"E: Failed to fetch {url}/InRelease  403  Forbidden\nE: The repository '{url}  InRelease' is not signed."
            for url in missing
        ))
    if call.options.command == "apt":
        count = len(call.upgradable())
        some = f"{count} package{'s' * (count > 1)} can be upgraded. Run 'apt list --upgradable' to see "
        call.say(*_READING[1:], some + ("them." if count > 1 else "it.") if count else "All packages are up to date.")


async def install(call: AptCall) -> None:
    call.say(*_READING)
    await _change(call, _asked(call))


async def upgrade(call: AptCall) -> None:
    call.say(*_READING, "Calculating upgrade... Done")
    asked = _asked(call)
    others = [name for name in call.upgradable() if name not in asked]
    held = [name for name in others if call.installed[name].is_held]
    _list(call, "The following packages have been kept back:", held)
    await _change(call, asked | {name: call.candidate(name) for name in others if name not in held})


async def mark(call: AptCall) -> None:
    """apt-mark hold and unhold."""
    holds = call.options.rest[0] == "hold"
    if not call.names:
        raise AptFailure("E: No packages found")
    for name in call.names:
        call.require(name)
    packages.record(call.host, call.installed | {
        name: call.installed[name]._replace(is_held=holds) for name in call.names
    })
    for name in call.names:
        if call.installed[name].is_held == holds:
            call.say(f"{name} was already {'set' if holds else 'not'} on hold.")
        else:
            call.say(f"{name} set on hold." if holds else f"Canceled hold on {name}.")


def _asked(call: AptCall) -> dict[str, KubernetesVersion]:
    """The versions that the arguments ask for, where they differ from the installed ones."""
    asked, missing = {}, []
    for word in call.names:
        name, has_version, pattern = word.partition("=")
        if word in _OF_THE_SYSTEM:
            call.say(f"{name} is already the newest version.")
            continue
        call.require(name)
        own = call.installed[name].version
        fitting = [one for one in (own, *call.available()) if not has_version or fnmatchcase(one.of_package, pattern)]
        if not fitting:
            missing.append(f"E: Version '{pattern}' for '{name}' was not found")
        elif max(fitting) == own and "reinstall" not in call.options:
            call.say(f"{name} is already the newest version ({own.of_package}).")
        else:
            asked[name] = max(fitting)
            if has_version and pattern != asked[name].of_package:
                origin = f"isv:kubernetes:core:stable:v1.{asked[name].minor}:pkgs.k8s.io [amd64]"
                call.say(f"Selected version '{asked[name].of_package}' ({origin}) for '{name}'")
    if missing:
        raise AptFailure("\n".join(missing))
    return asked


async def _change(call: AptCall, wanted: dict[str, KubernetesVersion]) -> None:
    names, before = sorted(wanted), call.installed
    held = [name for name in names if before[name].is_held]
    older = [name for name in names if wanted[name] < before[name].version]
    left = len([name for name in call.upgradable() if name not in wanted])
    _list(call, "The following held packages will be changed:", held)
    _list(call, "The following packages will be upgraded:", [name for name in names if name not in older])
    _list(call, "The following packages will be DOWNGRADED:", older)
    downgraded = f"{len(older)} downgraded, " if older else ""
    call.say(f"{len(names) - len(older)} upgraded, 0 newly installed, {downgraded}0 to remove and {left} not upgraded.")
    if "dry-run" in call.options:
        call.say(*(f"Inst {name} [{before[name].version.of_package}] ({wanted[name].of_package})" for name in names))
    elif names:
        await _get_consent(call, changes_held=bool(held), downgrades=bool(older))
        await _unpack(call, {name: wanted[name] for name in names})


async def _get_consent(call: AptCall, *, changes_held: bool, downgrades: bool) -> None:
    options = call.options
    if "yes" in options or call.is_silent:
        if downgrades and "allow-downgrades" not in options:
            raise AptFailure("E: Packages were downgraded and -y was used without --allow-downgrades.")
        if changes_held and "allow-change-held-packages" not in options:
            raise AptFailure("E: Held packages were changed and -y was used without --allow-change-held-packages.")
    elif (changes_held or downgrades or options.rest[0] == "upgrade") and not await confirmed(
        call.invocation, "Do you want to continue? [Y/n]", default=True
    ):
        raise AptFailure("Abort.")


async def _unpack(call: AptCall, wanted: dict[str, KubernetesVersion]) -> None:
    """dpkg takes the hold from a package that it installs."""
    if not await _is_online(call):
        raise AptFailure(
            f"E: Failed to fetch {packages.repository(max(wanted.values()).minor)}  {_UNREACHABLE}\n"
            "E: Unable to fetch some archives, maybe run apt-get update or try with --fix-missing?"
        )
    for number, (name, version) in enumerate(wanted.items(), 1):
        call.say(f"Get:{number} {packages.repository(version.minor)}  {name} {version.of_package}")
    for name, version in wanted.items():
        call.say(f"Unpacking {name} ({version.of_package}) over ({call.installed[name].version.of_package}) ...")
        await sleep(SECOND)
        now = packages.installed(call.config, call.host)
        packages.record(call.host, now | {name: InstalledPackage(version, is_held=False)})
        if name == "kubelet":
            _install_kubelet(call.host, version)
    call.say(*(f"Setting up {name} ({version.of_package}) ..." for name, version in wanted.items()))


def _install_kubelet(host: Host, version: KubernetesVersion) -> None:
    """The file with the administrator's own flags stays."""
    flags = host.disk.read(_OWN_FLAGS)
    install_package(host, str(version))
    if flags is not None:
        host.disk.install(_OWN_FLAGS, flags)


def _list(call: AptCall, title: str, names: list[str]) -> None:
    if names:
        call.say(title, f"  {' '.join(names)}")


async def _is_online(call: AptCall) -> bool:
    """A host reaches the repository if it reaches the image registry, which is outside the cluster too."""
    try:
        await call.invocation.process.connect(Address(call.config.registry.name, 7), timeout_ns=30 * SECOND)
    except RpcError as error:
        return isinstance(error, ConnectionRefused)
    return True
