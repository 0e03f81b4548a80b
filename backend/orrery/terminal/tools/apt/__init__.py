"""apt and dpkg on a host, for the packages kubeadm, kubectl and kubelet.

sources     the repositories that a host names, and what it knows of them
installing  update, install, upgrade and apt-mark
queries     madison, policy, list and dpkg -l
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.kernel import DiskFull
from orrery.records.locks import OPEN
from orrery.terminal.command import Invocation
from orrery.terminal.context import ShellState, Tool
from orrery.terminal.tools.apt import installing, queries
from orrery.terminal.tools.apt.sources import AptCall, AptFailure
from orrery.userland.options import OptionSyntax, UsageError

_FAILED = 100
_CHANGES = {"update": installing.update, "install": installing.install, "upgrade": installing.upgrade}
_CHANGING = (
    "-y|--assume-yes|--yes -q|--quiet[=] --allow-change-held-packages --allow-downgrades -s|--dry-run --reinstall"
)
_HARMLESS = "--no-install-recommends --only-upgrade"
_VERBOSE = "-V|--verbose-versions"
_Verb = Callable[[AptCall], Awaitable[None]]
_PROGRAMS: dict[str, tuple[OptionSyntax, dict[str, _Verb]]] = {
    "apt": (
        OptionSyntax(
            f"{_CHANGING} -a|--all-versions --installed --upgradeable|--upgradable", harmless=_HARMLESS,
            diagnostics=_VERBOSE,
        ),
        {**_CHANGES, "list": queries.listing, "policy": queries.policy, "show": queries.show},
    ),
    "apt-get": (OptionSyntax(_CHANGING, harmless=_HARMLESS, diagnostics=_VERBOSE), {**_CHANGES}),
    "apt-cache": (
        OptionSyntax("-a|--all-versions"), {"madison": queries.madison, "policy": queries.policy, "show": queries.show}
    ),
    "apt-mark": (OptionSyntax(), {"hold": installing.mark, "unhold": installing.mark, "showhold": queries.held}),
}


def _tool(program: str) -> Tool:
    syntax, verbs = _PROGRAMS[program]

    async def run(shell: ShellState, invocation: Invocation) -> int:
        options = syntax.read([program, *invocation.arguments])
        options.report_diagnostics(invocation.stderr)
        verb = "".join(options.rest[:1])
        if verb not in verbs:
            raise UsageError(f"command '{verb}' is unknown or not simulated; supported: {', '.join(verbs)}")
        try:
            await verbs[verb](AptCall(shell, invocation, options))
        except AptFailure as failure:
            invocation.stderr(f"{failure}\n")
            return _FAILED
        except DiskFull:
            invocation.stderr("E: You don't have enough free space in /var/cache/apt/archives/.\n")
            return _FAILED
        return 0

    def complete(shell: ShellState, words: list[str], current: str) -> list[str]:
        return [word for word in (("kubeadm", "kubectl", "kubelet") if words else verbs) if word.startswith(current)]

    return Tool(OPEN, run, complete, reads_terminal=True)


TOOLS = {**{program: _tool(program) for program in _PROGRAMS}, "dpkg": Tool(OPEN, queries.dpkg)}
