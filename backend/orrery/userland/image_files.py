"""Files in images that people look at, and scripts in them that run when a container starts or somebody calls them."""

from __future__ import annotations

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

_NODETOOL = r"""
case $1 in
  status)
    echo "Datacenter: ${CASSANDRA_DC:-datacenter1}"; echo "======================"
    echo "Status=Up/Down"; echo "|/ State=Normal/Leaving/Joining/Moving"
    row='%-3s %-13s %-10s %-7s %-17s %-37s %s\n'
    printf "$row" -- Address Load Tokens 'Owns (effective)' 'Host ID' Rack
    ring=$(getent hosts ${CASSANDRA_SEEDS#*.} | awk '{print $1}'); ring=${ring:-$(hostname -i)}
    share=$((1000 / $(echo $ring | wc -w)))
    for ip in $ring; do
      id=$(echo $ip | md5sum); id=${id:0:8}-${id:8:4}-${id:12:4}-${id:16:4}-${id:20:12}
      printf "$row" UN $ip '83.57 KiB' 32 $((share / 10)).$((share % 10))% $id ${CASSANDRA_RACK:-rack1}
    done ;;
  drain)
    note() { echo "INFO  $(date +%Y-%m-%dT%H:%M:%SZ) $1" > /proc/1/fd/1; }
    note "DRAINING: starting drain process"; sleep 1; note DRAINED ;;
esac
"""

_QUEUE_WORKER = r"""
ask() { redis-cli -h redis "$@"; }
count() { waiting=$(ask llen job2) && taken=$(ask llen job2:processing) || exit 1; left=$((waiting + taken)); }
id=$(echo "$(hostname) $(date)" | md5sum)
echo "Worker with sessionID: ${id:0:8}-${id:8:4}-${id:12:4}-${id:16:4}-${id:20:12}"
count
if [ $left = 0 ]; then echo "Initial queue state: empty=True"; else echo "Initial queue state: empty=False"; fi
while [ $left != 0 ]; do
  item=$(ask rpoplpush job2 job2:processing) || exit 1
  if [ -n "$item" ]; then
    echo "Working on $item"; sleep 10
    ask lrem job2:processing 1 "$item" > /dev/null || exit 1
  else
    sleep 2; echo "Waiting for work"
  fi
  count
done
echo "Queue empty, exiting"
"""

_WORKER = """#!/usr/bin/env python
import sys
import time
print("Processing " + sys.stdin.readlines()[0])
time.sleep(10)
"""

_RUN_FLUENTD = """#!/bin/sh
mkdir -p /var/log/journal /var/log/fluentd-buffers
exec fluentd "$@"
"""

_KERNEL_MONITOR = r"""{
  "source": "kernel-monitor",
  "logPath": "/log/kern.log",
  "conditions": [
    {"type": "KernelDeadlock", "reason": "KernelHasNoDeadlock", "message": "kernel has no deadlock"},
    {"type": "ReadonlyFilesystem", "reason": "FilesystemIsNotReadOnly", "message": "Filesystem is not read-only"}
  ],
  "rules": [
    {"type": "temporary", "reason": "OOMKilling", "pattern": "Killed process \\d+ .*"},
    {"type": "temporary", "reason": "TaskHung", "pattern": "task .+ blocked for more than \\d+ seconds\\."},
    {"type": "temporary", "reason": "KernelOops", "pattern": "BUG: unable to handle kernel .*"},
    {"type": "permanent", "condition": "KernelDeadlock", "reason": "DockerHung", "pattern": "task docker:.+ blocked.*"},
    {"type": "permanent", "condition": "ReadonlyFilesystem", "reason": "FilesystemIsReadOnly",
     "pattern": "Remounting filesystem read-only"}
  ]
}
"""

IMAGE_FILES = {
    "nginx": {
        "/etc/nginx/nginx.conf": (
            "user nginx;\nworker_processes auto;\npid /run/nginx.pid;\nevents { worker_connections 1024; }\n"
            "http {\n    include /etc/nginx/conf.d/*.conf;\n}\n"
        ),
        "/etc/nginx/conf.d/default.conf": (
            "server {\n    listen 80;\n    server_name localhost;\n    location / {\n"
            "        root /usr/share/nginx/html;\n        index index.html index.htm;\n    }\n}\n"
        ),
    },
    "hello-frontend": {
        "/etc/nginx/conf.d/frontend.conf": (
            "upstream Backend {\n    server hello;\n}\nserver {\n    listen 80;\n    location / {\n"
            "        proxy_pass http://Backend;\n    }\n}\n"
        ),
    },
    "artifact": {"/dir/file": "1\n", "/file": "2\n"},
}
IMAGE_FILES |= dict.fromkeys(("nginx-slim", "nginxhttps"), IMAGE_FILES["nginx"])
IMAGE_FILES["kubernetes-zookeeper"] = {
    "/usr/bin/start-zookeeper": _START_ZOOKEEPER,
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
IMAGE_FILES["cassandra"] = {"/usr/bin/nodetool": _NODETOOL, "/ready-probe.sh": "nc -w 2 localhost 9042\n"}
IMAGE_FILES["fluentd-gcp"] = {"/run.sh": _RUN_FLUENTD}
IMAGE_FILES["node-problem-detector"] = {"/config/kernel-monitor.json": _KERNEL_MONITOR}
IMAGE_FILES["job-wq-1"] = {"/worker.py": _WORKER}
IMAGE_FILES["job-wq-2"] = {"/worker.sh": _QUEUE_WORKER}

_DISTRIBUTIONS = {
    "alpine": ("Alpine Linux", "alpine", "3.22.2", "Alpine Linux v3.22"),
    "fedora": ("Fedora Linux", "fedora", "43", "Fedora Linux 43 (Container Image)"),
    "ubuntu": ("Ubuntu", "ubuntu", "24.04", "Ubuntu 24.04.3 LTS"),
    "debian": ("Debian GNU/Linux", "debian", "13", "Debian GNU/Linux 13 (trixie)"),
}


def os_release(distribution: str) -> dict[str, str]:
    """``/etc/os-release`` of an image; none if it contains no distribution."""
    found = _DISTRIBUTIONS.get(distribution)
    if found is None:
        return {}
    name, short, version, full = found
    text = f'PRETTY_NAME="{full}"\nNAME="{name}"\nVERSION_ID="{version}"\nID={short}\n'
    return {"/etc/os-release": text}
