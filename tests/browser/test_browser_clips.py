"""Clips, rendered by a real browser and a real ffmpeg."""

import hashlib
import json
import os
import signal
import subprocess
import sys
from contextlib import suppress
from itertools import islice
from pathlib import Path

import psutil
import pytest
from live_server import ROOT
from playwright.sync_api import expect
from scene_frames import open_page
from waiting import HANG_S, until

from orrery.cli.application import run as orrery
from orrery.cli.clips.camera import open_camera
from orrery.cli.clips.lesson_clip import Look, open_film
from orrery.cli.exporting import find_source

pytestmark = pytest.mark.integration

SMALL = ROOT / "tests" / "classroom" / "transcripts" / "lesson.yaml"
CLOCKS = """<style>@keyframes move { to { left: 1000px } } p { position: fixed; left: 0; animation: move 1s linear }
</style><p id=box>.</p><script>
const calls = [], note = (name) => () => calls.push(`${name} ${performance.now()}`);
setTimeout(note('timeout'), 150); setInterval(note('interval'), 80); requestAnimationFrame(note('frame'));
clearTimeout(setTimeout(note('cleared'), 10));
</script>"""
ON_SCREEN = """({
  say: document.querySelector('[data-testid=scene-say]').innerText,
  revealed: document.querySelectorAll('[data-right=true], [data-tried=true]').length,
  controls: [...document.querySelectorAll('.button, progress, [data-testid=vote-count]')]
    .filter((each) => each.checkVisibility({ visibilityProperty: true })).length,
})"""


def test_timers_frames_and_css_animations_move_only_with_the_camera(headless, tmp_path):
    (tmp_path / "clocks.html").write_text(CLOCKS)
    with open_camera(headless) as camera:
        camera.open((tmp_path / "clocks.html").as_uri())
        for _ in range(2):
            camera.advance(100)
            assert camera.frame() == camera.frame()
        assert camera.run("calls") == ["interval 80", "frame 100", "timeout 150", "interval 160"]
        assert camera.run("box.offsetLeft") == 200


def test_a_slow_browser_renders_the_same_frames(headless):
    def digests(latency_ms):
        with open_film(find_source(Path("lecture"), 7), range(8, 9), Look("ko"), headless) as film:
            film.camera.tab.call(
                "Network.emulateNetworkConditions", offline=False, latency=latency_ms, downloadThroughput=-1,
                uploadThroughput=-1,
            )
            # The slow one takes each screenshot twice, so more real time passes between its frames.
            frames = (film.camera.frame() if latency_ms else frame for frame in film.frames(0, 10))
            return [hashlib.sha256(frame).hexdigest() for frame in islice(frames, 20)]

    fast = digests(0)
    assert len(set(fast)) > 5 and digests(200) == fast


def test_a_question_comes_before_its_answer_and_a_table_fills_row_by_row(headless):
    seen = []
    with open_film(find_source(SMALL, 7), range(1, 4), Look(), headless) as film:
        for at, shot in enumerate(film.shots):
            next(film.frames(at, 4))
            for _ in range(0, round(shot.moving_ms), 250):
                film.camera.advance(250)
            seen.append(tuple(film.camera.run(ON_SCREEN).values()))
    assert seen == [("Does it survive?", 0, 0), ("It survives.", 1, 0), *(("What works?", n, 0) for n in range(3))]
    question, answer, *_ = film.shots
    assert question.ms > 7000 and answer.ms > answer.moving_ms + 4000, "there is time to read both"


@pytest.mark.needs("ffmpeg")
@pytest.mark.parametrize(("name", "options", "wanted"), [
    ("a 100%: b.mp4", [], {"codec_name": "h264", "pix_fmt": "yuv420p", "r_frame_rate": "30/1", "height": 720}),
    ("a.gif", ["--size=1920x1080"], {"codec_name": "gif", "height": 1080}),
])
def test_the_command_writes_a_clip(name, options, wanted, headless, tmp_path):
    output = tmp_path / name
    assert orrery(["lesson", "export", "lecture", str(output), "--steps=1", f"--browser={headless}", *options]) == 0
    (stream,) = json.loads(subprocess.check_output(["ffprobe", "-show_streams", "-of", "json", output]))["streams"]
    assert wanted.items() <= stream.items() and float(stream["duration"]) > 2 and [*tmp_path.iterdir()] == [output]
    data = output.read_bytes()
    assert output.suffix == ".gif" or data.index(b"moov") < data.index(b"mdat")


def is_alive(process):
    with suppress(psutil.NoSuchProcess):
        return process.status() != psutil.STATUS_ZOMBIE


@pytest.mark.needs("ffmpeg")
@pytest.mark.parametrize(("victim", "number", "code", "problem"), [
    ("export", signal.SIGTERM, 130, "was interrupted"),
    ("--remote-debugging-pipe", signal.SIGKILL, 2, "stopped unexpectedly"),
    ("image2pipe", signal.SIGKILL, 2, "ffmpeg could not write"),
])
def test_a_stopped_export_keeps_the_old_file_and_leaves_no_process(victim, number, code, problem, headless, tmp_path):
    output = tmp_path / "clip.mp4"
    output.write_bytes(earlier := b"\0\0\0 ftypisom")
    command = [sys.executable, "-m", "orrery.cli", "lesson", "export", SMALL, output, "--seed=7", "--browser", headless]
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "backend")}
    with psutil.Popen(command, stderr=subprocess.PIPE, text=True, env=environment) as export:
        assert any(line.startswith("Rendered") for line in export.stderr)
        family = export.children(recursive=True)
        for process in [each for each in (export, *family) if is_alive(each) and victim in each.cmdline()]:
            with suppress(psutil.NoSuchProcess):
                process.send_signal(number)
        (said,) = (line for line in export.stderr if line.strip() and not line.startswith("Rendered"))
        assert problem in said and export.wait(HANG_S) == code
    until(lambda: not any(map(is_alive, family)), "all its processes have exited")
    assert [*tmp_path.iterdir()] == [output] and output.read_bytes() == earlier


def test_the_export_menu_shows_the_command_for_the_step_or_scene(chromium, live_server):
    def command_at(address):
        page = open_page(chromium)
        page.goto(f"{live_server.address}/?theme=dark&{address}")
        page.get_by_test_id("scene-say").wait_for()
        page.keyboard.press("Tab")
        page.get_by_test_id("present-save").click()
        page.get_by_test_id("present-save-list").get_by_role("button").last.click()
        return page.get_by_test_id("click-line")

    live_server.begin_again()
    expect(command_at("lang=ko#/present/leader-crash")).to_have_text(
        "orrery lesson export leader-crash leader-crash.mp4 --lang ko --theme dark --seed 7"
    )
    own = live_server.post("/api/lessons", {"text": SMALL.read_text()})[1]["id"]
    line = command_at(f"lang=en#/study/{own}/1/2")
    line.page.get_by_test_id("clip-file").fill("week 1.yaml")
    line.page.get_by_test_id("clip-format").select_option("gif")
    expect(line).to_contain_text("export 'week 1.yaml' 'week 1-2-3.gif' --steps 2-3 --lang en")
