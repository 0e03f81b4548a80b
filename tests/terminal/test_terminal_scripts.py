"""The terminal runs what tutorials type: loops, `$(…)`, and programs such as cut, awk, xargs and watch."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from terminal_client import TerminalClient, fresh, shared


@pytest.fixture
def terminal() -> Iterator[TerminalClient]:
    yield from shared()


@pytest.mark.parametrize(
    ("line", "printed"),
    [
        ("for i in 1 2 3; do echo n$i; done", "n1\nn2\nn3\n"),
        ("for i in {1..3}; do echo -n $i; done; echo", "123\n"),
        ("n=0; while [ $n -lt 3 ]; do n=$((n+1)); done; echo $n", "3\n"),
        ("if grep -q kind web.yaml; then echo yes; else echo no; fi", "yes\n"),
        ('echo "on $(hostname), `whoami`" ${MISSING:-x}', "on cp-1, root x\n"),
        ("greet() { echo hello $1; }; greet you", "hello you\n"),
        ("echo $'a\\tb\\'c' '$'x", "a\tb'c $x\n"),
        ("echo 'job-$ITEM a^b *' | sed \"s/\\$ITEM/x/; s/a^b/y/; s/*$/z/\"", "job-x y z\n"),
        ("echo ab | grep -c '^ab$'; echo ab | sed 's/\\(^a\\)b*\\(c\\|$\\)/x/'", "1\nx\n"),
        ("echo eyJhIjoxfQ | base64 -d 2>/dev/null; echo \" $?\"", '{"a":1} 1\n'),
        ("w=abc; echo $(( $(echo a b | wc -w) * ${#w} + $((1 + 1)) ))", "8\n"),
        ("ssh worker-1 'stat -fc %T /sys/fs/cgroup/; cat /sys/module/apparmor/parameters/enabled'", "cgroup2fs\nY\n"),
        ("kubectl get ns --template '{{len (index .items 0).metadata.name}} {{(index .items 0).kind}}'", "7 Namespace"),
        ("kubectl get ns --template '{{index .items 99}}'",
         'error: error executing template "{{index .items 99}}": error calling index: index out of range: 99\n'),
        ("printf 'a\\nb\\nc\\na\\n' | grep -m1 -A1 a | cat", "a\nb\n"),
        ("seq 2 | xargs -i echo n{}", "n1\nn2\n"),
        ("kubectl get ns default -o json | jq -r .status.phase", "Active\n"),
        ("kubectl get ns default --template '{{.status.phase}}'", "Active"),
        ("kubectl get ns -o jsonpath=\"{.items[:2]['none', 'metadata.name', 'kind']}\"",
         "default kube-node-lease Namespace Namespace"),
        ("seq 3 | tr '\\n' ' ' | cut -d' ' -f2", "2\n"),
        ("printf 'b 2\\na 1\\nb 3\\n' | awk '{print $1}' | sort | uniq -c | sort -rn", "      2 b\n      1 a\n"),
        ("echo -n secret | base64 | tee code.txt; base64 -d code.txt; echo", "c2VjcmV0\nsecret\n"),
        ("printf 'a b' > ab.txt; base64 < ab.txt; cat ab.txt | base64; echo a b | base64", "YSBi\nYSBi\nYSBiCg==\n"),
        ("base64 -d <<< c2VjcmV0 | sed 's/^s/S/'; echo", "Secret\n"),
        ("cat <<EOF | sort\nx=$(echo 1)\nEOF", "x=1\n"),
        ("kubectl get nodes -o name | grep worker-1 | xargs kubectl get -o name", "node/worker-1\n"),
        ("seq 2 | xargs -I{} echo node-{}", "node-1\nnode-2\n"),
        ("kubectl get nodes -o name | while read node; do echo ${node#node/}; done | head -1", "cp-1\n"),
        ("for i in 1 2; do kubectl get node cp-$i -o name; done | sort -r", "node/cp-2\nnode/cp-1\n"),
        ("timeout 2 kubectl get nodes -w > /dev/null; echo $?", "124\n"),
        ("[ -f web.yaml ] && echo there; test -d /nowhere || echo missing", "there\nmissing\n"),
        ("ls ~/web.yaml; X=$(cd /tmp && pwd); echo $X; pwd", "/root/web.yaml\n/tmp\n/root\n"),
        ("echo 'echo in $1' > s.sh; bash s.sh file", "in file\n"),
    ],
)
def test_a_line_of_a_tutorial_prints_what_a_real_shell_prints(
    terminal: TerminalClient, line: str, printed: str
) -> None:
    assert terminal.run(line) == printed


def test_a_loop_can_be_typed_line_by_line(terminal: TerminalClient) -> None:
    for line in ("for i in 1 2", "do", "echo $i"):
        terminal.type(line)
        assert terminal.kind == "more"
    assert terminal.run("done") == "1\n2\n"


def test_an_interrupt_ends_an_endless_loop(terminal: TerminalClient) -> None:
    terminal.stream("while true; do kubectl get node cp-1 -o name; sleep 1; done; echo never", 3.5)
    assert terminal.printed == "node/cp-1\n" * 4
    terminal.interrupt()
    assert terminal.kind == "ready"
    assert terminal.run("echo $?") == "130\n"
    assert "never" not in terminal.printed


def test_an_interrupt_ends_the_command_within_a_loop(terminal: TerminalClient) -> None:
    terminal.stream("for i in 1 2; do kubectl get nodes -w; done", 1)
    seen = terminal.printed
    terminal.interrupt()
    terminal.wait(60)  # nodes report their status meanwhile
    assert terminal.kind == "ready" and terminal.printed == seen


def test_watch_repeats_a_command_of_the_terminal(terminal: TerminalClient) -> None:
    terminal.stream("watch -n 1 kubectl get nodes -o name", 2.5)
    assert terminal.printed.count("Every 1.0s: kubectl get nodes -o name") == 3
    assert terminal.printed.count("node/worker-1\n") == 3
    terminal.interrupt()


def test_variables_and_the_directory_outlive_the_line(terminal: TerminalClient) -> None:
    terminal.run("NODE=$(kubectl get nodes -o name | head -1); export KEY=$(echo v); cd $(echo /tmp)")
    assert terminal.prompt == "root@cp-1:/tmp# "
    assert terminal.run("echo $NODE $KEY") == "node/cp-1 v\n"
    terminal.run("cd")


def test_syntax_errors_and_unknown_commands_are_reported(terminal: TerminalClient) -> None:
    assert "syntax error" in terminal.run("for i in 1 2; done")
    printed = terminal.run("for i in 1; do frobnicate; done; echo $?")
    assert printed.startswith("-bash: frobnicate: command not found") and printed.endswith("help)\n127\n")


def test_a_killed_command_in_a_loop_is_reported() -> None:
    terminal = fresh()
    terminal.stream("for i in 1; do kubectl get pods -w; done; echo $?")
    terminal.simulation.actions.fault("crash-process", component="client/kubectl")
    terminal.wait(0.01)
    assert terminal.kind == "ready" and terminal.printed.endswith("Killed\n137\n")


def test_plugins_that_are_gone_or_migrated_are_named_in_events() -> None:
    terminal = fresh()
    terminal.run("""for p in nfs rbd azure-file; do kubectl apply -f - <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: $p}
