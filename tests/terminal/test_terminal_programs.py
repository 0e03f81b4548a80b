"""Imitated programs show the mistakes that tutorials teach."""

import json

import pytest
from terminal_client import fresh

from orrery.kernel import SECOND

pytestmark = pytest.mark.integration

IGNORES = "ignores these settings (not simulated, or misspelt):"
SERVES = 'nginx -g "daemon off;"'
KEEPERS = {
    "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "zoo"},
    "spec": {
        "replicas": 3, "serviceName": "zoo", "selector": {"matchLabels": {"app": "zoo"}},
        "podManagementPolicy": "Parallel", "template": {"metadata": {"labels": {"app": "zoo"}}, "spec": {
            "terminationGracePeriodSeconds": 1, "containers": [{
                "name": "c", "image": "registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10",
                "command": ["sh", "-c", "start-zookeeper --servers=3"],
            }],
        }},
    },
}


def start(terminal, image, *, volume=None, at="", wait="sleep 8", pod=None, **container):
    """Runs the Pod `app`."""
    mounts = {"volumeMounts": [{"name": "v", "mountPath": at}]} if volume else {}
    spec = {"containers": [{"name": "c", "image": image, **mounts, **container}], **(pod or {})}
    spec["volumes"] = [{"name": "v", **volume}] if volume else []
    document = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec}
    terminal.run(f"kubectl apply -f - <<'EOF'\n{json.dumps(document)}\nEOF\n{wait}", limit_s=60)


@pytest.mark.parametrize(("image", "script", "seconds"), [
    ("nginx:1.27", SERVES, 30),
    ("nginx:1.27", f"exec {SERVES}", 0),
    ("nginx:1.27", f"{SERVES} & trap 'kill $!' TERM; wait", 0),
    ("nginx:1.27-alpine", SERVES, 0),
    ("nginx:1.27-alpine", f"{SERVES} & exec sleep 999", 30),
    ("redis:7-alpine", "redis-server; echo over", 30),
])
def test_a_shell_as_process_1_passes_no_sigterm_on(image, script, seconds):
    terminal = fresh()
    start(terminal, image, command=["sh", "-c", script])
    before_ns = terminal.simulation.kernel.now_ns
    terminal.run("kubectl delete pod app", limit_s=40)
    assert (terminal.simulation.kernel.now_ns - before_ns) // (5 * SECOND) * 5 == seconds


def test_the_script_goes_on_when_its_server_ends():
    terminal = fresh()
    start(terminal, "nginx:1.27-alpine", command=["sh", "-c", f"{SERVES}; echo ended with $?; sleep 99"])
    listed = [line.split(None, 2) for line in terminal.run("kubectl exec app -- ps -o pid,ppid,comm").splitlines()]
    assert listed[1:4] == [["1", "0", "sh"], ["2", "1", "nginx"], ["7", "2", "nginx"]]
    assert terminal.run("kubectl exec app -- nginx -s quit; sleep 1; kubectl logs app") == "ended with 0\n"
    assert "Failed to connect" in terminal.run("kubectl exec app -- curl localhost")


def test_nginx_without_daemon_off_goes_into_the_background():
    terminal = fresh()
    start(terminal, "nginx:1.27", command=["nginx"], pod={"restartPolicy": "Never"})
    assert "Completed" in terminal.run("kubectl get pod app; kubectl delete pod app")
    start(terminal, "nginx:1.27", command=["sh", "-c", "nginx; curl -s localhost; sleep 99"])
    assert "Welcome to nginx" in terminal.run("kubectl logs app")


def test_ctrl_c_ends_the_loop_of_an_attached_shell():
    terminal = fresh()
    terminal.type("kubectl run -it --rm loop --image=busybox --restart=Never -- sh -c 'while sleep 1; do :; done'")
    terminal.wait(8)
    terminal.interrupt()
    terminal.wait(5)
    assert terminal.kind == "ready" and "No resources" in terminal.run("kubectl get pods")


def test_nginx_reads_its_files_and_resolves_its_names_only_when_it_starts_or_reloads():
    terminal = fresh()
    expose = "kubectl expose pod back --port=80"
    terminal.run(f"kubectl run back --image=httpd:2.4; {expose}")
    start(terminal, "nginx:1.27")
    site = "server { listen 80; listen 81; auth_basic x; location / { proxy_pass http://back; } }"
    terminal.run(f"kubectl exec app -- sh -c \"echo '{site}' > /etc/nginx/conf.d/default.conf\"")
    get, reload = "kubectl exec app -- curl -s -m 3 localhost", "kubectl exec app -- nginx -s reload; sleep 1"
    assert "Welcome to nginx" in terminal.run(get)
    terminal.run(reload)
    printed = terminal.run(f"{get}:81")
    assert "It works" in printed and f"[orrery] app: nginx {IGNORES} auth_basic\n" in printed
    assert "It works" not in terminal.run(f"kubectl delete service back; {expose}; sleep 35; {get}", limit_s=60)
    assert "It works" in terminal.run(f"{reload}; {get}")


