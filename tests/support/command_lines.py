"""Checks command lines of the manual without running them: `python command_lines.py docker run --rm orrery serve`.

Each program reads its whole line, so a misspelt option, a wrong value or a missing file is an error.
"""

import argparse
import re
import sys
import tomllib
from collections.abc import Sequence
from importlib import import_module
from pathlib import Path

import click

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = {"orrery": ("orrery.cli.application", "application"), "ray": ("ray.scripts.scripts", "cli")}


class WrongLine(Exception):
    """The command would not work."""


def parsed(program: str, arguments: Sequence[str]) -> click.Context:
    """The options and arguments of a click program's command. Raises click.ClickException."""
    module, name = PROGRAMS[program]
    command: click.Command = getattr(import_module(module), name)
    context = command.make_context(program, [*arguments])
    while isinstance(command, click.Group) and (rest := [*context._protected_args, *context.args]):
        name, found, rest = command.resolve_command(context, rest)
        assert found is not None
        command, context = found, found.make_context(name, rest, parent=context)
    return context


def check_pip(arguments: Sequence[str]) -> None:
    """`pip install`: of this checkout and its extras. On PyPI the project's name belongs to another package."""
    parser = argparse.ArgumentParser()
    parser.add_argument("command", choices=["install"])
    parser.add_argument("what")
    what = parser.parse_args(arguments).what
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    extras = [f".[{extra}]" for extra in project["optional-dependencies"]]
    if what not in (".", *extras):
        raise WrongLine(f"there is no {what}")


def check_uv(arguments: Sequence[str]) -> None:
    """`uv run start.py`, with --test or the options of `orrery serve`."""
    if [*arguments[:2]] != ["run", "start.py"]:
        raise WrongLine("uv is only used to run start.py")
    if [*arguments[2:]] != ["--test"]:
        check("orrery", ["serve", *arguments[2:]])


def check_docker(arguments: Sequence[str]) -> None:
    """`docker build`, and `docker run` of the image: its volume, the published ports, and orrery's own options."""
    parser = argparse.ArgumentParser()
    commands = parser.add_subparsers(dest="command", required=True)
    build = commands.add_parser("build")
    build.add_argument("-t", dest="image", choices=["orrery"])
    build.add_argument("folder", choices=["."])
    run = commands.add_parser("run")
    for option in ("--user", "-e", "-w"):
        run.add_argument(option)
    run.add_argument("--rm", action="store_true")
    run.add_argument("-p", dest="ports", action="append", default=[])
    run.add_argument("-v", dest="volumes", action="append", default=[])
    run.add_argument("image", choices=["orrery"])
    run.add_argument("arguments", nargs=argparse.REMAINDER)
    given = parser.parse_args(arguments)
    image = (ROOT / "Dockerfile").read_text()
    if given.command == "run":
        served = parsed("orrery", given.arguments or ["serve", "--class"]).params
        ports = {str(served.get("port")), str(served.get("kube_port")), "2379"}
        if unserved := {port.rpartition(":")[2] for port in given.ports} - ports:
            raise WrongLine(f"the server does not listen on {unserved}")
        folders = (volume.rpartition(":")[2] for volume in given.volumes)
        if any(f"VOLUME {folder}\n" not in image and folder != given.w for folder in folders):
            raise WrongLine(f"the image has no volume at {given.volumes}")


def check_make(arguments: Sequence[str]) -> None:
    """`make`: only the targets that `make help` lists, and variables that the Makefile reads."""
    makefile = (ROOT / "Makefile").read_text()
    listed = re.findall(r"^([a-z-]+):.* ## ", makefile, re.MULTILINE)
    variables = [f"{name}=" for name in re.findall(r"\$\(([A-Z]+)\)", makefile)]
    if unknown := {word for word in arguments if not word.startswith(tuple(variables))} - {*listed}:
        raise WrongLine(f"make has no {unknown}")


def check(program: str, arguments: Sequence[str]) -> None:
    """Raises an exception if the line is wrong."""
    if program == "pip":
        check_pip(arguments)
    elif program == "uv":
        check_uv(arguments)
    elif program == "docker":
        check_docker(arguments)
    elif program == "make":
        check_make(arguments)
    else:
        context = parsed(program, arguments)
        for option in context.command.params:
            given = context.params[str(option.name)] if option.metavar == "FILE" else None
            for file in given if isinstance(given, tuple) else filter(None, [given]):
                if not Path(file).exists():
                    raise WrongLine(f"there is no {file}")


if __name__ == "__main__":
    try:
        check(sys.argv[1], sys.argv[2:])
    except click.ClickException as error:
        sys.exit(f"{' '.join(sys.argv[1:])}: {error.format_message()}")
