"""The shell in containers: the output, duration and exit codes of typical scripts."""

import pytest
from shell_lab import ShellLab

from orrery.kernel import SECOND
from orrery.userland.shell.builtins import sleep_ns
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import LineInput


@pytest.mark.parametrize(
    ("script", "written"),
    [
        ('echo "$LEVEL $NODE"', "very worker-1\n"),
        ("echo '$LEVEL' \"a  b\" a  b", "$LEVEL a  b a b\n"),
        ("echo ${LEVEL} ${NONE:-other} ${LEVEL:+set} ${#LEVEL} ${NONE}.", "very other set 4 .\n"),
        ("name=a/web-1.yaml; echo ${name##*/} ${name%.yaml} ${name/web/db}", "web-1.yaml a/web-1 a/db-1.yaml\n"),
        ("i=0; while [ $i -lt 3 ]; do echo $i; i=$((i+1)); done", "0\n1\n2\n"),
        ("for i in 1 2; do for j in a b; do [ $j = b ] && continue 2; echo $i$j; done; done", "1a\n2a\n"),
        ("for i in $(seq 2 4) 7 8; do printf '%02d ' $i; done", "02 03 04 07 08 "),
        ("if [ -e /etc/hostname ] && [ ! -f /none ]; then cat /etc/hostname; else echo no; fi", "web\n"),
        ("[[ -e /none || $LEVEL == v* ]] && echo yes", "yes\n"),
        ("case $LEVEL in a|b) echo 1;; v*) echo 2;; *) echo 3;; esac", "2\n"),
        ("greet() { echo hello $1; return 3; }; greet you; echo $?", "hello you\n3\n"),
        ("echo $(echo a; echo b) `echo c`", "a b c\n"),
        ("echo hidden > /dev/null; echo seen >&2; echo gone 2>&1 >/dev/null", "seen\n"),
        ("echo one > /tmp/f; echo two >> /tmp/f; cat /tmp/f; wc -l < /tmp/f", "one\ntwo\n2\n"),
        ("cat <<EOF\nlevel $LEVEL\nEOF\necho end", "level very\nend\n"),
        ("printf 'b\\na\\nb\\n' | sort | uniq -c | awk '{print $2, $1}'", "a 1\nb 2\n"),
        ("yes | head -n 2", "y\ny\n"),
        ("echo 1 > /tmp/a; echo 2 > /tmp/b; tail -n 1 /tmp/a /tmp/b", "==> /tmp/a <==\n1\n\n==> /tmp/b <==\n2\n"),
        ("date -d @86400 +%F; date -d '2026-02-03 04:05:06' +%s", "1970-01-02\n1770091506\n"),
        ("seq 4 | xargs -n 2 echo; seq 2 | xargs -I % echo '<%>'", "1 2\n3 4\n<1>\n<2>\n"),
        ("printf 'a b' | cut -c3; printf 'a b' | awk '{print $1}'", "b\na\n"),
        ("timeout 2 sleep 9; echo $?; timeout 9 sleep 1; echo $?", "143\n0\n"),
        ("HOME=/data; echo ~ ~/x a~ '~'", "/data /data/x a~ ~\n"),
        ("cat <<< \"a  $LEVEL\"", "a  very\n"),
        ("echo a,b,c | cut -d, -f2,3 | tr a-z A-Z | sed 's/,/-/'", "B-C\n"),
        ("printf 'x=1\\ny=2\\n' | while IFS= read line; do echo \"<$line>\"; done", "<x=1>\n<y=2>\n"),
        ("env | grep LEVEL; printenv NODE LEVEL", "LEVEL=very\nworker-1\nvery\n"),
        ("export A=1; sh -c 'echo $A $0 $1' name first", "1 name first\n"),
        ("(cd /tmp; pwd); pwd", "/tmp\n/\n"),
        ("echo -e 'a\\tb'; echo -n c", "a\tb\nc"),
        ("trap 'echo bye' EXIT; echo hi", "hi\nbye\n"),
        ("mkdir -p /tmp/a && touch /tmp/a/1 /tmp/a/2 && ls /tmp/a && echo /tmp/a/*", "1\n2\n/tmp/a/1 /tmp/a/2\n"),
        ("sleep 1 & wait; echo done", "done\n"),
        ("echo first > /tmp/log & cat /tmp/log", "first\n"),
        ("echo a=1 > /tmp/c; sed -i 's/1/2/' /tmp/c; cat /tmp/c", "a=2\n"),
        ("echo x y z | awk '{print $3; print $1}'; expr 2 + 3", "z\nx\n5\n"),
        ("echo a b c | xargs -n 2 echo", "a b\nc\n"),
        ("cat /etc/none", "cat: can't open '/etc/none': No such file or directory\n"),
    ],
)
def test_a_script_has_the_same_output_as_in_a_real_shell(script: str, written: str) -> None:
    lab = ShellLab(files={"/etc/hostname": "web\n"})
    assert lab.run(script, LEVEL="very", NODE="worker-1")[1] == written


