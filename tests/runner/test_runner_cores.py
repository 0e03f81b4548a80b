"""The number of usable cores follows a container's CPU quota. The cgroup trees are laid out in a temporary folder."""

import os
import re
from pathlib import Path

import pytest

import orrery
from orrery.runner.process.cores import usable_cores

MACHINE = 16
V2 = "30 24 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw\n"
V1 = "35 30 0:31 {} /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct\n"


@pytest.fixture
def cores_with(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(MACHINE), raising=False)

    def count(groups, mounts, limits):
        files = {"proc/self/cgroup": groups, "proc/self/mountinfo": f"24 1 8:1 / / rw - ext4 /dev/sda rw\n{mounts}"}
        for name, text in (files | {f"sys/fs/cgroup/{name}": text for name, text in limits.items()}).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(f"{text.strip()}\n")
        return usable_cores(tmp_path)

    return count


@pytest.mark.parametrize(("limit", "cores"), [
    ("200000 100000", 2), ("200000 50000", 4), ("250000 100000", 3), ("1000 100000", 1), ("6400000 100000", MACHINE),
    ("max 100000", MACHINE), ("", MACHINE), ("100000", MACHINE), ("100000 0", MACHINE), ("0 100000", MACHINE),
])
def test_a_quota_is_rounded_up_and_never_exceeds_the_machine(cores_with, limit, cores):
    assert cores_with("0::/", V2, {"cpu.max": limit}) == cores


@pytest.mark.parametrize(("outer", "inner"), [(300, "max"), (300, 800), (800, 300)])
def test_the_lowest_quota_of_nested_groups_counts(cores_with, outer, inner):
    limits = {"pods/cpu.max": f"{outer} 100", "pods/a/cri:1/cpu.max": f"{inner} 100", "pods/b/cpu.max": "100 100"}
    assert cores_with("0::/pods/a/cri:1", V2, limits) == 3


@pytest.mark.parametrize(("quota", "cores"), [("150000", 2), ("-1", MACHINE)])
@pytest.mark.parametrize(("mounted", "folder"), [
    ("/", r"ci\x2d1/job"), (r"/ci\134x2d1", "job"), (r"/ci\134x2d1/job", "."),
])
def test_a_v1_quota_is_found_whichever_group_is_mounted(cores_with, mounted, folder, quota, cores):
    groups = "4:cpu,cpuacct:/ci\\x2d1/job\n3:cpuset:/other\n0::/"
    limits = {f"cpu,cpuacct/{folder}/cpu.cfs_quota_us": quota, f"cpu,cpuacct/{folder}/cpu.cfs_period_us": "100000"}
    assert cores_with(groups, V1.format(mounted), limits) == cores


def test_the_quota_of_a_group_that_the_process_is_not_in_is_ignored(cores_with):
    assert cores_with("0::/../other", V2, {"cpu.max": "100 100"}) == MACHINE


def test_unreadable_files_and_lines_do_not_hide_other_quotas(cores_with):
    limits = {"job/cpu.max/is-a-directory": "", "cpu.max": "400 100"}
    assert cores_with("nonsense\n0::/job", f"nonsense\n{V2}", limits) == 4


@pytest.mark.parametrize(("reported", "cores"), [(8, 8), (None, 1)])
def test_a_system_without_cgroups_or_affinity_uses_all_its_cores(tmp_path, monkeypatch, reported, cores):
    monkeypatch.delattr(os, "sched_getaffinity", raising=False)
    monkeypatch.setattr(os, "cpu_count", lambda: reported)
    assert usable_cores(tmp_path) == cores


def test_no_other_module_counts_the_cores():
    counting = re.compile(rb"cpu_count\(|sched_getaffinity|ProcessPoolExecutor\(\)")
    files = Path(orrery.__file__).parent.rglob("*.py")
    assert [file.name for file in files if counting.search(file.read_bytes())] == ["cores.py"]
