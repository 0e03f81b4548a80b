"""Nothing that a library takes from the machine, or from Python's version, enters a run."""

import gzip
import json
import os
import platform
import re
import subprocess
import sys
import zlib
import zoneinfo
from datetime import UTC, datetime, timedelta
from importlib.resources import files
from pathlib import Path

import library_results
import pytest
from pythons import ROOT, environment, installed

from orrery.machinery.cel.functions import _moment
from orrery.machinery.cel.values import CelError, Timestamp
from orrery.machinery.portable import formatted_time, gzipped, is_printable

pytestmark = pytest.mark.integration

EXPECTED = {
    "gzip": "1f8b0800000000000203cb2f2a4a2daa0400b31c887006000000",
    "CEL's sum": 0.9999999999999999,
    "PromQL's sum": 0.9999999999999999,
    "status": "Request Entity Too Large",
    "a character of Unicode 15": 1,
    "mapped address": "::ffff:102:304",
    "mapped network": "::ffff:102:300/120",
    "reverse name": "4.0.3.0.2.0.1.0.f.f.f.f.",
    "padding": "000000",
    "date": "1772600767 4  5 am MAR",
}
SIMULATED = "kernel raft machinery etcd client apiserver scheduler controllers node addons cluster etcd_api terminal"
UNPORTABLE = re.compile(
    r"\.phrase\b|\.isprintable\(|\.reverse_pointer|b64decode\(.*validate=True|\bZoneInfo\(|\.read_text\(\)"
    r"|\bstr\((ip_address|IPv6Address)\([a-z]|\.is_(private|global)\b"
)


@pytest.mark.parametrize("version", ["this", *installed()])
def test_libraries_give_the_same_results_with_every_python_and_time_zone(version: str) -> None:
    python, problem = (sys.executable, "") if version == "this" else environment(version)
    if problem:
        pytest.skip(f"Python {version}: {problem}")
    variables = {**os.environ, "PYTHONPATH": str(ROOT / "backend"), "TZ": "KST-9", "LC_ALL": "C"}
    assert json.loads(subprocess.check_output([python, library_results.__file__], env=variables)) == EXPECTED


def test_simulated_code_uses_the_portable_functions() -> None:
    paths = [path for name in SIMULATED.split() for path in (ROOT / "backend" / "orrery" / name).rglob("*.py")]
    found = [(path.name, use[0]) for path in paths if (use := UNPORTABLE.search(path.read_text()))]
    assert [name for name, _ in found] == ["portable.py"], f"{found}: see machinery/portable.py"


def test_cel_takes_time_zones_from_the_locked_package(tmp_path: Path) -> None:
    (tmp_path / "Asia").mkdir()
    for name in ("Asia/Seoul", "localtime"):
        (tmp_path / name).write_bytes(files("tzdata").joinpath("zoneinfo", "Europe", "Paris").read_bytes())
    zoneinfo.reset_tzpath([tmp_path])
    zoneinfo.ZoneInfo.clear_cache()
    try:
        assert _moment(Timestamp(0), "Asia/Seoul").hour == 9
        with pytest.raises(CelError, match="unknown time zone localtime"):
            _moment(Timestamp(0), "localtime")
    finally:
        zoneinfo.reset_tzpath()


@pytest.mark.parametrize("system", [0x13, 0xFF], ids=["macOS", "Python 3.13"])
def test_the_gzip_header_does_not_name_the_system(system: int, monkeypatch: pytest.MonkeyPatch) -> None:
    packed = bytearray.fromhex(str(EXPECTED["gzip"]))
    packed[9] = system
    for library in (gzip, zlib):
        monkeypatch.setattr(library, "compress", lambda *_, **__: bytes(packed))
    assert gzipped(b"orrery").hex() == EXPECTED["gzip"]


def test_what_is_packed_can_be_unpacked() -> None:
    assert gzip.decompress(gzipped(b"orrery" * 1000)) == b"orrery" * 1000


def test_printable_characters_are_those_of_unicode_14() -> None:
    """Later versions of Unicode only add to them."""
    printable = "".join(filter(is_printable, map(chr, range(0x110000))))
    assert printable.isprintable() and len(printable) == 144_516


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="it is compared with the GNU C library")
@pytest.mark.parametrize("flags", ["", "-", "_", "0", "^", "12", "_12", "-12", "012"])
def test_times_are_formatted_as_by_the_gnu_c_library(flags: str) -> None:
    for step in range(12):
        moment = datetime(2026, 12, 30, tzinfo=UTC) + timedelta(hours=step**3, seconds=67 * step)
        for letter in "aAbBcCdDeFgGhHIjklmMnprRStTuUVwWxXyY%" + ("PzZqE" if not flags else ""):
            assert formatted_time(moment, f"%{flags}{letter}") == moment.strftime(f"%{flags}{letter}"), letter
