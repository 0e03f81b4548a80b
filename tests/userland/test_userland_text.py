"""What the comparison with the real programs cannot show: text tools in time, and what they refuse."""

import pytest
from shell_lab import ShellLab

from orrery.kernel import SECOND
from orrery.userland.shell.inputs import Io, LineInput, TerminalOutput
from orrery.userland.system.memory import OutOfMemory
from orrery.userland.tools.text.jq import values

TICKS = "while true; do echo '\"tick\"'; sleep 10; done"


@pytest.mark.parametrize("command", [
    "cat", "grep i", "sed s/x/y/", "awk '{print $1}'", "cut -c1-", "tr x y", "tee /tmp/copy", "tail -n +1", "jq .",
])
def test_a_filter_passes_lines_on_as_they_come_and_ends_its_writer(command: str) -> None:
    lab = ShellLab("myapp")
    assert lab.run(f"{TICKS} | {command} | head -2") == (0, '"tick"\n' * 2) and lab.took_s < 35


def test_tail_follows_several_files_and_one_that_has_outgrown_what_is_kept() -> None:
    lab = ShellLab("debian")
    script = (
        "cd /tmp; seq 250000 >> big; echo a > small; (sleep 2; echo more >> big; sleep 2; echo b >> small) & "
        "timeout 9 tail -n1 -f big small"
    )
    titled = "==> big <==\n250000\n\n==> small <==\na\n\n==> big <==\nmore\n\n==> small <==\nb\n"
    assert lab.run(script) == (124, titled)
    code, printed = lab.run("head -1 /tmp/big")
    assert code == 1 and "keeps only the size and the last" in printed


@pytest.mark.parametrize("line", [
    "awk 'function f(x) {return x} {print f(1)}'", "awk '{system(\"id\")}'", "awk '{print | \"sort\"}'",
    "awk '{while ((getline x < \"f\") > 0) print x}'", "awk -v RS= 1", "awk '{print strftime()}'", "sed 'w copy'",
    "sed 's/a/b/e'", "sed -z p", r"grep -E '(a*)\1'", "grep '[[=a=]]'", "sort -k1M", "tr a '[b*]'", "column", "od -tf4",
    "jq -R 'def f: 1; f'", "jq -R 'try todate'", "jq -R '. * 2'", "jq -C .", "seq 1e3",
])
def test_what_is_not_simulated_fails_and_says_so(line: str) -> None:
    code, printed = ShellLab("myapp").run(f"echo a | {line}")
    assert code != 0 and "simulated" in printed and not printed.startswith("a\n")


@pytest.mark.parametrize("line", ["yes", "cat /dev/zero", "awk 'BEGIN {while (1) {}}'", "echo | sed ':a;ba'"])
def test_endless_work_takes_virtual_time_and_the_cpu(line: str) -> None:
    spent: list[int] = []
    lab = ShellLab(spend=spent.append)
    assert lab.run(f"timeout 0.05 sh -c \"{line}\" > /dev/null") == (143, "") and sum(spent) > SECOND // 100


@pytest.mark.parametrize(("line", "printed"), [
    (r"""jq -n '"\udfff" | has("a")'""", 'jq: error (at <stdin>): Cannot iterate over string ("\ufffd")\n'),
    (r"""echo '"\ud83d\ude00\ud83d\\ud83d"' | jq -r .""", "😀\ufffd\\ud83d\n"),
    ("jq -n '1e999 | floor > 1'", "true\n"),
    ("awk 'BEGIN {print log(0), sqrt(-1), exp(1000), (-2)^9999, int(1e999)}'", "-inf nan inf -inf inf\n"),
    ("""awk 'BEGIN {print substr("abc", 1, 1e999) $1e999}'""", "abc\n"),
    ("""awk 'BEGIN {printf "%c%c %.*f %d", 55361, 1114177, -1, 1, 1e999}'""", "AA 1.000000 9223372036854775807"),
    ("awk 'BEGIN {print 1 % 0}'", "awk: division by zero\n"),
    ("""awk 'BEGIN {s = sprintf("%999999s", ""); print """ + "length(s), " * 300 + "1}'",
     "awk: this statement is too much work for the simulation\n"),
    ("printf %٣d 1", "sh: printf: %٣: the format is invalid or not simulated\n"),
], ids=lambda text: text[:40])
def test_extreme_values_give_a_result_or_a_plain_error(line: str, printed: str) -> None:
    assert ShellLab("myapp").run(line)[1] == printed


