"""``chroot``, as ``kubectl debug node/NAME`` invites to, and the tools for AppArmor on a node."""

from __future__ import annotations

from dataclasses import replace

from orrery.userland.files.interface import MISSING, NOT_PERMITTED
from orrery.userland.files.profiles import MAX_PROFILES, apparmor_profiles
from orrery.userland.image import ImageProfile
from orrery.userland.options import UsageError
from orrery.userland.shell.flow import NotFound
from orrery.userland.tools.call import ToolCall, operand_tool

# What is installed on a node.
NODE_IMAGE = ImageProfile(
    "orrery.dev/node", 0, cmd=("bash",), server=False, shell=True,
    tools=("ps", "top", "free", "ip", "ifconfig", "netstat", "ss", "uptime", "systemctl", "journalctl", "crictl",
           "apparmor_parser", "aa-status"),
)


@operand_tool(least=1, failure=125, mixed=False)
async def chroot(call: ToolCall) -> None:
    """In the root of the node, programs find the files and the commands that the node has for its own users."""
    context, root, (name, *command) = call.context, call.path(call.rest[0]), call.rest
    problem = MISSING if not call.files.is_folder(root) else "" if call.files.user.can("SYS_CHROOT") else NOT_PERMITTED
    if not call.check(problem, f"cannot change root directory to '{name}'"):
        return
    inner = replace(context, files=call.files.rooted(root), directory="/")
    if inner.files.exists("/etc/machine-id"):
        files, commands = context.node_tools()
        inner.image, inner.commands = NODE_IMAGE, {**context.commands, **commands}
        if files is not None and inner.files.mounted["/"].writable:
            inner.files = files.seen_by(call.files.user)
    try:
        call.status = await call.shell.within(inner).dispatch(command or ["/bin/sh"], call.io, last=True)
    except NotFound as error:
        call.fail(f"failed to run command '{error}': {MISSING}", f"can't execute '{error}': {MISSING}")
        call.status = 127


def _require_apparmor(call: ToolCall) -> None:
    if not call.files.exists("/sys/kernel/security/apparmor/profiles"):
        raise UsageError("apparmor filesystem is not mounted.")


@operand_tool("-R|--remove -r|--replace", harmless="-a|--add -q|--quiet -K|--skip-cache -W|--write-cache")
async def apparmor_parser(call: ToolCall) -> None:
    """Loads profiles into the kernel, or removes them."""
    _require_apparmor(call)
    loaded = call.context.profiles
    for name in call.rest or ["-"]:
        try:
            found = {} if (text := await call.read(name)) is None else apparmor_profiles(text)
        except ValueError as error:
            raise UsageError(f"AppArmor parser error for {name}: {error}") from None
        for title, profile in found.items():
            if "remove" in call:
                loaded.pop(title, None)
            elif title in loaded and "replace" not in call:
                call.fail(f'Unable to add "{title}".  Profile already exists; replace it with -r')
            elif title in loaded or len(loaded) < MAX_PROFILES:
                loaded[title] = profile
            else:
                call.fail(f"a simulated node may have at most {MAX_PROFILES} profiles; remove one with -R")


@operand_tool(most=0)
async def aa_status(call: ToolCall) -> None:
    _require_apparmor(call)
    loaded = call.context.profiles
    call.out(f"apparmor module is loaded.\n{len(loaded)} profiles are loaded.\n"
             + "".join(f"   {profile.title}\n" for _, profile in sorted(loaded.items())))
