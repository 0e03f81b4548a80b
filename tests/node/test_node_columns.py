"""Programs that combine, split or show files, and those that describe the machine."""

import pytest
from shell_lab import ShellLab


@pytest.mark.parametrize(
    ("image", "script", "expected"),
    [
        ("debian", "seq -s ' ' 3; seq -w -s, 9 10; seq 0", "1 2 3\n09,10\n"),
        ("debian", "seq 4 | paste -sd,", "1,2,3,4\n"),
        ("debian", "seq 2 > /tmp/a; seq 2 3 > /tmp/b; comm /tmp/a /tmp/b; paste /tmp/a /tmp/b",
         "1\n\t\t2\n\t3\n1\t2\n2\t3\n"),
        ("debian", "printf 'a 1\\nb 2\\n' > /tmp/j; echo b 3 | join /tmp/j -", "b 2 3\n"),
        ("debian", "seq 9 | shuf | sort | paste -sd ''; shuf -i 1-5 -n 2 | wc -l", "123456789\n2\n"),
        ("debian", "cd /tmp; seq 3 | split -l 2; ls; cat xab", "xaa\nxab\n3\n"),
        ("debian", "echo hello | od -c", "0000000   h   e   l   l   o  \\n\n0000006\n"),
        ("busybox", "echo hello | hexdump -C | head -n 1",
         "00000000  68 65 6c 6c 6f 0a                                 |hello.|\n"),
        ("busybox", "echo hello | xxd -p; tree /etc",
         "68656c6c6f0a\n/etc\n├── group\n└── passwd\n\n0 directories, 2 files\n"),
        ("busybox", "strings /etc/passwd | head -n 1", "root:x:0:0:root:/root:/bin/sh\n"),
        ("debian", "env -i sh -c env; env -i A=1 env; tty; ulimit -n", "A=1\nnot a tty\n1048576\n"),
        ("debian", "getconf PAGESIZE; mountpoint /shared; taskset -c 0 echo hi", "4096\n/shared is a mountpoint\nhi\n"),
        ("debian", "echo 'Ab  c1' | tr -s ' ' | tr -d '[:digit:]' | tr A-Z a-z", "ab c\n"),
        ("debian", "tr -dc 'a-f0-9' < /dev/urandom | head -c 8 | wc -c; echo a-b | tr -c '[:alnum:]\\n' _", "8\na_b\n"),
        ("debian", "strings /etc/passwd", "sh: strings: not found\n"),
        ("busybox", "apk add curl", "sh: apk: not found\n"), ("fedora", "apt-get update", "sh: apt-get: not found\n"),
    ],
)
def test_a_script_prints(image: str, script: str, expected: str) -> None:
    assert ShellLab(image).run(script)[1] == expected
