"""What each kind of volume does for a container. Sources: "Volumes" in Kubernetes' documentation, and pkg/volume."""

import base64
from pathlib import Path
from typing import Any

import kube
import pytest
import yaml
from terminal_client import fresh
from test_cluster_storage_servers import Lab, small_lab

from orrery.machinery.objects import name_of, node_name_of, pod_is_ready
from orrery.machinery.resources import CSIDRIVERS, NODES, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS, SERVICES
from orrery.machinery.wire import ApiRequest
from orrery.node.containerd.host_root import FLEX_DRIVERS, root_of
from orrery.userland.files.identity import FilePermissions

EXAMPLES = Path(__file__).parents[2] / "examples"
DRIVER = "csi.orrery.dev"
GROUP = {"securityContext": {"fsGroup": 2000}}
NO_ATTACH = '{"status": "Success", "capabilities": {"attach": false}}'
OWNER = "stat -c '%g %a' ."
ON_FIRST = {"required": {"nodeSelectorTerms": [{"matchExpressions": [
    {"key": "kubernetes.io/hostname", "operator": "In", "values": ["worker-1"]}]}]}}


@pytest.fixture(scope="module")
def lab() -> Lab:
    lab = small_lab()
    lab.make(*yaml.safe_load_all((EXAMPLES / "storage.yaml").read_text()))
    lab.run(20)
    return lab


def node_files(lab: Lab, node: str = "worker-1") -> Any:
    return root_of(lab.cluster.pods.nodes[node].machine)


def fails(lab: Lab, name: str, message: str) -> None:
    lab.until(lambda: message in lab.events(name), 20)
    assert lab.phase(name) == "Pending"
    lab.delete(name)


def set_driver(lab: Lab, **spec: Any) -> None:
    """Replaces the example's CSIDriver; nothing has to be attached."""
    lab.ask(lambda api: api.delete(CSIDRIVERS, DRIVER))
    driver = {"metadata": {"name": DRIVER}, "spec": {"attachRequired": False, **spec}}
    lab.ask(lambda api: api.create(CSIDRIVERS, driver))


def driver_log(lab: Lab) -> str:
    pod = next(name_of(each) for each in lab.objects(PODS, "kube-system")
               if name_of(each).startswith("csi-node") and node_name_of(each) == "worker-1")
    return log_of(lab, "kube-system", pod, "csi-driver")


def log_of(lab: Lab, namespace: str, pod: str, container: str) -> str:
    path, query = PODS.path(namespace, pod, "log"), {"container": container}
    request = ApiRequest("GET", path, query, {}, None, "admin", ("system:masters",))
    return str(lab.ask(lambda api: api.request(request)).body)


@pytest.mark.integration
@pytest.mark.parametrize(("name", "source", "is_claimed", "expected"), [
    ("empty", {"emptyDir": {}}, False, "2000 2777"),
    ("host", {"hostPath": {"path": "/srv/inline"}}, False, "0 755"),
    ("host-pv", {"hostPath": {"path": "/srv/claimed"}}, True, "0 755"),
    ("provisioned", {"hostPath": {"path": "/tmp/hostpath_pv/1"}}, True, "0 777"),
    ("local", {"local": {"path": "/srv/disk"}, "nodeAffinity": ON_FIRST}, True, "2000 2775"),
    ("disk", {"fc": {"wwids": ["1"]}}, False, "2000 2775"),
    ("locked", {"fc": {"wwids": ["2"], "readOnly": True}}, False, "0 755"),
])
def test_only_some_volumes_are_given_to_the_group(
    lab: Lab, name: str, source: dict[str, Any], is_claimed: bool, expected: str
) -> None:
    node_files(lab)["/srv/disk"] = None
    lab.start(name, 1, lab.claim(name, source) if is_claimed else source, OWNER, **GROUP)
    assert lab.output(name) == f"{expected}\n"


def test_a_new_volume_with_the_path_of_a_provisioned_one_has_its_files(lab: Lab) -> None:
    source = {"hostPath": {"path": "/tmp/hostpath_pv/retained"}}
    lab.start("writer", 1, lab.claim("retained", source), "echo kept > file; cat file")
    assert lab.output("writer") == "kept\n"
    lab.start("reader", 2, lab.claim("rescued", source), "cat file")
    assert lab.output("reader") == "kept\n"


