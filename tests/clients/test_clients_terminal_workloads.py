"""The terminal's kubectl prints the same as real kubectl for workloads other than Deployments."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator

import pytest
from side_by_side import SideBySide

from orrery.cluster.config import default_config

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("kubectl"),
]

WEB = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, labels: {app: web}}
spec:
  serviceName: web
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: nginx, image: "nginx:1.27", volumeMounts: [{name: www, mountPath: /data}]}
  volumeClaimTemplates:
  - metadata: {name: www, labels: {kind: disk}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
WORK = """
apiVersion: batch/v1
kind: Job
metadata: {name: work}
spec:
  completions: 3
  parallelism: 3
  completionMode: Indexed
  ttlSecondsAfterFinished: 3600
  activeDeadlineSeconds: 600
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "echo part $JOB_COMPLETION_INDEX"]}]
"""
LIMITS = """
apiVersion: v1
kind: LimitRange
metadata: {name: mem}
spec:
  limits:
  - {type: Container, max: {memory: 1Gi}, min: {memory: 50Mi}, default: {memory: 100Mi}}
"""
CONTROLLER = """
apiVersion: v1
kind: ReplicationController
metadata: {name: old}
spec:
  replicas: 2
  template: {metadata: {labels: {app: old}}, spec: {containers: [{name: c, image: "nginx:1.27"}]}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: old}
spec:
  scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: old}
  maxReplicas: 3
  metrics:
  - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}
  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
  behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
"""
FILES = {"old.yaml": CONTROLLER, "web.yaml": WEB, "work.yaml": WORK, "limits.yaml": LIMITS}

# Each client has its own namespace (@).
COMMANDS = """
create quota q --hard=cpu=1,memory=1G,pods=20,services=3,limits.cpu=4 -n @
create quota best --hard=pods=100 --scopes=BestEffort -n @
create quota r --hard=foo=1 -n @
create -f limits.yaml -n @
sleep 3
get quota -n @
describe quota best -n @
describe limits mem -n @
describe ns @
run x --image=nginx:1.27 -n @
delete quota q -n @
delete limits mem -n @
create -f old.yaml -n @
sleep 20
get rc,hpa -n @
get rc -o wide -n @
describe rc old -n @
describe hpa old -n @
scale rc old --replicas=1 -n @
delete hpa,rc old -n @
create deployment hello --image=nginx:1.27 -n @
autoscale deployment hello --min=2 --max=5 --cpu-percent=60 -n @
autoscale deployment hello --max=0 -n @
autoscale ds x --max=2 -n @
get hpa -n @
delete deployment,hpa hello -n @
create job pi --image=busybox:1.36 -n @ -- echo 3.14
create job pi -n @
create job pi --image=busybox:1.36 -n @
create job pi --from=deploy/x -n @
create -f work.yaml -n @
create cronjob tick --image=busybox:1.36 --schedule='*/5 * * * *' -n @ -- date
create cronjob bad --image=busybox:1.36 --schedule='* * *' -n @
wait --for=condition=complete job/pi --timeout=5m -n @
wait --for=condition=complete job/work --timeout=5m -n @
logs job/pi -n @
get cronjobs -n @
get cj tick -o wide -n @
describe cronjob tick -n @
create job manual --from=cronjob/tick -n @
sleep 20
get jobs --no-headers -n @
describe job pi -n @
describe job work -n @
delete job pi manual work -n @
delete cj tick -n @
create -f web.yaml -n @
sleep 30
get sts -n @
get sts -o wide -n @
describe sts web -n @
rollout status sts/web -n @
set image sts/web nginx=nginx:1.26 -n @
sleep 40
rollout status sts/web --watch=false -n @
rollout history sts/web -n @
rollout history sts/web --revision=2 -n @
rollout undo sts/web -n @
rollout pause sts/web -n @
rollout restart sts web -n @
scale sts web --replicas=1 -n @
sleep 60
get pods,pvc -o name -n @
logs sts/web --tail=1 -n @
patch sts web -p '{"spec":{"serviceName":"x"}}' -n @
delete sts web -n @
"""


@pytest.fixture(scope="module")
def both(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SideBySide]:
    side = SideBySide(tmp_path_factory.mktemp("side"), default_config())
    for namespace in ("real", "ours"):
        assert side.real("create", "namespace", namespace).code == 0
    yield side
    side.close()


def plain(text: str) -> str:
    """Without what differs between two objects: ages, times, uids, generated names, and the width of columns."""
    text = text.replace("real", "ours").replace(" from ours namespace", "")
    text = re.sub(r"\w{3}, \d\d \w{3} .*\+0000", "DATE", text)
    text = re.sub(r"(<invalid>|\b(\d+[smhd])+)(?=[ )\n])", "AGE", text)
    text = re.sub(r"-[bcdfghjklmnpqrstvwxz2456789]{5}\b", "-xxxxx", text)
    text = re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID", text)
    return re.sub(r" +|-{2,}", " ", text)


@pytest.mark.integration
def test_commands_print_the_same(both: SideBySide) -> None:
    for line in COMMANDS.strip().split("\n"):
        if line.startswith("sleep "):
            both.pass_time(float(line.removeprefix("sleep ")))
            continue
        real = both.real(*shlex.split(line.replace("@", "real")), files=FILES)
        ours = both.ours(*shlex.split(line.replace("@", "ours")), files=FILES)
        assert (ours.code, plain(ours.stdout), plain(ours.stderr)) == (
            real.code, plain(real.stdout), plain(real.stderr)
        ), line
