"""Saves a run or a lesson as an HTML file, and opens that from the disk."""

from pathlib import Path

from browser_stage import Stage
from playwright.sync_api import Browser


def save(stage: Stage, button: str, folder: Path) -> Path:
    with stage.page.expect_download() as saved:
        stage.part(button).click()
    saved.value.save_as(folder / "saved.html")
    return folder / "saved.html"


def opened(chromium: Browser, file: Path, *, held: bool = False) -> Stage:
    context = chromium.new_context(locale="en-US", offline=True, viewport={"width": 1280, "height": 720})
    stage = Stage(context.new_page(), None, False)
    context.on(
        "request",
        lambda asked: asked.url.startswith((file.as_uri(), "data:", "blob:")) or stage.errors.append(asked.url),
    )
    if held:
        stage.time.hold()
    stage.page.goto(file.as_uri())
    return stage
