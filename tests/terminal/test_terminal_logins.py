"""ssh and scp, the endpoints of etcdctl, and completion after other words."""

import pytest
from terminal_client import fresh

pytestmark = pytest.mark.integration


def test_what_is_typed_has_its_effect_or_is_refused() -> None:
    terminal = fresh()
    terminal.wait(5)
    for line, printed in (
        ("export A=1; ssh -p 22 -o BatchMode=yes root@cp-2 'echo \"[$A]\" $HOME'", "[] /root\n"),
        ("seq 2 | while read n; do ssh cp-2 echo $n; done", "1\n"),
        ("seq 2 | while read n; do ssh -n cp-2 echo $n; done", "1\n2\n"),
        ("mkdir -p /tmp/d/e; touch -d 2001-02-03 /tmp/d/f; chmod 700 /tmp/d/f; scp -qpr /tmp/d cp-2:/tmp/c", ""),
        ("ssh cp-2 'ls /tmp/c | cat; stat -c \"%a %Y\" /tmp/c/f'", "e\nf\n700 981158400\n"),
        ("trap 'echo got' USR1; kill $$; kill -USR1 $$", "got\n"),
        ("sleep 99 & ps ax | grep -c 'slee[p] 99'; ssh cp-2 pgrep sleep; pkill sleep; jobs", "1\n"),
    ):
        assert terminal.run(line) == printed, line
    for line, said in (
        ("ssh bob@cp-2 id", "as bob is not simulated"), ("ssh -l bob cp-2", "as bob"), ("scp a bob@cp-2:", "as bob"),
        ("ssh -p 2222 cp-2", "port 2222"), ("ssh -o ProxyJump=cp-3 cp-2", "ProxyJump"),
        ("echo a >/dev/full", "No space left"), ("etcdctl --insecure-discovery get b", "is not simulated"),
        ("etcdctl --dial-timeout=banana get b", 'invalid argument "banana"'),
        ("etcdctl --endpoints=http://127.0.0.1:2379 get b", "error reading server preface"),
    ):
        assert said in terminal.run(line), line
    for text, item in (
        ("kubectl -n kube-s", "kube-system"), ("kubectl -n kube-system ge", "get"), ("sudo systemc", "systemctl"),
        ("sudo kubectl -n kube-system get po etcd-cp-1", "etcd-cp-1"), ("watch -n 1 kubectl rollout st", "status"),
    ):
        assert terminal.complete(text) == [item], text
