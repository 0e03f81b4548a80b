"""ZooKeeper: a tree of small texts. A server passes each change on to the others of its ``ensemble``, and serves
clients only while it hears from a majority. The election of a leader is not simulated."""

from __future__ import annotations

from typing import Any

import orjson

from orrery.images.apps.databases.protocol import DatabaseReply, database, send
from orrery.images.apps.databases.saving import TOO_MUCH, exhaust_memory, is_too_much
from orrery.images.apps.databases.zookeeper.ensemble import (
    PORT,
    ensemble_of,
    greeted,
    has_majority,
    join,
    keep,
    stored_by,
)
from orrery.images.building import anywhere, server_image
from orrery.kernel import MILLISECOND, SECOND
from orrery.machinery.portable import utc_time
from orrery.userland.container_image import ServerContainer
from orrery.userland.options import ParsedOptions
from orrery.userland.shell.context import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import tool

MAX_NODES = 10_000
_CHANGES = ("create", "set", "delete")

Node = dict[str, Any]
"""``text``; the number and time of the changes that ``created`` and last ``modified`` it; the number of the last change
of its ``children``; how often the text (``version``) and the children (``child_version``) have changed."""


def answer(running: ServerContainer, body: str) -> DatabaseReply:
    """The lines that ``zkCli.sh`` prints; ``code`` 1: the command has failed."""
    asked: dict[str, Any] = orjson.loads(body)
    ensemble, files = ensemble_of(running), running.files
    if "hello" in asked:
        return DatabaseReply(greeted(running, asked))
    words, folder = [str(word) for word in asked["words"]], ensemble.folder
    if words == ["ruok"]:
        _log_check(running, (files.read(f"{folder}/myid") or "1").strip())
        return DatabaseReply(orjson.dumps({"text": "imok", "code": 0}).decode())
    if "change" not in asked and not has_majority(running):
        return DatabaseReply('{"lost": true}')
    last, tree = stored_by(running)
    change = asked.get("change") or [last + 1, running.host.wall_ns() // SECOND]
    lines, code = _run(tree, [word for word in words if word != "-s"], change)
    always_describes = running.image.name.endswith("/kubernetes-zookeeper")  # as before version 3.5
    if code == 0 and words[0] in ("get", "set") and (always_describes or "-s" in words):
        lines += _description(tree, next(word for word in words if word.startswith("/")))
    tells: tuple[tuple[str, str, str], ...] = ()
    if code == 0 and words[0] in _CHANGES:
        after = orjson.dumps([max(last, change[0]), tree]).decode()
        if is_too_much(after):
            exhaust_memory(running)
            return DatabaseReply(orjson.dumps({"text": f"{TOO_MUCH}\n", "code": 1}).decode())
        keep(running, after)
        if "change" not in asked:
            copy = orjson.dumps({"words": words, "change": change}).decode()
            tells = tuple((host, PORT, copy) for host in ensemble.others)
    return DatabaseReply(orjson.dumps({"text": "".join(f"{line}\n" for line in lines), "code": code}).decode(), tells)


def _log_check(running: ServerContainer, number: str) -> None:
    seconds, rest_ns = divmod(running.host.wall_ns(), SECOND)
    begin = f"{utc_time(seconds):%Y-%m-%d %H:%M:%S},{rest_ns // MILLISECOND:03} [myid:{number}]"
    for text in ("Accepted socket connection", "Processing ruok command", "Closed socket connection"):
        running.log.write(f"{begin} - INFO  [NIOServerCxn.Factory:0.0.0.0/0.0.0.0:2181] - {text}\n")


def _run(tree: dict[str, Node], words: list[str], change: list[int]) -> tuple[list[str], int]:
    """``change``: the number and the time that a change gets."""
    name, path, text = (*words, "", "", "")[:3]
    if name not in (*_CHANGES, "get", "ls", "stat") or not path.startswith("/"):
        return [f"Command not found: {' '.join(words)}"], 1
    parent = path.rpartition("/")[0]
    if name == "ls":
        return [f"[{', '.join([*_children(tree, path), *(['zookeeper'] if path == '/' else [])])}]"], 0
    if name == "create" and (path in tree or len(tree) >= MAX_NODES):
        return [f"Node already exists: {path}"], 1
    if (parent and parent not in tree) or (name != "create" and path not in tree):
        return [f"Node does not exist: {path}"], 1
    if name in ("get", "stat"):
        return [tree[path]["text"]] if name == "get" else _description(tree, path), 0
    if name == "set":
        tree[path] |= {"text": text, "modified": change, "version": tree[path]["version"] + 1}
        return [], 0
    if name == "delete" and _children(tree, path):
        return [f"Node not empty: {path}"], 1
    if parent:
        tree[parent] |= {"children": change[0], "child_version": tree[parent]["child_version"] + 1}
    if name == "delete":
        del tree[path]
        return [], 0
    tree[path] = {
        "text": text, "created": change, "modified": change, "children": change[0], "version": 0, "child_version": 0,
    }
    return [f"Created {path}"], 0


def _children(tree: dict[str, Node], path: str) -> list[str]:
    begin = f"{path.rstrip('/')}/"
    return sorted({each[len(begin):].partition("/")[0] for each in tree if each.startswith(begin)})


def _description(tree: dict[str, Node], path: str) -> list[str]:
    node, lines = tree[path], list[str]()
    for letter, (number, seconds) in (("c", node["created"]), ("m", node["modified"])):
        when = utc_time(seconds)
        lines += [f"{letter}Zxid = {number:#x}", f"{letter}time = {when:%a %b %d %H:%M:%S UTC %Y}"]
    return [
        *lines, f"pZxid = {node['children']:#x}", f"cversion = {node['child_version']}",
        f"dataVersion = {node['version']}", "aclVersion = 0", "ephemeralOwner = 0x0",
        f"dataLength = {len(node['text'].encode())}", f"numChildren = {len(_children(tree, path))}",
    ]


@tool("-server=", mixed=False)
async def _zookeeper(shell: Shell, given: ParsedOptions, io: Io) -> int:
    """``zkCli.sh [-server HOST:PORT] COMMAND``."""
    rest, host = given.rest, given.last("server", "localhost:2181")
    name, _, port = host.partition(":")
    io.out(f"Connecting to {host}\n")
    code, answer = await send(shell, name, port or "2181", " ".join(rest), {"words": rest})
    if answer is None or "lost" in answer:
        io.err(f"KeeperErrorCode = ConnectionLoss for {rest[1] if len(rest) > 1 else '/'}\n")
        return 1
    io.out(f"\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n{answer['text']}")
    return int(answer["code"])


_START_ZOOKEEPER = r"""
servers=1; data=/var/lib/zookeeper/data; conf=/opt/zookeeper/conf; client=2181; server=2888; election=3888; tick=2000
for option in "$@"; do
  value=${option#*=}
  case $option in
    --servers=*) servers=$value ;;
    --data_dir=*) data=$value ;;
    --conf_dir=*) conf=$value ;;
    --client_port=*) client=$value ;;
    --server_port=*) server=$value ;;
    --election_port=*) election=$value ;;
    --tick_time=*) tick=$value ;;
    --data_log_dir=*) log=$value ;;
    --init_limit=*) init=$value ;;
    --sync_limit=*) sync=$value ;;
    --max_client_cnxns=*) clients=$value ;;
    --min_session_timeout=*) shortest=$value ;;
    --max_session_timeout=*) longest=$value ;;
    --snap_retain_count=*) snapshots=$value ;;
    --purge_interval=*) purge=$value ;;
  esac
done
name=$(hostname -s); domain=$(hostname -d); number=${name##*-}
if ! [ "$number" -ge 0 ]; then echo "Failed to parse name and ordinal of Pod"; exit 1; fi
mkdir -p $data; mkdir -p $conf
echo $((number + 1)) > $data/myid
{
  echo "clientPort=$client"; echo "dataDir=$data"; echo "dataLogDir=${log:-/var/lib/zookeeper/log}"
  echo "tickTime=$tick"; echo "initLimit=${init:-10}"; echo "syncLimit=${sync:-5}"; echo "maxClientCnxns=${clients:-60}"
  echo "minSessionTimeout=${shortest:-$((tick * 2))}"; echo "maxSessionTimeout=${longest:-$((tick * 20))}"
  echo "autopurge.snapRetainCount=${snapshots:-3}"; echo "autopurge.purgeInterval=${purge:-0}"
  for at in $(seq 1 $servers); do echo "server.$at=${name%-*}-$((at - 1)).$domain:$server:$election"; done
} > $conf/zoo.cfg
echo "$(date '+%Y-%m-%d %H:%M:%S') [myid:$((number + 1))] - INFO  [main:QuorumPeerMain] - Starting quorum peer"
exec java QuorumPeerMain $conf/zoo.cfg
"""
_FILES = {
    "/usr/bin/start-zookeeper": _START_ZOOKEEPER,
    "/usr/bin/zkServer.sh": 'echo "zkServer.sh is not simulated; use start-zookeeper and zkCli.sh" >&2; exit 1\n',
    "/usr/bin/zookeeper-ready": '/opt/zookeeper/bin/zookeeper-ready "$@"\n',
    "/opt/zookeeper/bin/zookeeper-ready": '[ "$(echo ruok | nc 127.0.0.1 ${1:-2181})" = imok ]\n',
    "/usr/etc/zookeeper/log4j.properties": (
        "zookeeper.root.logger=CONSOLE\nzookeeper.console.threshold=INFO\nlog4j.rootLogger=${zookeeper.root.logger}\n"
        "log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender\n"
        "log4j.appender.CONSOLE.Threshold=${zookeeper.console.threshold}\n"
        "log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout\n"
        "log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n\n"
    ),
}

IMAGES = (
    server_image(
        "registry.k8s.io/kubernetes-zookeeper",
        95,
        "java QuorumPeerMain",
        (2181, 2888, 3888),
        900,
        user="1000",
        stop_code=143,
        tools=("ps", "nc", "pkill", "java", "zkCli.sh"),
        account="zookeeper 1000 1000 /home/zookeeper /bin/sh",
        own_files=_FILES,
        own_tools={"zkCli.sh": _zookeeper},
        imitation=database(answer, on_start=join),
    ),
    anywhere("zookeeper", imitation=database(answer, on_start=join)),
)