def test_redis_reads_its_file_once_and_says_what_it_ignores():
    terminal = fresh()
    script = "printf 'port 7000\\nrequirepass x\\nmaxmemory 1kb\\n' > /tmp/r.conf; exec redis-server /tmp/r.conf"
    start(terminal, "redis:7", command=["sh", "-c", script])
    terminal.run("kubectl exec app -- sed -i s/1kb/2kb/ /tmp/r.conf")
    assert terminal.run("kubectl exec app -- redis-cli -p 7000 config get maxmemory") == (
        f"[orrery] app: redis {IGNORES} requirepass, maxmemory\nmaxmemory\n1024\n"
    )
    terminal.run("kubectl delete pod app")
    start(terminal, "redis:7", args=["/none.conf"])
    assert "can't open config file '/none.conf'" in terminal.run("kubectl logs app")


@pytest.mark.parametrize(
    ("image", "variable", "folder", "login"),
    [
        ("mysql:8.4", "MYSQL_ROOT_PASSWORD", "/var/lib/mysql", "mysql -p{} -e 'select 7'"),
        (
            "postgres:17",
            "POSTGRES_PASSWORD",
            "/var/lib/postgresql/data",
            "env PGPASSWORD={} psql -U postgres -h $ip -tc 'select 7'",
        ),
    ],
)
def test_a_database_keeps_the_password_of_its_first_start(image, variable, folder, login):
    terminal = fresh()
    volume = {"hostPath": {"path": "/tmp/hostpath-provisioner/db", "type": "DirectoryOrCreate"}}
    for password in ("old", "new"):
        terminal.run("kubectl delete pod app --ignore-not-found")
        environment = [{"name": variable, "value": password}]
        start(terminal, image, volume=volume, at=folder, env=environment, pod={"nodeName": "worker-1"}, wait="sleep 25")
    terminal.run("ip=$(kubectl get pod app -o jsonpath={.status.podIP})")
    assert [terminal.run(f"kubectl exec app -- {login.format(each)} &>/dev/null; echo $?") != "0\n" for each in
            ("old", "new")] == [False, True]


def test_an_overwritten_data_file_does_not_end_the_run():
    terminal = fresh()
    start(terminal, "redis:7")
    terminal.run("kubectl exec app -- sh -c 'mkdir /data; echo REDIS0011 > /data/dump.rdb; redis-cli get a'")
    assert "cannot read a query or its data file" in terminal.run("kubectl logs app")


def test_a_client_is_told_of_files_that_the_server_does_not_read():
    terminal = fresh()
    terminal.run("kubectl create configmap own --from-literal=httpd.conf='Listen 81'")
    start(terminal, "httpd:2.4", volume={"configMap": {"name": "own"}}, at="/usr/local/apache2/conf")
    printed = terminal.run(
        "for each in 1 2; do curl -so /dev/null $(kubectl get pod app -o jsonpath={.status.podIP}); done"
    )
    assert printed == f"[orrery] app: httpd {IGNORES} /usr/local/apache2/conf/httpd.conf\n"


def test_zookeeper_needs_a_majority_and_a_new_server_catches_up():
    terminal = fresh()
    terminal.run(
        f"kubectl create service clusterip zoo --clusterip=None; echo '{json.dumps(KEEPERS)}' | kubectl apply -f -"
    )
    terminal.wait(45)
    scale = "kubectl scale statefulset zoo --replicas={}; sleep 12; kubectl exec zoo-0 -- zkCli.sh create /{} text"
    assert "Created /two" in terminal.run(scale.format(2, "two"))
    assert "ConnectionLoss for /one" in terminal.run(scale.format(1, "one"))
    assert "Created /three" in terminal.run(scale.format(3, "three"))
    assert "[three, two, zookeeper]" in terminal.run("sleep 4; kubectl exec zoo-2 -- zkCli.sh ls /")


def test_the_listings_of_a_node_agree_with_its_manifests():
    terminal = fresh()
    start(terminal, "nginx:1.27", pod={"hostNetwork": True, "nodeName": "cp-1"})
    listening = terminal.run("netstat -nlt | awk '{print $4}'").split()
    assert {"127.0.0.1:10259", "127.0.0.1:2379", "10.0.0.11:2379", ":::6443", "0.0.0.0:80"} <= {*listening}
    assert terminal.run("ps aux | grep -c kube-proxy") == "1\n"


def test_a_failed_eviction_names_its_pod():
    terminal = fresh()
    terminal.run("kubectl run app --image=nginx:1.27; sleep 8")
    terminal.run("for name in a b; do kubectl create pdb $name --selector=run=app --min-available=1; done; sleep 1")
    printed = terminal.run(
        "kubectl drain $(kubectl get pod app -o jsonpath={.spec.nodeName}) --force --pod-selector=run"
    )
    assert 'error when evicting pods/"app" -n "default": This pod has more than one' in printed


def test_a_container_is_not_ready_while_its_liveness_probe_has_it_stopped():
    terminal = fresh()
    probe = {"exec": {"command": ["cat", "/tmp/ok"]}, "periodSeconds": 1, "initialDelaySeconds": 1}
    start(terminal, "busybox", command=["sh", "-c", "touch /tmp/ok; sleep 999"], livenessProbe=probe,
          readinessProbe={**probe, "failureThreshold": 6})
    assert terminal.run("kubectl exec app -- rm /tmp/ok; sleep 10; kubectl get pod app --no-headers").split()[1:4] == [
        "0/1", "Running", "0",
    ]


