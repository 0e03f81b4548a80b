"""A program that grows ends inside the simulation, and the real process stays small."""

import gzip
import tracemalloc
from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab
from shell_lab import ShellLab
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.images.apps.databases.sql import SqlEngine, SqlError
from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import text_of
from orrery.node.containerd.log import MAX_CHARACTERS, MAX_LINE, Log
from orrery.run.simulation import Simulation
from orrery.userland.files.folders import MAX_ENTRIES
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import LineInput
from orrery.userland.system.memory import MAX_OF_MACHINE, ProgramMemory

DOUBLING = "a=x; while true; do a=$a$a; done"


def large(doublings: int) -> str:
    return f"a=x; for i in $(seq {doublings}); do a=$a$a; done; "


MIB, KIB_4 = large(20), large(12)
GROWING = {
    "a variable": DOUBLING,
    "appending": MIB + "while true; do b+=$a; done",
    "many variables": MIB + "while true; do i=$((i+1)); export v$i=$a; done",
    "an array": KIB_4 + 'l=($a); while true; do l+=("${l[@]}"); done',
    "arguments": KIB_4 + 'set -- $a; while true; do set -- "$@" "$@"; done',
    "an array of letters": 'l=(x); while true; do l=("${l[@]}" "${l[@]}"); done',
    "one word": MIB + "echo " + "$a" * 1000,
    "a replacement": MIB + "b=${a//x/" + "y" * 1000 + "}",
    "substitution": MIB + "b=$(while true; do echo $a; done)",
    "yes": "a=$(yes)",
    "braces": "echo {1..999999999}",
    "braces with a prefix": MIB + "echo $a{1..9999}",
    "printf": "f=%999s; for i in $(seq 17); do f=$f$f; done; printf $f",
    "a line in a pipe": MIB + "while true; do echo -n $a; done | grep y",
    "sort": MIB + "while true; do echo $a; done | sort",
    "what a program reads": MIB + "while true; do echo $a; sleep 1; done | tac",
    "sed": "echo x | sed '" + ";".join(["s/x/" + "x" * 9000 + "/g"] * 2) + "'",
    "awk": MIB + "echo $a | awk '{print " + "$0 " * 50 + "}'",
    "awk's arrays": KIB_4 + "awk -v a=$a 'BEGIN {while (1) l[i++] = a i}'",
    "sed's hold space": "echo x | sed ':a;H;g;ba'",
    "cut": MIB + "seq -s, 1000 | cut -d, -f1- --output-delimiter=$a",
    "a line of zeros": "tail /dev/zero",
    "xargs": MIB + "echo $a | xargs -I _ echo " + "_" * 500,
    "gunzip": "zcat /bomb.gz",
    "a function": "f() { f; }; f",
    "a function in a condition": "f() { if true; then while true; do a=$(f); done; fi; }; f",
    "a script": "echo 'sh /tmp/s' > /tmp/s; sh /tmp/s",
    "eval": "a='eval $a'; eval $a",
    "pipes": "f() { f | f; }; f",
    "a job": f"({DOUBLING}) & wait",
    "many jobs": "for j in $(seq 20); do (" + large(19) + "sleep 100) & done; wait",
    "a Python text": "python3 -c 'a = \"x\"\nwhile True: a += a'",
    "a Python list": "python3 -c 'l = []\nwhile True: l.append(\"x\" * 100000)'",
    "nested Python lists": "python3 -c 'l = [\"x\" * 999]\nwhile True: l = [l, l]'",
    "Python's replace": "python3 -c 'a = \"x\" * 99999\nprint(a.replace(\"x\", a))'",
    "Python's rounding": "python3 -c 'print(round(5, -999999999))'",
    "Python's formats": "python3 -c 'print(\"%999999999d\" % 1)'",
}
BOMB = text_of(gzip.compress(bytes(1 << 20), mtime=0)) * 200


def exhaustion(script: str, memory: ProgramMemory | None = None) -> list[str]:
    """Runs a script until its container would be killed, or for a minute; returns why it would."""
    reasons: list[str] = []
    memory = memory or ProgramMemory()
    lab = ShellLab("python:3.13", {"/bomb.gz": BOMB}, memory=memory)

    def exhausted(reason: str) -> None:
        reasons.append(reason)
        for task in (main, *lab.context.tasks):
            task.kill()

    memory.on_exhausted = exhausted
    main = lab.kernel.spawn(lab.shell().execute(["bash", "-c", script], Io(len, len, LineInput())), name="main")
    lab.kernel.run_for(60 * SECOND)
    main.kill()
    return reasons


@pytest.mark.integration
@pytest.mark.parametrize("name", GROWING)
def test_whatever_grows_exhausts_the_memory_before_it_takes_much(name: str) -> None:
    tracemalloc.start()
    try:
        reasons = exhaustion(GROWING[name])
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert reasons and reasons[0].startswith("out of memory: a simulated")
    assert peak < 50 << 20


@pytest.mark.parametrize("script", [
    MIB + "for i in $(seq 5); do echo $a | cat | md5sum & done; wait",
    "f() { if [ $1 -gt 0 ]; then f $(($1 - 1)); fi; }; f 30",
    "for i in $(seq 300); do echo $i | md5sum; done; echo ${999999999}",
    "python3 -c 'l = list(range(9999))\nfor i in range(50): print(len(l), sum(l))'",
])
def test_large_but_finite_programs_run(script: str) -> None:
    assert exhaustion(script) == []


