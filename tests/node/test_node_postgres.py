"""PostgreSQL in a cluster, and its clients."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.machinery.encoding.streams import STDIN
from orrery.run.actions.client_streams import StreamListener
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

PSQL = "kubectl exec db -- psql -U jane"
PODS = """
apiVersion: v1
kind: Pod
metadata: {name: db, labels: {app: db}}
spec:
  containers:
  - name: db
    image: postgres:16
    env: [{name: POSTGRES_USER, value: jane}, {name: POSTGRES_PASSWORD, value: abc}, {name: POSTGRES_DB, value: shop}]
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec: {containers: [{name: client, image: "postgres:16", command: [sleep, inf]}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
"""


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config()
    config = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1])
    client = TerminalClient(Simulation(7, config))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=60)
    client.run(f"cat > pods.yaml <<'END'{PODS}END")
    client.run("kubectl apply -f pods.yaml; kubectl wait --for=condition=Ready pod/db pod/client", limit_s=90)
    client.wait(5)
    client.run(f"{PSQL} shop -c 'create table fruit (id serial primary key, name varchar(20) not null, amount int)'")
    client.run(f"""{PSQL} shop -c "insert into fruit (name, amount) values ('apple', 3), ('pear', 12), ('fig', 5)" """)
    return client


def test_results_are_printed_as_psql_does(terminal: TerminalClient) -> None:
    found = terminal.run(f"{PSQL} shop -c 'select * from fruit where amount > 3 order by amount desc'")
    assert found.split("\n") == [
        " id | name | amount ", "----+------+--------", "  2 | pear |     12", "  3 | fig  |      5", "(2 rows)", "", ""
    ]
    assert terminal.run(f"{PSQL} shop -tAc 'select id, name from public.fruit limit 1'") == "1|apple\n"
    assert "fruit | table | jane" in terminal.run(f"{PSQL} shop -c '\\dt'")
    assert "name   | varchar(20)" in terminal.run(f"{PSQL} shop -c '\\d fruit'")
    assert 'ERROR:  relation "nut" does not exist' in terminal.run(f"{PSQL} shop -c 'select * from nut'")


def test_the_server_lets_only_known_users_in(terminal: TerminalClient) -> None:
    assert 'FATAL:  role "root" does not exist' in terminal.run("kubectl exec db -- psql -c 'select 1'")
    assert 'FATAL:  database "jane" does not exist' in terminal.run(f"{PSQL} -c 'select 1'")
    ask = "-U jane -d shop -tAc 'select current_user'"
    assert "fe_sendauth: no password supplied" in terminal.run(f"kubectl exec client -- psql -h db {ask}")
    wrong = terminal.run(f"kubectl exec client -- env PGPASSWORD=x psql -h db {ask}")
    assert 'FATAL:  password authentication failed for user "jane"' in wrong
    assert terminal.run(f"kubectl exec client -- env PGPASSWORD=abc psql -h db {ask}") == "jane\n"
    url = "kubectl exec client -- psql postgresql://jane:abc@db:5432/shop -tAc 'select count(*) from fruit'"
    assert terminal.run(url) == "3\n"
    assert "db:5432 - accepting connections" in terminal.run("kubectl exec client -- pg_isready -h db")
    assert "no response" in terminal.run("kubectl exec client -- pg_isready")


def test_a_dump_creates_the_same_tables(terminal: TerminalClient) -> None:
    copy = "createdb -U jane copy && pg_dump -U jane shop > /tmp/dump && psql -q -U jane copy < /tmp/dump"
    assert terminal.run(f"kubectl exec db -- sh -c '{copy}'") == ""
    assert terminal.run(f"{PSQL} copy -tAc 'select name from fruit'") == "apple\npear\nfig\n"
    assert terminal.run("kubectl exec db -- dropdb -U jane copy") == ""
    assert "copy" not in terminal.run(f"{PSQL} -l")


def test_a_person_types_statements(terminal: TerminalClient) -> None:
    shown, streams = list[str](), terminal.simulation.client_streams
    screen = StreamListener(lambda _: None, lambda item: shown.append(str(item.get("data", ""))), lambda: None)
    path, query = "/api/v1/namespaces/default/pods/db/exec", {"stdin": "true", "stdout": "true", "tty": "true"}
    command = ["psql", "-U", "jane", "shop"]
    number = streams.open("POST", path, query, command, {}, ("admin", ("system:masters",)), screen)
    terminal.wait(1)
    for line in ("select name", "from fruit limit 1;", "\\c postgres", "\\q"):
        streams.send(number, {"channel": STDIN, "data": f"{line}\r"})
        terminal.wait(1)
    text = "".join(shown)
    assert "shop=# select name\r\nshop-# from fruit limit 1;\r\n name  \r\n-------\r\n apple\r\n(1 row)" in text
    assert 'You are now connected to database "postgres" as user "jane".' in text
    assert "postgres=# \\q" in text