@pytest.mark.parametrize(("image", "command", "said"), [
    ("postgres:17", ["postgres"], '"root" execution of the PostgreSQL server is not permitted'),
    ("postgres:17", ["sh", "-c", "exec docker-entrypoint.sh postgres"], "1/1"),
    ("nginx:1.27", ["/docker-entrypoint.sh", "nginx", "-g", "daemon off;"], "1/1"),
    ("mongo:7", ["mongod"], f"{IGNORES} listening only on 127.0.0.1"),
])
def test_a_command_replaces_the_entry_point(image, command, said):
    terminal = fresh()
    start(terminal, image, command=command, env=[{"name": "POSTGRES_PASSWORD", "value": "x"}], wait="sleep 15")
    assert said in terminal.run("kubectl get pod app; kubectl logs app")


def test_a_port_that_is_bound_to_loopback_refuses_other_machines():
    terminal = fresh()
    manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml"
    terminal.run(f"sed -i 's/- kube-apiserver$/&\\n    - --bind-address=127.0.0.1/' {manifest}; sleep 25")
    assert "127.0.0.1:6443" in terminal.run("ss -ltn")
    assert terminal.run("for port in 6443 10259 10250; do ssh worker-1 nc -z cp-1 $port; echo $?; done") == "1\n1\n0\n"


def test_rabbitmq_keeps_the_user_of_its_first_start():
    terminal = fresh()
    volume = {"hostPath": {"path": "/tmp/hostpath-provisioner/queue", "type": "DirectoryOrCreate"}}
    for password in ("old", "new"):
        terminal.run("kubectl delete pod app --ignore-not-found")
        start(terminal, "rabbitmq:4", volume=volume, at="/var/lib/rabbitmq", pod={"nodeName": "worker-1"},
              env=[{"name": "RABBITMQ_DEFAULT_PASS", "value": password}], wait="sleep 25")
    terminal.run("kubectl exec app -- sh -c 'apt-get update; apt-get install -y amqp-tools'")
    declare = "kubectl exec app -- amqp-declare-queue --url=amqp://guest:{}@localhost -q jobs"
    assert terminal.run(declare.format("old")) == "jobs\n" and "ACCESS_REFUSED" in terminal.run(declare.format("new"))


@pytest.mark.parametrize(("image", "variables", "asks"), [
    ("gcr.io/google-samples/hello-app:1.0", {"PORT": "9000"}, "wget -qO- localhost:9000"),
    ("postgres:17", {"PGPORT": "9000", "POSTGRES_PASSWORD": "a"}, "sh -c 'pg_isready && psql -U postgres -l'"),
    ("mysql:8.4", {"MYSQL_TCP_PORT": "9000", "MYSQL_ROOT_PASSWORD": "a"}, "env -u MYSQL_TCP_PORT mysqladmin ping"),
])
def test_a_server_takes_its_port_from_its_variable(image, variables, asks):
    terminal = fresh()
    start(terminal, image, env=[{"name": name, "value": value} for name, value in variables.items()], wait="sleep 20")
    assert terminal.run(f"kubectl exec app -- {asks} > /dev/null; echo $?") == "0\n"
    assert " 9000" in terminal.run("kubectl logs app")


def test_sql_that_is_not_simulated_is_not_called_wrong_or_done():
    terminal = fresh()
    start(terminal, "mysql:8.4", env=[{"name": "MYSQL_ROOT_PASSWORD", "value": "a"}], wait="sleep 20")

    def run(text, login="-pa"):
        return terminal.run(f'kubectl exec app -- mysql {login} -Ne "{text}"')

    assert all("is not simulated" in run(each) for each in ("show variables", "select @@port", "set global a = 1"))
    assert "ERROR 1064" in run("selekt 1") and "Unknown database 'none'" in run("select 1", "-pa none")
    assert run("create user 'ann'@'%' identified by 'b'; grant all on *.* to 'ann'@'%'") == ""
    assert run("select 7", "-uann -pb") == "7\n"


def test_a_node_is_told_that_its_own_requests_are_not_external():
    terminal = fresh()
    start(terminal, "registry.k8s.io/echoserver:1.4", pod={"nodeName": "worker-1"})
    terminal.run("kubectl label pod app a=b; kubectl expose pod app --port=8080 --type=NodePort; sleep 2")
    terminal.run("port=$(kubectl get service app -o jsonpath={.spec.ports[0].nodePort})")
    assert "[orrery]" not in terminal.run("curl -s cp-1:$port")
    terminal.run("""kubectl patch service app -p '{"spec": {"externalTrafficPolicy": "Local"}}'; sleep 2""")
    assert "first run: ssh client" in terminal.run("curl -s cp-1:$port")
    outside = terminal.run("ssh client curl -s worker-1:$port")
    assert "client_address=10.0.0.200" in outside and "[orrery]" not in outside
