"""`orrery replay`."""

import json
import os
import re
import time
from pathlib import Path

import click

from orrery.cli.options import plugin_option, read_plugins
from orrery.cli.progress import Progress
from orrery.cli.trace_file import trace_file
from orrery.kernel.units import SECOND

_CODE = re.compile(r"(?:.*run=)?([A-Za-z0-9_=-]{80,})")


@click.command()
@click.argument("file", type=click.Path(path_type=Path))
@plugin_option
@click.option("--trace", "trace_path", type=click.Path(path_type=Path), metavar="FILE",
              help="Write the trace to this file, one JSON object per line.")
def command(file: Path, plugins: tuple[Path, ...], trace_path: Path | None) -> int:
    """Replay a saved run as fast as possible and verify its trace digest.

    FILE is a run saved from the page. You can also pass a link to a run, or just the part after "run=". Progress goes
    to stderr. The last line on stdout is one JSON object:

    \b
      virtual_s  virtual seconds
      wall_s     real seconds
      events     trace events
      sha256     digest of the trace without translated sentences: the run's digest
      digest     same as sha256
      same       whether the file has the same digest

    You can also replay runs from other releases: the same actions happen at the same virtual times, but the result may
    differ. In that case "same" is false, stderr says why, and the exit code is 0. The exit code is 1 if the same
    release produces a different digest.
    """
    from orrery.cli.local_run import LocalRun
    from orrery.machinery.encoding.text import NotText, read_text
    from orrery.run.documents import RunError

    read_plugins(plugins)
    link = None if os.path.exists(file) else _CODE.fullmatch(str(file))
    code, name = (link[1], "the link") if link is not None else ("", str(file))
    try:
        document = code or read_text(file)
    except OSError as error:
        raise click.ClickException(f"{name} cannot be read: {error.strerror}.") from None
    except NotText as error:
        raise click.ClickException(f"{name}: {error}.") from None
    begin_s = time.perf_counter()
    with trace_file(trace_path, [file, *plugins]) as write, Progress() as progress:
        run = LocalRun()
        if write is not None:
            run.listen("trace", write)
        try:
            until_ns = run.ask("repeat", document=document)["until_ns"]
        except RunError as error:
            raise click.ClickException(f"{name}: {error}.") from None
        while (reached := run.ask("play"))["left"]:
            if progress.is_due():
                progress.say(f"{reached['now_ns'] / SECOND:,.0f} of {until_ns / SECOND:,.0f} virtual seconds")
        found = run.ask("digest")
    if found["same"] is False:
        click.echo(f"{name}: {found['difference']}.", err=True)
    click.echo(json.dumps({
        "virtual_s": reached["now_ns"] / SECOND, "wall_s": round(time.perf_counter() - begin_s, 3),
        "events": reached["events"], "sha256": found["digest"], "digest": found["digest"],
        "same": found["same"],
    }))
    return 1 if found["same"] is False and found["same_release"] else 0