@pytest.mark.parametrize(("name", "policy", "fs_type", "mode", "group"), [
    ("usual", "ReadWriteOnceWithFSType", "ext4", "ReadWriteOnce", "2000"),
    ("untyped", "ReadWriteOnceWithFSType", "", "ReadWriteOnce", "0"),
    ("many", "ReadWriteOnceWithFSType", "ext4", "ReadWriteMany", "0"),
    ("file", "File", "", "ReadWriteMany", "2000"), ("none", "None", "ext4", "ReadWriteOnce", "0"),
])
def test_the_policy_of_a_csi_driver_decides_about_the_group(
    lab: Lab, name: str, policy: str, fs_type: str, mode: str, group: str
) -> None:
    set_driver(lab, fsGroupPolicy=policy)
    source = lab.claim(name, {"csi": {"driver": DRIVER, "volumeHandle": name, "fsType": fs_type}}, mode)
    lab.start(name, 1, source, OWNER, **GROUP)
    assert lab.output(name).split()[0] == group


@pytest.mark.integration
def test_a_csi_driver_gets_what_its_object_asks_for(lab: Lab) -> None:
    inline = {"csi": {"driver": DRIVER, "volumeAttributes": {"size": "1"}, "nodePublishSecretRef": {"name": "key"}}}
    set_driver(lab)
    lab.start("inline", 1, inline, "touch file; ls")
    refusal = f'volume mode "Ephemeral" not supported by driver {DRIVER} (only supports ["Persistent"])'
    lab.until(lambda: refusal in lab.events("inline"), 10)
    set_driver(lab, volumeLifecycleModes=["Ephemeral"], podInfoOnMount=True, requiresRepublish=True,
               tokenRequests=[{"audience": "vault"}])
    lab.until(lambda: "fetching NodePublishSecretRef default/key failed" in lab.events("inline"), 10)
    lab.make(kube.thing("Secret", "key", stringData={"password": "x"}))
    assert lab.output("inline") == "file\n"

    def calls() -> list[str]:
        return [line for line in driver_log(lab).splitlines() if 'volume="csi-' in line]

    before = len(calls())
    for part in ('size="1"', 'pod.name="inline"', 'ephemeral="true"', 'tokens="***"', 'secrets="password"'):
        assert part in calls()[0]
    lab.until(lambda: len(calls()) > before, 95, 5)
    assert all("NodePublishVolume" in line for line in calls())
    lab.delete("inline")
    lab.until(lambda: "NodeUnpublishVolume" in calls()[-1], 10)


@pytest.mark.parametrize(("name", "source", "message"), [
    ("no-disk", {"local": {"path": "/srv/none"}, "nodeAffinity": ON_FIRST}, 'path "/srv/none" does not exist'),
    ("typed", {"hostPath": {"path": "/srv/none", "type": "Directory"}}, "/srv/none is not a directory"),
    ("options", {"hostPath": {"path": "/srv"}, "mountOptions": ["ro"]}, "mount options are not supported"),
])
def test_a_persistent_volume_that_cannot_be_mounted(lab: Lab, name: str, source: dict[str, Any], message: str) -> None:
    lab.start(name, 1, lab.claim(name, source))
    fails(lab, name, message)


@pytest.mark.parametrize(("name", "source", "message"), [
    ("no-parent", {"hostPath": {"path": "/no/file", "type": "FileOrCreate"}}, "open /no/file: no such file"),
    ("tape", {"emptyDir": {"medium": "Tape"}}, 'unknown storage medium "Tape"'),
    ("pages", {"emptyDir": {"medium": "HugePages-2Mi"}}, "there is no resource request for huge pages"),
])
def test_a_volume_that_cannot_be_set_up(lab: Lab, name: str, source: dict[str, Any], message: str) -> None:
    lab.start(name, 1, source)
    fails(lab, name, message)


