"""The SQL engine, and MySQL, Redis and ZooKeeper in a cluster: passwords, volumes, replication."""

import re

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.images.apps.databases.sql import SqlEngine, SqlError
from orrery.run.simulation import Simulation


def test_the_engine_stores_and_finds_rows() -> None:
    engine = SqlEngine({}, {"now()": lambda: "noon"})
    for statement in (
        "create database shop", "CREATE TABLE shop.fruit (name VARCHAR(20), amount DECIMAL(3, 1), PRIMARY KEY (name))",
        "insert into shop.fruit values ('it''s an apple', 3), (\"a (ripe) pear\", 5)",
        "insert into shop.fruit (name) values ('fig')", "update shop.fruit set amount = 7 where name = 'fig'",
        "delete from shop.fruit where amount = 3",
    ):
        assert engine.run(statement, "").writes
    found = engine.run("select name, amount from fruit limit 9", "shop")
    assert found.columns == ["name", "amount"] and found.rows == [["a (ripe) pear", 5], ["fig", 7]]
    assert engine.run("SELECT COUNT(*) FROM shop.fruit WHERE name = 'fig'", "").rows == [[1]]
    assert engine.run("select 1, 'x', NOW()", "").rows == [[1, "x", "noon"]]


@pytest.mark.parametrize(
    ("statement", "problem"),
    [
        ("select * from t", "No database selected"), ("select * from a.t", "Unknown database 'a'"),
        ("select * from mine.t", "Table 'mine.t' doesn't exist"), ("selct 1", "You have an error in your SQL syntax"),
        ("create database mine", "database exists"), ("select hello", "Unknown column 'hello'"),
    ],
)
def test_the_engine_reports_mistakes_as_mysql_does(statement: str, problem: str) -> None:
    with pytest.raises(SqlError, match=problem.replace("(", r"\(")):
        SqlEngine({"mine": {}}, {}).run(statement, "")


