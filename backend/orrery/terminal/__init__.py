"""The terminal of the page: a shell inside the simulation, whose commands are clients of the cluster.

A typed line is an input of the run, like every other action. Commands are coroutines of a simulated process: they use
the simulated network and virtual time. Their output goes to the page.

terminal    all sessions of a run, behind the kernel's inbox
session     one session: its prompt, the typed lines, and its shell, which is that of `orrery.userland`
surroundings  what that shell finds on a host; it starts programs as tasks of their process
command     the arguments, input and output of a command; `context` the session that the shell's own commands use
commands    every command by its name
tools       the commands of a host: journalctl, systemctl, crictl …
etcdctl     etcd's client, its tools for files, and backups; `kubectl/` the API server's client
kinds       how each kind of object is described, and shown on the page
journal     each host's journal; `files` the files of a session, and those on its host's disk
downloads   files on the internet, which the page fetches; `public_files` their addresses
typed_command  what a command has printed and changed; `history_expansion`: !! and the like
carried_session  what an undo takes along
completion  Tab completion
programs    what `kubectl exec` can run in the control plane's Pods
"""

from orrery.terminal.completion import Completion
from orrery.terminal.session import PromptKind, SessionObserver
from orrery.terminal.terminal import MAX_LINE, Terminal

__all__ = ["MAX_LINE", "SessionObserver", "Completion", "PromptKind", "Terminal"]