def test_what_is_missing_in_a_config_map_is_an_empty_folder_but_in_an_image_an_error(lab: Lab) -> None:
    volumes = [{"name": "map", "configMap": {"name": "none", "optional": True}},
               {"name": "image", "image": {"reference": "busybox"}}]
    for name in ("map", "image"):
        mounts = [{"name": name, "mountPath": "/v/all"}, {"name": name, "mountPath": "/v/part", "subPath": "typo"}]
        command = ["sh", "-c", "ls /v /v/part; touch /v/part/x; sleep inf"]
        lab.make(kube.pod(name, kube.container(image="busybox", command=command, volumeMounts=mounts), volumes=volumes))
    assert lab.output("map") == "/v:\nall\npart\n\n/v/part:\ntouch: /v/part/x: Read-only file system\n"
    fails(lab, "image", 'failed to ensure image subpath "typo"')


@pytest.mark.parametrize(("name", "context", "expected"), [
    ("anybody", {}, "0 0 644"), ("user", {"runAsUser": 7}, "7 0 600"), ("group", {"fsGroup": 9}, "0 9 640"),
])
def test_a_token_belongs_to_the_user_or_group_of_its_pod(
    lab: Lab, name: str, context: dict[str, int], expected: str
) -> None:
    source = {"projected": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}
    lab.start(name, 1, source, "stat -L -c '%u %g %a' token", securityContext=context)
    assert lab.output(name) == f"{expected}\n"


@pytest.mark.integration
def test_a_reboot_empties_only_volumes_in_memory(lab: Lab) -> None:
    for name, medium in (("on-disk", ""), ("in-memory", "Memory")):
        lab.start(name, 4, {"emptyDir": {"medium": medium}}, "echo start >> log; cat log")
        lab.output(name)
    lab.fault("crash-host", host="worker-4")
    lab.kernel.hosts["worker-4"].start()
    lab.run(30)
    assert (lab.output("on-disk"), lab.output("in-memory")) == ("start\nstart\n", "start\n")


@pytest.mark.integration
@pytest.mark.parametrize(("name", "policy", "source", "phase", "message"), [
    ("recycled", "Recycle", {"nfs": {"server": "10.0.0.9", "path": "/old"}}, "Available", "Volume recycled"),
    ("no-recycler", "Recycle", {"fc": {"wwids": ["7"]}}, "Failed", "No recycler plugin found for the volume!"),
    ("no-deleter", "Delete", {"fc": {"wwids": ["8"]}}, "Failed", "no deletable volume plugin matched"),
    ("not-tmp", "Delete", {"hostPath": {"path": "/srv/x"}}, "Failed", "only supports /tmp/.+ but received provided"),
])
def test_a_volume_without_a_provisioner_is_reclaimed_by_the_controller(
    lab: Lab, name: str, policy: str, source: dict[str, Any], phase: str, message: str
) -> None:
    claim = lab.claim(name, {**source, "persistentVolumeReclaimPolicy": policy})
    lab.start(name, 1, claim, "mkdir -p a/b; touch a/b/c .hidden")
    lab.output(name)
    lab.delete(name)
    lab.ask(lambda api: api.delete(PERSISTENTVOLUMECLAIMS, name, "default"))
    lab.until(lambda: message in lab.events(name), 30)
    assert lab.ask(lambda api: api.get(PERSISTENTVOLUMES, name))["status"]["phase"] == phase
    if phase == "Available":
        lab.start("successor", 1, source, "ls -A")
        assert lab.output("successor") == "" and f"recycler-for-{name}" not in map(name_of, lab.pods())


@pytest.mark.integration
def test_a_volume_for_one_pod_is_not_mounted_for_a_second_one_on_its_node(lab: Lab) -> None:
    source = lab.claim("single", {"hostPath": {"path": "/srv/single"}}, "ReadWriteOncePod")
    lab.start("owner", 1, source)
    lab.output("owner")
    lab.start("second", 1, source)
    lab.until(lambda: "is already in use by another pod" in lab.events("second"), 10)
    lab.delete("owner")
    lab.output("second")


