"""The table of commands, and the messages and exit codes for errors."""

import contextlib
import importlib
import keyword
import os
import sys
from collections.abc import Sequence

import click

from orrery import __version__
from orrery.server.remote.cluster import RemoteError
from orrery.system.console import escape_unprintable_output, expanded, is_closed_pipe
from orrery.system.features import NeedsUnix, require_unix

# Name and summary in `orrery --help`. The command itself is `command` in orrery/cli/commands/<name>.py.
COMMANDS = {
    "serve": "Start the server, which serves the page and the Kubernetes API.",
    "lesson": "Write, check and export lessons and exercises.",
    "grade": "Grade students' exercise hand-ins.",
    "class": "List and delete classes, with their students, votes and exam results.",
    "site": "Build a static site that runs a cluster in each visitor's browser.",
    "runs": "List, open, rename and delete the server's earlier runs.",
    "run": "Run a cluster at full speed without a browser, and print a JSON summary.",
    "replay": "Replay a saved run and verify its trace digest.",
    "explain": "Show where the scheduler would place Pods, and why, without a cluster.",
    "check": "Find out what would break your own application, from its manifests or a dump.",
    "kubeconfig": "Print the kubeconfig of the running server.",
    "chaos": "Test Raft, etcd, the scheduler, API servers or whole clusters with random faults.",
    "bench": "Run side-by-side benchmarks on this machine.",
    "atlas": "Play every atlas scene without a browser, and count how many pass.",
}
UNIX_ONLY = ("site", "check", "chaos", "bench")

BAD_INPUT = 2
INTERNAL_ERROR = 70  # EX_SOFTWARE of sysexits.h
INTERRUPTED = 130
TRACEBACK = "ORRERY_TRACEBACK"  # environment variable: show the traceback of an internal error


class Commands(click.Group):
    """A group that imports a command when it is used."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        return list(COMMANDS)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in COMMANDS:
            return None
        if cmd_name in UNIX_ONLY:
            require_unix(f"'orrery {cmd_name}'")
        module = importlib.import_module(f"orrery.cli.commands.{cmd_name}{'_' * keyword.iskeyword(cmd_name)}")
        command: click.Command = module.command
        return command

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        with formatter.section("Commands"):
            formatter.write_dl(list(COMMANDS.items()))


@click.command(cls=Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 110})
@click.version_option(__version__, prog_name="orrery")
def application() -> None:
    """A Kubernetes cluster simulator in your browser.

    Every component uses its real algorithm, on simulated machines and in virtual time. `orrery serve` shows the cluster
    in a browser; `orrery run` runs it without one. The same seed, configuration and script produce the same trace, byte
    for byte, on any machine.

    While `orrery serve` runs, the manual is at http://localhost:8000/manual/.
    """


def run(arguments: Sequence[str]) -> int:
    """Runs one command. Returns 0, 1 for a failed check, 2 for wrong input, 70 for an internal error, 130 after
    Ctrl-C."""
    if sys.stdout is None or sys.stderr is None:  # closed by the parent process
        nowhere = open(os.devnull, "w")  # noqa: SIM115  # for as long as the process lives
        sys.stdout, sys.stderr = sys.stdout or nowhere, sys.stderr or nowhere
    escape_unprintable_output()
    try:
        code = application.main(expanded(arguments), prog_name="orrery", standalone_mode=False)
        sys.stdout.flush()
        return code if isinstance(code, int) else 0
    except click.exceptions.NoArgsIsHelpError as help_wanted:
        help_wanted.show()
        return BAD_INPUT
    except click.UsageError as mistake:
        place = mistake.ctx.command_path if mistake.ctx else "orrery"
        return _refuse(f"{place}: {mistake.format_message()} See '{place} --help'.")
    except click.ClickException as mistake:
        return _refuse(f"orrery: {mistake.format_message()}")
    except NeedsUnix as refusal:
        return _refuse(f"orrery: {refusal}")
    except RemoteError as error:
        return _refuse(f"orrery: {error}.")
    except (KeyboardInterrupt, click.Abort):
        return INTERRUPTED
    except OSError as error:
        _forget_output()
        if is_closed_pipe(error):  # `orrery run … | head`
            return 0
        place = f" ({error.filename})" if error.filename else ""
        return _refuse(f"orrery: cannot write the result{place}: {error.strerror or error}.")
    except MemoryError:
        return _refuse("orrery: not enough memory: use a smaller input or cluster.")
    except Exception as error:
        if os.environ.get(TRACEBACK):
            raise
        _refuse(
            f"orrery: internal error: {type(error).__name__}: {' '.join(str(error).split())[:300]}. Set {TRACEBACK}=1 "
            "to see the traceback."
        )
        return INTERNAL_ERROR


def _refuse(sentence: str) -> int:
    with contextlib.suppress(OSError):
        click.echo(sentence, err=True)
    return BAD_INPUT


def _forget_output() -> None:
    """Discards output that could not be written, so that Python does not try again at exit."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