@pytest.mark.parametrize(
    ("script", "code", "took_s"),
    [
        ("sleep 5; exit 3", 3, 5),
        ("false && sleep 60", 1, 0),
        ("false || exit 7", 7, 0),
        ("for i in 1 2 3; do sleep 2; done; exit 4", 4, 6),
        ("set -e; false; sleep 60", 1, 0),
        ("! false; echo $?", 0, 0),
        ("no-such-program", 127, 0),
        ("sleep 1m & sleep 2", 0, 2),
        ("timeout 5 sleep 2", 0, 2),
        ("if then", 2, 0),
        ("echo 'unbalanced", 2, 0),
        ("", 0, 0),
    ],
)
def test_a_script_takes_realistic_time_and_returns_its_exit_code(script: str, code: int, took_s: int) -> None:
    lab = ShellLab()
    assert lab.run(script)[0] == code
    assert lab.took_s == pytest.approx(took_s, abs=0.1)


@pytest.mark.parametrize(("arguments", "seconds"), [
    (["30"], 30), (["1.5"], 1.5), (["2m"], 120), ([".5"], 0.5), (["1", "2s"], 3), (["inf"], None), (["infinity"], None),
])
def test_sleep_accepts_the_same_arguments_as_the_real_one(arguments: list[str], seconds: float | None) -> None:
    assert sleep_ns(arguments) == (None if seconds is None else int(seconds * SECOND))


def test_sleep_rejects_an_invalid_duration() -> None:
    assert ShellLab().run("sleep soon") == (1, "sleep: invalid time interval 'soon'\n")


@pytest.mark.parametrize("line", [
    "sleep inf", "tail -f /dev/null", "tail -n+1 -F /var/log/x", "while true; do sleep 9; done",
])
def test_endless_commands_never_return(line: str) -> None:
    with pytest.raises(TimeoutError):
        ShellLab().run(line, limit_s=100)


@pytest.mark.parametrize("script", [
    "while true; do :; done", ":(){ :|:& };:", "while true; do date >> /tmp/f; done",
    "i=1; while true; do i=$((i*9999999)); done",
])
def test_scripts_that_would_exhaust_a_machine_use_few_resources(script: str) -> None:
    lab = ShellLab()
    try:
        lab.run(script, limit_s=600)
    except TimeoutError:
        pass
    assert len(lab.context.tasks) <= 32
    assert len(lab.files.read("/tmp/f") or "") <= 256 * 1024


def test_tail_follows_what_another_process_appends() -> None:
    lab = ShellLab()
    script = "(for i in 1 2 3; do sleep 2; echo $i >> /shared/log; done) & tail -n+1 -F /shared/log"
    written: list[str] = []
    with pytest.raises(TimeoutError):
        lab.kernel.run(_run(lab, script, written), limit_ns=10 * SECOND)
    assert "".join(written).endswith("1\n2\n3\n")


async def _run(lab: ShellLab, script: str, written: list[str]) -> None:
    await lab.shell().run(script, Io(written.append, written.append, LineInput()))


def test_a_trap_runs_when_its_signal_arrives() -> None:
    lab, written = ShellLab(), list[str]()
    shell = lab.shell()
    lab.kernel.call_at(5 * SECOND, shell.take, "TERM")
    io = Io(written.append, written.append, LineInput())
    code = lab.kernel.run(shell.run("trap 'echo stopping; exit 0' TERM; while true; do sleep 2; done", io))
    assert (code, written) == (0, ["stopping\n"]) and lab.kernel.now_ns <= 7 * SECOND


def test_each_image_has_its_own_programs() -> None:
    assert ShellLab("nginx").run("ps")[0] == 127
    assert ShellLab("busybox").run("ps")[0] == 0
    assert ShellLab("nginx:alpine").run("ps")[0] == 0
    assert ShellLab("busybox").run("bash -c true")[0] == 127
    assert ShellLab("redis").run("redis-cli --version")[0] == 0