provisioner: kubernetes.io/$p
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $p}
spec: {storageClassName: $p, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
done""")
    terminal.wait(2)
    assert "no provisionable volume plugin matched" in terminal.run("kubectl describe pvc nfs")
    assert "no volume plugin matched name: kubernetes.io/rbd" in terminal.run("kubectl describe pvc rbd")
    assert "external provisioner 'file.csi.azure.com'" in terminal.run("kubectl describe pvc azure-file")


def test_a_node_shows_the_requests_of_whole_pods(terminal: TerminalClient) -> None:
    terminal.run("""kubectl apply -f - <<EOF
apiVersion: v1
kind: Pod
metadata: {name: whole}
spec:
  nodeName: worker-4
  resources: {requests: {cpu: 700m}}
  containers: [{name: app, image: nginx, resources: {requests: {cpu: 100m}}}]
EOF""")
    assert "700m (17%)" in terminal.run("kubectl describe node worker-4 | cat")


def test_an_alias_works_from_the_next_line_on(terminal: TerminalClient) -> None:
    assert terminal.run("alias k='kubectl get'; alias") == "alias k='kubectl get'\n"
    assert terminal.run("k node cp-1 -o name") == "node/cp-1\n"
    assert terminal.run("for n in cp-2; do k node $n -o name; done") == "node/cp-2\n"


def test_a_new_user_gets_a_certificate_as_in_the_tutorial() -> None:
    terminal = fresh()
    terminal.run("openssl genrsa -out jane.key 3072; openssl req -new -key jane.key -out jane.csr -subj /CN=jane/O=dev")
    assert "subject=O=dev, CN=jane" in terminal.run("openssl req -in jane.csr -noout -subject")
    made = terminal.run("""cat <<EOF | kubectl apply -f -
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: jane}
spec:
  request: $(cat jane.csr | base64 | tr -d "\\n")
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 86400
  usages: [client auth]
