"""The workers that people build in Kubernetes' tutorials about Jobs with a queue."""

from __future__ import annotations

from orrery.images.building import shell_image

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

IMAGES = (
    shell_image(
        "job-wq-1", 45, "/bin/sh -c '/usr/bin/amqp-consume --url=$BROKER_URL -q $QUEUE -c 1 /worker.py'",
        "curl wget nslookup", tools=("amqp-consume", "python"), own_files={"/worker.py": _WORKER},
    ),
    shell_image(
        "job-wq-2", 360, "/bin/sh /worker.sh", "curl wget nslookup", tools=("redis-cli", "python"),
        own_files={"/worker.sh": _QUEUE_WORKER},
    ),
)