def test_the_containers_of_a_node_share_a_limit_that_spares_small_ones() -> None:
    assert "of a node" in exhaustion(MIB, ProgramMemory(of_machine=lambda: MAX_OF_MACHINE + 1))[0]
    assert exhaustion(KIB_4, ProgramMemory(of_machine=lambda: MAX_OF_MACHINE + 1)) == []


@pytest.mark.integration
def test_a_file_has_its_whole_size_and_a_folder_becomes_full() -> None:
    lab = ShellLab()
    lab.run(large(18) + "for i in 1 2 3 4; do echo -n $a >> /tmp/f; done")
    assert lab.files.size("/tmp/f") == 1 << 20
    code, printed = lab.run(large(18) + "set -e; for i in $(seq 99); do echo $a > /tmp/f$i; done")
    assert (code, printed) == (1, "sh: write error: No space left on device\n")
    assert lab.run("dd if=/dev/zero of=/tmp/zeros bs=1M count=1")[0] == 0 and lab.files.size("/tmp/zeros") == 1 << 20
    lab.files.folder_at("/shared").update({f"/{at}": "" for at in range(MAX_ENTRIES)})
    assert lab.run("touch /shared/more; mkdir /shared/more")[1].count("No space left on device") == 2


def test_a_log_keeps_only_its_end() -> None:
    log = Log(ShellLab().host)
    for _ in range(30):
        log.write("x" * 200_000 + "\n")
        log.write_error("y" * 200_000)
    assert MAX_CHARACTERS / 2 < sum(len(line) for _, line in log.lines()) <= MAX_CHARACTERS
    assert len(log.begun[1]) == MAX_LINE


def test_one_statement_cannot_multiply_a_table() -> None:
    engine = SqlEngine({"shop": {"t": {"columns": ["a"], "rows": [["x" * 100] for _ in range(2000)]}}}, {})
    for statement in (f"update t set a = '{'x' * 30_000}'", f"select {'a, ' * 1000}a from t"):
        with pytest.raises(SqlError, match="bigger than"):
            SqlEngine(engine.tables, {}).run(statement, "shop")


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    return KubeletLab()


def shell(script: str, **more: Any) -> dict[str, Any]:
    return kube.container("main", image="busybox", command=["sh", "-c", script], **more)


@pytest.mark.parametrize(("name", "script", "limits"), [
    ("limited", DOUBLING, {"memory": "64Mi"}), ("free", DOUBLING, {}), ("job", f"({DOUBLING}) | md5sum & sleep 99", {}),
])
def test_a_container_that_grows_is_oomkilled_and_its_neighbour_is_not(
    lab: KubeletLab, name: str, script: str, limits: dict[str, str]
) -> None:
    lab.pod(f"beside-{name}", shell("sleep 9999"))
    lab.pod(name, shell(script, resources={"limits": limits}), restartPolicy="Never")
    lab.until(name, "OOMKilled")
    assert lab.lines(name) == ["out of memory: a simulated program may hold at most 4 MiB"]
    lab.until(f"beside-{name}", "Running")
    assert lab.container(f"beside-{name}")["restartCount"] == 0


@pytest.mark.integration
def test_files_that_grow_have_the_symptom_of_their_medium(lab: KubeletLab) -> None:
    mounts, begin = [{"name": "v", "mountPath": "/v"}], large(18)
    lab.pod("disk", shell(begin + "for i in $(seq 9); do echo $a >> /v/f; done; sleep 999", volumeMounts=mounts),
            volumes=[{"name": "v", "emptyDir": {"sizeLimit": "2Mi"}}], terminationGracePeriodSeconds=1)
    lab.pod("tmpfs", shell(begin + "while true; do i=$((i+1)); echo $a > /v/$i; done", volumeMounts=mounts),
            volumes=[{"name": "v", "emptyDir": {"medium": "Memory"}}], restartPolicy="Never")
    lab.until("tmpfs", "OOMKilled")
    lab.run(20)
    assert "Evicted" in lab.reasons("disk")


def test_variables_that_double_each_other_do_not_start(lab: KubeletLab) -> None:
    env = [{"name": "V0", "value": "x"}, *({"name": f"V{n + 1}", "value": f"$(V{n})$(V{n})"} for n in range(25))]
    lab.pod("env", shell("sleep 99", env=env))
    lab.until("env", "CreateContainerConfigError")
    assert any("argument list too long" in event for event in lab.events("env"))


@pytest.mark.integration
def test_databases_with_too_much_data_say_so() -> None:
    terminal = TerminalClient(Simulation(1, default_config()))
    terminal.run("kubectl run cache --image=redis --restart=Never; kubectl run db --image=mysql --restart=Never "
                 "--env=MYSQL_ALLOW_EMPTY_PASSWORD=1 --env=MYSQL_DATABASE=shop")
    terminal.wait(40)
    fill = large(14) + "set -e; for i in $(seq 99); do "
    terminal.run(f"kubectl exec cache -- sh -c '{fill} redis-cli rpush l $a; done'")
    terminal.run("kubectl exec db -- mysql shop -e 'create table t (a text)'")
    printed = terminal.run(f"kubectl exec db -- sh -c '{fill} mysql shop -e \"insert into t values ($a)\"; done'")
    assert "No space left on device" in printed
    assert terminal.run("kubectl exec db -- mysql shop -e 'select count(*) from t'").split()[-1] == "63"
    assert "OOMKilled" in terminal.run("kubectl get pod cache")