def test_a_persistent_volume_can_add_a_group_and_be_read_only(lab: Lab) -> None:
    source = {"nfs": {"server": "10.0.0.9", "path": "/team"}, "mountOptions": ["ro"]}
    claim = lab.claim("team", source, annotations={"pv.beta.kubernetes.io/gid": "1234"})
    lab.start("team", 1, claim, "id -G; touch x; mount")
    output = lab.output("team")
    assert "1234" in output and "Read-only file system" in output and "10.0.0.9:/team on /data type nfs4 (ro" in output


@pytest.mark.integration
def test_binary_data_sub_paths_memory_and_a_volume_that_no_container_mounts(lab: Lab) -> None:
    lab.make(kube.thing("ConfigMap", "binary", binaryData={"raw": base64.b64encode(b"\xff\x00a").decode()}))
    mounts = [{"name": "binary", "mountPath": "/binary"}, {"name": "memory", "mountPath": "/memory"},
              {"name": "parts", "mountPath": "/all"},
              {"name": "parts", "mountPath": "/part", "subPathExpr": "logs/$(WHO)"}]
    script = "base64 /binary/raw; ls /all/logs; df /memory | tail -1 | awk '{print $2}'; sleep inf"
    volumes = [
        {"name": "binary", "configMap": {"name": "binary"}}, {"name": "memory", "emptyDir": {"medium": "Memory"}},
        {"name": "parts", "emptyDir": {}}, {"name": "unused", "secret": {"secretName": "missing"}},
    ]
    for name, who in (("parts", "me"), ("unset", ""), ("escape", "../..")):
        main = kube.container(image="busybox", command=["sh", "-c", script], volumeMounts=mounts,
                              env=[{"name": "WHO", "value": who}], resources={"limits": {"memory": "64Mi"}})
        lab.make(kube.pod(name, main, volumes=volumes))
    assert lab.output("parts") == f"/wBh\nme\n{64 << 10}\n"
    fails(lab, "unset", "Error: missing value for WHO")
    fails(lab, "escape", "unable to provision SubPath `logs/../..`: must not contain '..'")


@pytest.mark.integration
def test_who_sees_a_mount_below_a_volume_and_who_may_write_there(lab: Lab) -> None:
    def start(name: str, script: str, *, privileged: bool = False, **mount: Any) -> None:
        main = kube.container(image="busybox", command=["sh", "-c", f"cd /mnt; {script}; sleep inf"],
                              volumeMounts=[{"name": "mnt", "mountPath": "/mnt", **mount}],
                              securityContext={"privileged": privileged})
        lab.make(kube.pod(name, main, volumes=[{"name": "mnt", "hostPath": {"path": "/mnt"}}], nodeName="worker-2"))
        lab.output(name)

    watch = "until cat shared/file own/file 2>/dev/null | grep .; do sleep 1; done"
    mounts = "mount -t tmpfs -o size=1m tmpfs"
    start("private", watch)
    start("follower", watch, mountPropagation="HostToContainer")
    start("powerless", f"mkdir shared own; {mounts} own")
    start("alone", f"{mounts} own; echo own > own/file; umount own; ls own; umount own", privileged=True)
    start("sharer", f"{mounts} shared; echo shared > shared/file", privileged=True, mountPropagation="Bidirectional")
    start("shallow", "touch shared/x x; grep /mnt/shared /proc/mounts", readOnly=True)
    start("deep", "touch shared/y", readOnly=True, recursiveReadOnly="Enabled")
    assert {name: lab.output(name) for name in ("private", "follower", "powerless", "alone", "shallow", "deep")} == {
        "private": "", "follower": "shared\n", "powerless": "mount: permission denied (are you root?)\n",
        "alone": "umount: can't unmount own: Invalid argument\n",
        "shallow": "touch: x: Read-only file system\ntmpfs /mnt/shared tmpfs rw,relatime 0 0\n",
        "deep": "touch: shared/y: Read-only file system\n",
    }


