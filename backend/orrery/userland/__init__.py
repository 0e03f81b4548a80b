"""A small shell and common programs, for containers, probes, hooks and ``kubectl exec``.

interpreter   runs a script, or one command, in virtual time; ``lookup``: finds a command by its name
tokens        splits a script into words and operators (pure); ``grammar`` makes a syntax tree of them (pure)
compound      if, while, for, case; ``redirects``: redirections
expansion     variables, ``$(...)``, file names; ``arithmetic``, ``conditions``: ``test`` and ``[[`` (pure)
builtins      the shell's own commands; ``escapes``: what a backslash means in their texts (pure)
tools         programs: ls, touch, env, tail -f ...; ``text``: grep, sed, awk and similar filters; ``paths``: programs
              that find and compare files; ``runners``: programs that run others; ``columns``: paste, split and
              similar; ``system``: programs that describe the machine; ``archives``: tar
applets       which programs an image contains
servers       server programs, and clients such as redis-cli that check them
files         the files that a container sees; ``folders``: those that can be mounted; ``profiles``: AppArmor and
              seccomp (pure); ``identity``: its user, and permissions (pure); ``accounts``: id, chmod;
              ``users``: those that the container knows; ``switching``: su, useradd
file_servers  commands wait while an NFS server is gone; ``mounting``: mount and umount
kernel_tools  sysctl, ipcs; ``kernel``: its version
stress        programs that use CPU time and memory; ``host_tools``: chroot into a node, and its commands
context       what the container provides to a shell; ``memory``: how much its programs may hold
inputs        what commands read; ``terminal``: what a person types; ``conversation``: a shell that reads its commands
windows       PowerShell and cmd
patterns      grep patterns, matched in linear time

Unknown programs are not found, as in a real container. Users' own images are assumed to contain every program.
"""

from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import Folder
from orrery.userland.shell.builtins import PROGRAMS, sleep_ns
from orrery.userland.shell.context import Context, Io, Write
from orrery.userland.shell.flow import NotFound
from orrery.userland.shell.inputs import Interrupted, LineInput, LiveInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.shell.lookup import SHELLS
from orrery.userland.shell.terminal import ContainerTerminal
from orrery.userland.system.hardware import Hardware

__all__ = [
    "PROGRAMS",
    "SHELLS",
    "Context",
    "ContainerFiles",
    "Folder",
    "Hardware",
    "ContainerTerminal",
    "Interrupted",
    "LineInput",
    "LiveInput",
    "Io",
    "NotFound",
    "Shell",
    "Write",
    "sleep_ns",
]
