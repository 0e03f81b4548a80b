"""`make dist` builds four files. The zipped site and the lecture open in a browser without Python."""

import shutil
import subprocess

import pytest
from browser_stage import Stage
from checkouts import copy_checkout
from live_server import ROOT
from site_visits import until_live, visitor
from static_host import hosted

from orrery import __version__


@pytest.mark.integration
def test_the_site_and_the_lecture_of_a_release_run(chromium, headless, tmp_path):
    copy, venv = copy_checkout(tmp_path / "checkout"), ROOT / ".venv"
    make = ["make", "dist", f"VENV={venv}", f"--assume-old={venv}/dev.stamp", f"ARGS=--browser {headless}"]
    subprocess.run(make, cwd=copy, check=True)
    files = {path.name.partition(__version__)[2]: path for path in (copy / "dist").iterdir()}
    assert sorted(files) == ["-lecture.html", "-py3-none-any.whl", "-site.zip", ".tar.gz"]

    shutil.unpack_archive(files["-site.zip"], tmp_path / "host")
    with hosted(tmp_path / "host/orrery-site") as address:
        site = visitor(chromium, address, service_workers="block")
        site.page.goto(address)
        until_live(site)
        site.page.goto(f"{address}manual/")
        site.page.locator("main").get_by_role("link", name="Troubleshooting").wait_for()

    lecture = Stage(chromium.new_context(locale="en-US", offline=True).new_page(), None, False)
    lecture.page.goto(files["-lecture.html"].as_uri())
    lecture.part("saved-teach").click()
    lecture.part("scene-say").wait_for()
    assert site.errors == lecture.errors == []