@pytest.mark.integration
def test_a_daemon_set_installs_a_flex_driver(lab: Lab) -> None:
    lab.make(*({**each, "metadata": {**each["metadata"], "namespace": "default"}}
               for each in yaml.safe_load_all((EXAMPLES / "flexvolume.yaml").read_text())))
    assert lab.output("flex-user") == "visit\n"
    node = node_name_of(lab.ask(lambda api: api.get(PODS, "flex-user", "default")))
    source = lab.claim("flex", {"flexVolume": {"driver": "example.com/share", "options": {"name": "visits"}}})
    lab.start("flex-next", int(node[-1]), source, f"cat log; {OWNER}", **GROUP)
    assert lab.output("flex-next") == "visit\n2000 2775\n"
    lab.fault("restart-process", component=f"{node}/kubelet")
    lab.run(10)
    lab.delete("flex-next")
    lab.until(lambda: "flex-next" not in map(name_of, lab.pods()), 10)
    assert sum("example.com~share" in path for path in lab.cluster.pods.nodes[node].machine.mounts) == 1


@pytest.mark.parametrize(("name", "mount", "message"), [
    ("failure", """echo '{"status": "Failure", "message": "no"}'""",
     "mount command failed, status: Failure, reason: no"),
    ("silent", "true", "unexpected end of JSON input"),
    ("chatty", "echo mounting", "invalid character 'm' looking for beginning of value"),
    ("code", """echo '{"status": "Success"}'; exit 3""", "exit status 3"),
    ("list", "echo '[1]'", "mount command failed, status: , reason: "),
])
def test_the_errors_of_a_flex_driver_are_events(lab: Lab, name: str, mount: str, message: str) -> None:
    files, path = node_files(lab), f"{FLEX_DRIVERS}/acme~{name}/{name}"
    files[path] = f"#!/bin/sh\nif [ $1 = init ]; then echo '{NO_ATTACH}'; else {mount}; fi\n"
    files.access[path] = FilePermissions()
    lab.start(name, 1, {"flexVolume": {"driver": f"acme/{name}"}})
    fails(lab, name, f'MountVolume.SetUp failed for volume "data" : {message}')


ATTACHING = """#!/bin/sh
echo "$1" >> /tmp/calls
case $1 in
  init | detach) echo '{"status": "Success"}' ;;
  attach) [ -f /tmp/ready ] && echo '{"status": "Success", "device": "/dev/xvdf"}' ||
    echo '{"status": "Failure", "message": "no slot on '$3'"}' ;;
  mountdevice) mount -t ext4 $3 $2 && echo '{"status": "Success"}' ;;
  *) echo '{"status": "Not supported"}'; exit 1 ;;
esac
"""


@pytest.mark.integration
def test_the_controller_manager_attaches_a_flex_volume_to_one_node_at_a_time(lab: Lab) -> None:
    def install(node: str) -> None:
        files, path = node_files(lab, node), f"{FLEX_DRIVERS}/acme~disk/disk"
        files[path], files.access[path] = ATTACHING, FilePermissions()

    install("worker-1")
    install("worker-2")
    source = lab.claim("attached", {"flexVolume": {"driver": "acme/disk"}})
    lab.start("holder", 1, source, "echo kept > file")
    lab.run(3)
    assert (lab.phase("holder"), lab.events("holder")) == ("Pending", "")
    install("cp-1")
    lab.until(lambda: "attach command failed, status: Failure, reason: no slot on worker-1" in lab.events("holder"), 10)
    node_files(lab, "cp-1")["/tmp/ready"] = ""
    lab.output("holder")
    attached = lab.ask(lambda api: api.get(NODES, "worker-1"))["status"]["volumesAttached"]
    assert {"name": "acme/disk/attached", "devicePath": "/dev/xvdf"} in attached
    lab.start("heir", 2, source, "cat file")
    lab.until(lambda: "Multi-Attach error" in lab.events("heir"), 10)
    lab.delete("holder")
    assert lab.output("heir") == "kept\n"
    assert node_files(lab)["/tmp/calls"].split() == [
        "init", "waitforattach", "mountdevice", "mount", "unmount", "unmountdevice",
    ]
    assert node_files(lab, "cp-1")["/tmp/calls"].split()[-3:] == ["attach", "detach", "attach"]