EOF""")
    assert made == "certificatesigningrequest.certificates.k8s.io/jane created\n"
    terminal.run("kubectl certificate approve jane; sleep 2")
    terminal.run("kubectl get csr jane -o jsonpath='{.status.certificate}' | base64 -d > jane.crt")
    assert "notAfter=Jan  1 23:55:" in terminal.run("openssl x509 -in jane.crt -noout -enddate")
    terminal.run("kubectl create role developer --verb=list --resource=pods")
    terminal.run("kubectl create rolebinding developers --role=developer --user=jane")
    terminal.run("kubectl config set-credentials jane --client-key=jane.key --client-certificate=jane.crt")
    terminal.run("kubectl config set-context jane --cluster=kubernetes --user=jane; kubectl config use-context jane")
    assert terminal.run("kubectl get pods") == "No resources found in default namespace.\n"
    assert 'User "jane" cannot list resource "nodes"' in terminal.run("kubectl get nodes")


@pytest.mark.parametrize(
    ("line", "printed"),
    [
        ("openssl rand -hex 4 | wc -c; head -c 32 /dev/urandom | base64 | wc -c", "9\n45\n"),
        ("openssl req -new -key web.yaml -subj /CN=a", "openssl: PEM block type must be EC PRIVATE KEY\n"),
        ("mkdir -p d/e && cd d/e && pwd; cd - ; rm -r d; ls d", "/root/d/e\n/root\nls: cannot access 'd'"),
        ("source <(kubectl completion bash); cat <(echo a) <(echo b)", "a\nb\n"),
        ("while read -r n s _; do echo $n; done < <(kubectl get nodes --no-headers) | tail -1", "worker-4\n"),
        ("echo $((2**10)); which kubectl", "1024\n"),
    ],
)
def test_smaller_commands_of_tutorials_work(terminal: TerminalClient, line: str, printed: str) -> None:
    assert terminal.run(line).startswith(printed)


def test_an_array_lasts_until_later_lines(terminal: TerminalClient) -> None:
    terminal.run("NAMES=($(echo a b))")
    assert terminal.run("for name in ${NAMES[*]}; do echo $name; done") == "a\nb\n"


def test_grep_explains_a_wrong_pattern(terminal: TerminalClient) -> None:
    printed = terminal.run("grep -E '(' web.yaml")
    assert "grep: Invalid regular expression" in printed and "unexpected error" not in printed


@pytest.mark.parametrize(("script", "printed"), [
    ("cat <<END |\nsmall\nEND\ntr a-z A-Z", "SMALL\n"), ("cat <<END &&\none\nEND\necho two", "one\ntwo\n"),
    ("cat <<END |\n$(echo small)\nEND\ntr a-z A-Z", "SMALL\n"),
])
def test_a_here_document_may_stand_between_an_operator_and_its_next_command(
    terminal: TerminalClient, script: str, printed: str
) -> None:
    assert "".join(terminal.run(line) for line in script.split("\n")) == printed


@pytest.mark.parametrize("line", [
    "a=x; while true; do a=$a$a; done", "f() { f; }; f", "a=$(yes)", "(a=x; while true; do a=$a$a; done) & wait",
    "(a=x; while true; do a=$a$a; done) | md5sum", "a=xxxxxxxx; " + "a=$a$a$a$a$a$a$a$a; " * 6,
])
def test_a_command_that_grows_ends_with_a_sentence_and_the_session_goes_on(terminal: TerminalClient, line: str) -> None:
    printed = terminal.run(line)
    assert printed.startswith("Killed: out of memory. In this terminal") and printed.count("\n") == 1
    assert terminal.run("for i in 1; do echo $? $((${#a} < 3000000)); done")[-2:] == "1\n"


def test_the_session_is_one_shell_that_survives_errors(terminal: TerminalClient) -> None:
    terminal.run("greet() { echo hi $1; }; set -e; echo 'alias k=kubectl' >> ~/.bashrc")
    assert terminal.run("greet you; false; echo never") == "hi you\n"
    assert terminal.run("echo $?; set +e; bash\nk get ns default -o name; exit") == "1\nnamespace/default\nexit\n"
    assert "not found" in terminal.run("k version")
    terminal.run("source ~/.bashrc")
    assert terminal.complete("k descr") == ["describe"]


def test_a_variable_before_a_command_reaches_only_that_command(terminal: TerminalClient) -> None:
    printed = terminal.run("sudo ETCDCTL_ENDPOINTS=cp-2:2379 etcdctl endpoint health; etcdctl endpoint health")
    assert [line.split()[0] for line in printed.splitlines()] == ["cp-2:2379", "127.0.0.1:2379"]
    assert "stat /none" in terminal.run("KUBECONFIG=/none kubectl get ns")
    assert terminal.run("KUBECONFIG=/etc/kubernetes/admin.conf kubectl get ns default -o name") == "namespace/default\n"


def test_a_job_runs_beside_later_lines_until_it_is_killed(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl get nodes -w -o name > seen &") == ""
    assert terminal.run("sleep 1; head -1 seen; jobs -p | wc -l; kill %1; wait $!; echo $?") == "node/cp-1\n1\n143\n"


@pytest.mark.parametrize("line", [
    "select a in b; do :; done", "tee >(cat)", "set -o vi", "shopt -s extglob", "read -N 1 a", "echo ${HOME@E}",
    "pushd /", "xargs -p", "declare -t a", "bash -n web.yaml", "taskset -p 1 1", "printf %a 1",
])
def test_what_the_shell_lacks_is_refused_with_a_sentence(terminal: TerminalClient, line: str) -> None:
    assert "not simulated" in terminal.run(line) and terminal.run("echo $?") != "0\n"