PODS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: replica}
data: {own.cnf: "[mysqld]\\nsuper-read-only\\nserver-id=7\\n"}
---
apiVersion: v1
kind: Pod
metadata: {name: first, labels: {app: first}}
spec:
  containers: [{name: db, image: mysql, env: [{name: MYSQL_ROOT_PASSWORD, value: abc}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: second}
spec:
  containers:
  - {name: db, image: mysql, env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1"}],
     volumeMounts: [{name: own, mountPath: /etc/mysql/conf.d}]}
  volumes: [{name: own, configMap: {name: replica}}]
---
apiVersion: v1
kind: Pod
metadata: {name: cache, labels: {app: cache}}
spec: {containers: [{name: cache, image: redis}]}
---
apiVersion: v1
kind: Service
metadata: {name: keepers}
spec: {clusterIP: None, selector: {app: keeper}, ports: [{port: 2181}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: keeper}
spec:
  serviceName: keepers
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: keeper}}
  template:
    metadata: {labels: {app: keeper}}
    spec:
      containers:
      - name: main
        image: registry.k8s.io/kubernetes-zookeeper:1.0-3.4.10
        command: [start-zookeeper, --servers=2]
        livenessProbe: {exec: {command: [sh, -c, zookeeper-ready 2181]}, periodSeconds: 5, initialDelaySeconds: 5}
"""


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config()
    config = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1])
    client = TerminalClient(Simulation(7, config))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=60)
    client.run(f"cat > pods.yaml <<'END'{PODS}END")
    client.run("kubectl apply -f pods.yaml")
    client.run("kubectl expose pod first --port=3306")
    client.run("kubectl expose pod cache --port=6379")
    client.wait(25)
    return client


def test_a_replica_gets_what_was_written_before_and_what_is_written_later(terminal: TerminalClient) -> None:
    write = "kubectl exec first -- mysql -pabc -e"
    assert "is simulated\ncommand terminated" in terminal.run("kubectl exec first -- mysqladmin status")
    assert "Access denied for user 'root'@'localhost'" in terminal.run("kubectl exec first -- mysql -e 'select 1'")
    terminal.run(f"{write} 'create database early'")
    begin = "CHANGE MASTER TO MASTER_HOST='first', MASTER_USER='root'; START SLAVE"
    assert terminal.run(f'kubectl exec second -- mysql -e "{begin}"') == ""
    assert "early" in terminal.run("sleep 1; kubectl exec second -- mysql -e 'show databases'")
    terminal.run(f"{write} 'create database shop; use shop; create table t (a int); insert into t values (42)'")
    terminal.wait(1)
    assert "a\n42\n" in terminal.run("kubectl exec second -- mysql shop -e 'select * from t'")
    assert "@@server_id\n7\n" in terminal.run("kubectl exec second -- mysql -e 'select @@server_id'")
    assert "--super-read-only" in terminal.run("kubectl exec second -- mysql -e 'drop database shop'")
    assert "42" in terminal.run("kubectl exec second -- mysql shop -e 'select * from t'")


def test_redis_answers_other_pods(terminal: TerminalClient) -> None:
    terminal.run("kubectl exec cache -- redis-cli rpush jobs a b c")
    terminal.run("kubectl run client --image=redis --command -- sleep inf")
    terminal.wait(5)
    assert terminal.run("kubectl exec client -- redis-cli -h cache lrange jobs 0 -2") == "a\nb\n"
    assert "Could not connect to Redis at 127.0.0.1:6379" in terminal.run("kubectl exec client -- redis-cli ping")
    assert "Ready to accept connections" in terminal.run("kubectl logs cache")
    about = terminal.run("kubectl exec cache -- redis-cli info replication")
    assert about == "# Replication\nrole:master\nconnected_slaves:0\n"
    assert "db0:keys=1," in terminal.run("kubectl exec cache -- redis-cli info")


def test_zookeeper_passes_a_change_on(terminal: TerminalClient) -> None:
    assert "Created /fruit" in terminal.run("kubectl exec keeper-0 -- zkCli.sh create /fruit apple")
    terminal.wait(1)
    assert "apple" in terminal.run("kubectl exec keeper-1 -- zkCli.sh get /fruit")
    assert "Node already exists: /fruit" in terminal.run("kubectl exec keeper-1 -- zkCli.sh create /fruit pear")
    assert "Node does not exist: /a" in terminal.run("kubectl exec keeper-1 -- zkCli.sh create /a/b pear")
    assert terminal.run("kubectl exec keeper-1 -- cat /var/lib/zookeeper/data/myid") == "2\n"
    assert "maxSessionTimeout=40000" in terminal.run("kubectl exec keeper-1 -- cat /opt/zookeeper/conf/zoo.cfg")
    assert re.search(r"\n4 S zookeeper +1 .* QuorumPeerMain", terminal.run("kubectl exec keeper-1 -- ps -elf"))


def test_zookeeper_counts_the_changes_of_a_node(terminal: TerminalClient) -> None:
    for command in ("create /shelf old", "set /shelf newer", "create /shelf/book x"):
        terminal.run(f"kubectl exec keeper-0 -- zkCli.sh {command}")
    terminal.wait(1)
    here, there = (terminal.run(f"kubectl exec keeper-{number} -- zkCli.sh get /shelf") for number in (0, 1))
    values = dict(re.findall(r"(\w+) = (.*)", here))
    assert here == there and "\nnewer\ncZxid = 0x10000000" in here
    assert [values[name] for name in ("dataVersion", "cversion", "dataLength", "numChildren")] == ["1", "1", "5", "1"]
    assert values["cZxid"] < values["mZxid"] < values["pZxid"]
    assert "Node not empty: /shelf" in terminal.run("kubectl exec keeper-0 -- zkCli.sh delete /shelf")


def test_a_probe_fails_when_its_script_was_removed_from_the_image(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl exec keeper-1 -- sh -c 'echo ruok | nc keeper-0.keepers 2181'") == "imok"
    assert re.search(r"\[myid:2\] .* Processing ruok command", terminal.run("kubectl logs keeper-1"))
    assert terminal.run("kubectl exec keeper-1 -- zookeeper-ready 2181") == ""
    assert terminal.run("kubectl exec keeper-1 -- rm /opt/zookeeper/bin/zookeeper-ready") == ""
    assert "exit code 127" in terminal.run("kubectl exec keeper-1 -- zookeeper-ready 2181")
    terminal.wait(20)
    assert terminal.run("kubectl get pods -l app=keeper -o jsonpath={..restartCount}") == "0 1"


def test_a_job_takes_its_work_from_a_queue(terminal: TerminalClient) -> None:
    terminal.run("kubectl run broker --image=rabbitmq --port=5672; kubectl expose pod broker --port=5672")
    terminal.run("kubectl run tools --image=ubuntu --command -- sleep inf")
    terminal.run("kubectl wait --for=condition=Ready pod/broker pod/tools", limit_s=90)
    terminal.wait(10)  # the server opens its port
    shell = "kubectl exec tools -- env URL=amqp://guest:guest@broker:5672 sh -c"
    terminal.run(f"{shell} 'apt-get update; apt-get install -y amqp-tools'")
    assert terminal.run(f"{shell} '/usr/bin/amqp-declare-queue --url=$URL -q jobs -d'") == "jobs\n"
    assert "no queue 'none'" in terminal.run(f"{shell} 'amqp-consume --url=$URL -q none cat'")
    assert "ACCESS_REFUSED" in terminal.run(f"{shell} 'amqp-get --url=amqp://me:x@broker -q jobs'")
    publish = "for f in apple fig plum; do amqp-publish --url=$URL -r jobs -p -b $f; done"
    assert terminal.run(f"{shell} '{publish}'") == ""
    assert "exit code 1" in terminal.run(f"{shell} 'amqp-consume --url=$URL -q jobs -c 1 false'")
    assert terminal.run(f"{shell} 'amqp-consume --url=$URL -q jobs -c 1 cat && echo'") == "apple\n"  # given back
    terminal.run(f"cat > job.yaml <<'EOF'\n{WORK}\nEOF")
    terminal.run("kubectl apply -f job.yaml; kubectl wait --for=condition=Complete job/work", limit_s=90)
    logs = terminal.run("kubectl logs -l job-name=work")
    assert sorted(logs.split()) == ["Processing", "Processing", "fig", "plum"]


WORK = """
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completions: 2
  parallelism: 2
  template:
    spec:
      restartPolicy: OnFailure
      containers:
      - {name: c, image: gcr.io/mine/job-wq-1,
         env: [{name: BROKER_URL, value: "amqp://guest:guest@broker:5672"}, {name: QUEUE, value: jobs}]}
"""


def test_wordpress_needs_the_database_that_mysql_creates_at_its_start(terminal: TerminalClient) -> None:
    terminal.run("kubectl run db --image=mysql --env=MYSQL_ROOT_PASSWORD=abc --env=MYSQL_DATABASE=wordpress")
    terminal.run("kubectl expose pod db --port=3306")
    for name, password in (("blog", "abc"), ("locked-out", "wrong")):
        terminal.run(f"kubectl run {name} --image=wordpress --env=WORDPRESS_DB_HOST=db "
                     f"--env=WORDPRESS_DB_PASSWORD={password}")
    terminal.wait(25)
    assert "302 Found" in terminal.run("kubectl exec blog -- curl -si localhost")
    assert "WordPress &rsaquo; Installation" in terminal.run("kubectl exec blog -- curl -sL localhost")
    assert "Error establishing a database connection" in terminal.run("kubectl exec locked-out -- curl -s localhost")


def test_mongodb_answers_a_ping(terminal: TerminalClient) -> None:
    terminal.run("kubectl run documents --image=mongo:7 --port=27017; kubectl expose pod documents")
    terminal.run("kubectl wait --for=condition=Ready pod/documents", limit_s=90)
    terminal.wait(5)
    ping = "kubectl exec documents -- mongosh --eval 'db.runCommand({ping: 1})'"
    assert terminal.run(ping) == terminal.run(f"{ping} mongodb://me:secret@documents/shop") == "{ ok: 1 }\n"
    assert "ECONNREFUSED 127.0.0.1:27018" in terminal.run(f"{ping} --port 27018")
    assert "ENOTFOUND nowhere" in terminal.run(f"{ping} --host nowhere")
    assert "exit code 1" in terminal.run("kubectl exec documents -- mongosh --eval 'db.shipping.find()'")
    assert "Waiting for connections" in terminal.run("kubectl logs documents")