@pytest.mark.integration
def test_a_flex_driver_can_be_installed_in_the_terminal() -> None:
    terminal, folder = fresh(), f"{FLEX_DRIVERS}/acme~hello"
    main = kube.container(image="busybox", command=["cat", "/data/who"],
                          volumeMounts=[{"name": "data", "mountPath": "/data"}])
    volumes = [{"name": "data", "flexVolume": {"driver": "acme/hello"}}]
    pod = kube.pod("user", main, volumes=volumes, nodeName="worker-1", restartPolicy="Never")
    script = """[ $1 = mount ] && echo "$3" | jq -r '."kubernetes.io/pod.name"' > $2/who
    """ + f"echo '{NO_ATTACH}'"
    for line in (f"kubectl apply -f - <<'EOF'\n{yaml.safe_dump(pod)}EOF", "ssh worker-1", f"mkdir -p {folder}",
                 f"cat > {folder}/hello <<'EOF'\n#!/bin/sh\n{script}\nEOF"):
        terminal.run(line)
    terminal.wait(3)
    assert "hello: permission denied" in terminal.run("journalctl -u kubelet")
    assert "invalid mode" in terminal.run(f"chmod +q {folder}/hello")
    terminal.run(f"chmod +x {folder}/hello")
    terminal.run("exit")
    terminal.wait(20)
    assert terminal.run("kubectl logs user").strip() == "user"


@pytest.mark.integration
def test_files_of_a_server_that_is_gone_wait_until_it_is_back(lab: Lab) -> None:
    lab.make(kube.thing("Service", "nfs", spec={"selector": {"app": "nfs"}, "ports": [{"port": 2049}]}))
    ip = lab.ask(lambda api: api.get(SERVICES, "nfs", "default"))["spec"]["clusterIP"]

    def serve(name: str) -> None:
        main = kube.container(image="acme/nfs:1", ports=[{"containerPort": 2049}])
        server = kube.pod(name, main, nodeName="worker-2")
        lab.make({**server, "metadata": {**server["metadata"], "labels": {"app": "nfs"}}})

    serve("server-1")
    lab.start("hard", 1, {"nfs": {"server": ip, "path": "/"}}, "while echo x >> log; do echo wrote; sleep 1; done")
    soft = lab.claim("soft", {"nfs": {"server": "worker-3", "path": "/srv"}, "mountOptions": ["soft"]})
    lab.start("soft", 1, soft, "while ls; do sleep 1; done")
    web = kube.container("web", image="nginx", volumeMounts=[{"name": "data", "mountPath": "/usr/share/nginx/html"}])
    web["readinessProbe"] = {"httpGet": {"port": 80, "path": "/log"}}
    loop = "while sleep 5; do wget -T 1 -qO /dev/null localhost/log; done"
    asks = kube.container("asks", image="busybox", command=["sh", "-c", loop])
    volumes = [{"name": "data", "nfs": {"server": ip, "path": "/"}}]
    lab.make(kube.pod("site", web, asks, volumes=volumes, nodeName="worker-1"))
    lab.until(lambda: lab.phase("site") == "Running" and "GET /log" in log_of(lab, "default", "site", "web"), 30)
    lab.output("hard"), lab.output("soft")
    lab.delete("server-1")
    lab.fault("crash-host", host="worker-3")
    lab.run(10)
    before, served = lab.output("hard"), log_of(lab, "default", "site", "web")
    lab.run(165)
    assert lab.output("soft") == ""
    lab.run(10)
    assert lab.output("soft") == "ls: Input/output error\n" and lab.output("hard") == before
    assert log_of(lab, "default", "site", "web") == served
    site = lab.ask(lambda api: api.get(PODS, "site", "default"))
    assert not pod_is_ready(site), "probes time out too"
    waiting = [name for name in lab.kernel.hosts["worker-1"].processes if "nfs" in name]
    assert len(waiting) <= 3, "requests that have been given up do not pile up"
    serve("server-2")
    lab.until(lambda: len(lab.output("hard")) > len(before), 150, 5)
    lab.until(lambda: log_of(lab, "default", "site", "web") != served, 150, 5)