def test_jq_counts_the_arrays_that_an_assignment_fills(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(values, "MOST_STEPS", 100)
    code, printed = ShellLab("myapp").run("jq -n '.[9999] = 1 | 2'")
    assert code == 5 and "too much work" in printed


def test_subshells_in_a_loop_let_time_pass() -> None:
    lab, times = ShellLab(), list[int]()
    io = Io(lambda text: times.append(lab.kernel.now_ns), len, LineInput())
    lab.kernel.run(lab.shell().run("for a in $(seq 120); do (echo); done", io))
    assert times[-1] - times[0] >= SECOND // 5


@pytest.mark.parametrize("line", [
    "for a in $(seq 1000); do f() { :; }; done",
    """awk 'BEGIN {s = sprintf("%999999s", ""); while (++n < 99) t = s}'""",
])
def test_a_loop_without_commands_or_with_long_texts_takes_time(line: str) -> None:
    lab = ShellLab()
    assert lab.run(line) == (0, "") and lab.took_s > 0.015


def test_grep_has_colours_only_on_a_terminal() -> None:
    lab, shown = ShellLab("debian"), list[str]()
    io = Io(TerminalOutput(shown.append, 80, lambda use, text: shown.append(text)), shown.append, LineInput())
    lab.kernel.run(lab.shell().run("echo a pod | grep pod; echo a pod | grep pod | cat", io))
    assert "".join(shown) == "a \x1b[01;31mpod\x1b[0m\na pod\n"


def test_a_result_of_jq_counts_for_each_filter_that_it_passes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(values, "MOST_STEPS", 2_000)
    lab = ShellLab("myapp")
    assert lab.run("jq -n '[range(300)] | length'") == (0, "300\n")
    assert "too much work" in lab.run(f"jq -n '[{'1 | ' * 100}range(300)] | length'")[1]


@pytest.mark.parametrize("command", [
    "tar cf b {}", "find {}", "ls -R {}", "du {}", "grep -r x {}", "cp -r {} c", "chmod -R 755 {}", "rm -rf {}",
    "ls -ld {}", "stat {}", "touch {}", "mkdir -p {}", "rmdir {}", "mv {} c", "ln -s {} c", "truncate -s 0 {}",
    "gzip {}", "echo | tee {}",
])
def test_time_passes_while_a_command_visits_thousands_of_files(command: str) -> None:
    def taken_ns(times: int) -> int:
        lab = ShellLab("debian")
        lab.run(f"cd /tmp; mkdir a c; {command.format('a ' * times)}")
        return lab.kernel.now_ns

    assert taken_ns(1_100) > taken_ns(10) == taken_ns(1)


@pytest.mark.parametrize("command", ["tar xf /tmp/b -C /tmp/c", "mv /tmp/a /tmp/c", "seq 30 | awk '{ print > $1 }'"])
def test_time_passes_while_a_command_writes_many_files(command: str, monkeypatch: pytest.MonkeyPatch) -> None:
    def taken_ns(files_at_once: int) -> int:
        lab = ShellLab("debian")
        lab.run("cd /tmp; mkdir a c; cd a; touch $(seq 30); tar cf ../b .")
        with monkeypatch.context() as patched:
            patched.setattr("orrery.userland.shell.interpreter._FILES_AT_ONCE", files_at_once)
            assert lab.run(command) == (0, "")
        return lab.kernel.now_ns

    assert taken_ns(10) > taken_ns(500)


def test_wildcards_that_match_nothing_cannot_search_without_end() -> None:
    lab = ShellLab("debian")
    assert lab.run("cd /tmp; touch $(seq 200); echo *z *y") == (0, "*z *y\n")
    with pytest.raises(OutOfMemory):
        lab.run("cd /tmp; echo " + "*z " * 1_000)
