"""The shell as a process: its signals, jobs and variables, and options that must have an effect."""

import pytest
from shell_lab import ShellLab


@pytest.mark.parametrize(("script", "code", "printed"), [
    ("trap 'echo got' TERM; kill $$; echo on", 0, "got\non\n"),
    ("trap 'echo got; exit 3' USR1; (sleep 1; kill -USR1 $$) & sleep 9 & wait", 3, "got\n"),
    ("bash -c 'trap \"echo end\" EXIT; kill $$; echo on'; echo $?", 0, "end\n143\n"),
    ("bash -c 'trap \"echo end\" EXIT; kill -9 $$'; echo $?", 0, "137\n"),
    ("n=99; sleep $n & ps -o args -p $! | tail -1; pkill sleep; wait $!", 143, "sleep 99\n"),
    ("echo a 2>/dev/null >/dev/full", 1, "sh: write error: No space left on device\n"),
    ("printf '\\n(\\necho $LINENO ${BASH_VERSINFO[1]})' >/tmp/s; bash /tmp/s", 0, "3 2\n"),
    ("bash -c 'echo $BASH_LINENO'", 1, "bash: BASH_LINENO: this variable is not simulated\n"),
    ("[ $unset = a ]", 2, "sh: [: =: unary operator expected\n"),
    ("cd /tmp; touch -d 2001-02-03 f; ls -l f | grep -o 'Feb.*'", 0, "Feb  3  2001 f\n"),
    ("ulimit -Sn 9; ulimit -n; ulimit -Hn", 0, "9\n1048576\n"),
    ("seq 2 | xargs -n1 -P1; seq 2 | xargs -n1 -P2 2>&1 | grep -c 'not simulated'", 0, "1\n2\n1\n"),
])
def test_scripts(script: str, code: int, printed: str) -> None:
    assert ShellLab("myapp").run(script) == (code, printed)


@pytest.mark.parametrize("line", ["ls --all /", "echo a | sort --reverse", "echo a | grep --count a"])
def test_busybox_refuses_the_long_options_of_gnu(line: str) -> None:
    code, printed = ShellLab("busybox").run(line)
    assert code and "unrecognized option '--" in printed
    assert ShellLab("debian").run(line)[0] == 0


def test_busybox_keeps_its_own_long_options_and_those_of_the_command_that_it_runs() -> None:
    assert ShellLab("busybox").run("ls --color=never /shared; timeout 1 echo --all") == (0, "--all\n")
