"""Turns PNG frames into an MP4 or a GIF with ffmpeg."""

import shutil
import subprocess
import tempfile
from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import click

from orrery.cli.headless import last_line, started


class ClipFormat(NamedTuple):
    name: str
    encoder: str
    fps: int
    longest_minutes: int


# A GIF counts time in hundredths of a second, so it cannot have 30 frames per second.
FORMATS = {".mp4": ClipFormat("MP4", "libx264", 30, 10), ".gif": ClipFormat("GIF", "gif", 20, 3)}
INSTALL = "'sudo apt install ffmpeg' on Debian or Ubuntu, 'brew install ffmpeg' on macOS"
H264 = (
    "-vf", "scale=out_color_matrix=bt709:flags=accurate_rnd,format=yuv420p", "-colorspace", "bt709",
    "-color_primaries", "bt709", "-color_trc", "iec61966-2-1", "-c:v", "libx264", "-preset", "veryfast", "-crf", "18",
    "-movflags", "+faststart",
)


def check_ffmpeg(kind: ClipFormat) -> None:
    """Raises ClickException unless ffmpeg is installed and can write this format."""
    if not shutil.which("ffmpeg"):
        raise click.ClickException(f"ffmpeg was not found: install it to export clips ({INSTALL}).")
    listed = subprocess.run(["ffmpeg", "-encoders"], capture_output=True, stdin=subprocess.DEVNULL, check=False)
    if kind.encoder.encode() not in listed.stdout.split():
        raise click.ClickException(f"your ffmpeg lacks the {kind.encoder} encoder: install a full build ({INSTALL}).")


def encode(frames: Iterable[bytes], fps: int, output: Path) -> None:
    """The output's suffix selects the format. Raises ClickException."""
    piped = ("-f", "image2pipe", "-c:v", "png", "-framerate", str(fps), "-i", "-")
    if output.suffix == ".mp4":
        return _ffmpeg([*piped, *H264, f"file:{output}"], frames)
    # The palette depends on all frames. In a single pass, ffmpeg would hold them all in memory.
    with tempfile.TemporaryDirectory() as folder:
        film, palette = f"{folder}/film.mov", f"{folder}/palette.png"
        _ffmpeg([*piped, "-c:v", "qtrle", "-g", "100000", film], frames)
        _ffmpeg(["-i", film, "-vf", "palettegen=stats_mode=diff", "-update", "1", palette])
        _ffmpeg(["-i", film, "-i", palette, "-lavfi", "paletteuse=dither=none:diff_mode=rectangle", f"file:{output}"])


def _ffmpeg(arguments: Sequence[str], frames: Iterable[bytes] = ()) -> None:
    command = ["ffmpeg", "-nostdin", "-y", "-v", "error", "-xerror", *arguments]
    with started(command, stdin=subprocess.PIPE, bufsize=0) as (process, errors):
        assert process.stdin is not None
        with suppress(BrokenPipeError), process.stdin:
            for frame in frames:
                while frame:
                    frame = frame[process.stdin.write(frame) :]
        if process.wait():
            raise click.ClickException(f"ffmpeg could not write the clip: {last_line(errors)}.")
