"""Where the data of volumes is, who may read it, and when mounted files, tokens and certificates are renewed."""

import base64
from types import SimpleNamespace
from typing import Any

import kube
import pytest
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from cryptography.x509 import load_der_x509_csr
from memory_lab import at, condition
from parts_lab import DOUBLING, GIB, MIB, NO, PartsLab, pod, sized, status

from orrery.kernel import MINUTE, SECOND
from orrery.machinery.objects import Document
from orrery.machinery.resources import CLUSTERTRUSTBUNDLES, CONFIGMAPS
from orrery.machinery.resources import PODCERTIFICATEREQUESTS as REQUESTS
from orrery.node.containerd.host_root import HOST
from orrery.node.containerd.machine import NETWORK
from orrery.node.kubelet.api import serving_certificate
from orrery.node.kubelet.containers.dns import ClusterDns
from orrery.node.kubelet.volumes import folders, mounts
from orrery.node.kubelet.volumes.folders import VolumeData
from orrery.node.kubelet.volumes.mounts import Mounts, NotMounted
from orrery.userland.files.folders import Folder
from orrery.userland.files.identity import FilePermissions

CLAIM = {"persistentVolumeClaim": {"claimName": "c"}}
CSI = {"csi": {"driver": "d", "volumeHandle": "h"}}
ISCSI = {"iscsi": {"targetPortal": "10.0.0.9", "iqn": "iqn.2026-01.com.example:a", "lun": 0}}
TOKEN = "/api/v1/namespaces/default/serviceaccounts/default/token"


def using(source: Document, *mounted: Document, container: Document | None = None, **spec: Any) -> Document:
    listed = [{"name": "v", "mountPath": "/v", **each} for each in mounted or ({},)]
    return pod(
        "a", {**(container or kube.container()), "volumeMounts": listed}, volumes=[{"name": "v", **source}], **spec
    )


def main(one: Document) -> Document:
    return one["spec"]["containers"][0]


@pytest.mark.parametrize(("spec", "wanted"), [
    ({"hostPath": {"path": "/a/"}}, VolumeData(HOST, "/a")),
    ({"local": {"path": "/a"}}, VolumeData(HOST, "/a", takes_group=True)),
    ({"local": {"path": "/a"}, "volumeMode": "Block"}, VolumeData(HOST, "/a", True, takes_group=True)),
    (
        {"hostPath": {"path": "/tmp/hostpath_pv/x"}},
        VolumeData(f"{NETWORK}/tmp/hostpath_pv/x", capacity_bytes=GIB, mode=0o777)
    ),
    (
        {"nfs": {"server": "nfs.example.com", "path": "/a/"}, "mountOptions": ["ro"]},
        VolumeData(f"{NETWORK}10.0.0.9:/a", is_read_only=True)
    ),
    (CSI, VolumeData(f"{NETWORK}h", "", False, GIB, True, False, 0o755)),
    ({**CSI, "volumeMode": "Block"}, VolumeData(f"{NETWORK}h", "/device", True, 0, True)),
    ({"csi": {**CSI["csi"], "readOnly": True}}, VolumeData(f"{NETWORK}h", "", False, GIB, True, True)),
])
def test_each_kind_of_persistent_volume_has_its_place(spec: Document, wanted: VolumeData) -> None:
    for text, group in (("1234567890", 1234567890), ("12345678901", None), ("x", None), ("٣", None)):
        volume = {
            "metadata": {"annotations": {folders.GROUP_ANNOTATION: text}},
            "spec": {"capacity": {"storage": "1Gi"}, **spec}
        }
        assert folders.data_of(volume) == wanted._replace(group=group)


def test_the_use_of_a_volume_is_that_of_its_files_or_of_the_disk() -> None:
    machine = PartsLab().machine
    machine.folders["k"] = Folder({"/a": "12345", "/b": None})
    assert folders.use_of(machine, "n", "c", VolumeData("k", capacity_bytes=MIB))[2:] == (MIB, 5, 64, 13)
    assert folders.use_of(machine, "n", "c", VolumeData("k", capacity_bytes=3))[2:] == (3, 3, 13, 13)
    assert folders.use_of(machine, "n", "c", VolumeData("k"))[2:4] == (40 * GIB, machine.disk_used_bytes())


@pytest.mark.parametrize(("source", "mount", "is_locked"), [
    ({"emptyDir": {}}, {}, False), ({"emptyDir": {}}, {"readOnly": True}, True),
    ({"configMap": {"name": "c"}}, {}, True),
    ({"image": {"reference": "a"}}, {}, True), (CLAIM, {}, False),
    ({"persistentVolumeClaim": {"claimName": "c", "readOnly": True}}, {}, True),
    ({"persistentVolumeClaim": {"claimName": "ro"}}, {}, True), ({"hostPath": {"path": "/a"}}, {}, False),
    (ISCSI, {}, False),
])
def test_which_mounts_are_read_only(source: Document, mount: Document, is_locked: bool) -> None:
    one, claims = using(source, mount), {
        "default/c": VolumeData("k", group=0), "default/ro": VolumeData("k", is_read_only=True)
    }
    assert folders.locked(one, main(one), claims) == ("/v",) * is_locked
    assert folders.volume_groups(one, claims) == (0,) * ("'c'" in str(source.get("persistentVolumeClaim")))


@pytest.mark.parametrize(("source", "data", "is_given"), [
    (CLAIM, VolumeData("k", takes_group=True), True), (CLAIM, VolumeData("k"), False), (ISCSI, None, True),
    (CLAIM, VolumeData("k", takes_group=True, is_read_only=True), False),
    ({"nfs": {"server": "s", "path": "/"}}, None, False),
])
def test_fs_group_may_read_and_write_volumes_that_take_it(source: Document, data: Any, is_given: bool) -> None:
    machine, claims = PartsLab().machine, {"default/c": data}
    folders.prepare(machine, using(source), claims, int)
    (folder,) = machine.folders.values()
    folder |= {"/file": "", "/folder": None, "/own": ""}
    folder.access["/own"] = FilePermissions(7, 7, 0o501)
    folders.prepare(machine, using(source, securityContext={"fsGroup": 0}), claims, int)
    given = {"": (0, 0, 0o2775), "/file": (0, 0, 0o664), "/folder": (0, 0, 0o2775), "/own": (7, 0, 0o761)}
    assert folder.access == (given if is_given else {"": (0, 0, 0o755), "/own": (7, 7, 0o501)})


@pytest.mark.parametrize(("policy", "top", "is_walked"), [
    ("Always", (5, 0o2770), True), ("OnRootMismatch", (5, 0o2775), False), ("OnRootMismatch", (5, 0o2750), True),
    ("OnRootMismatch", (5, 0o777), True),
    ("OnRootMismatch", (4, 0o2770), True), ("OnRootMismatch", (6, 0o2770), True),
])
def test_on_root_mismatch_skips_a_volume_whose_top_is_right(policy: str, top: tuple[int, int], is_walked: bool) -> None:
    machine, context = PartsLab().machine, {"fsGroup": 5, "fsGroupChangePolicy": policy}
    for source, key, wanted in ((CLAIM, "k", is_walked), ({"emptyDir": {}}, "a/v", True)):
        folder = machine.folders[key] = Folder({"/file": ""}, FilePermissions(0, *top))
        folders.prepare(
            machine, using(source, securityContext=context), {"default/c": VolumeData("k", takes_group=True)}, int
        )
        assert ("/file" in folder.access) == wanted


def test_all_volumes_are_prepared_also_after_a_device_or_one_without_a_folder() -> None:
    machine = PartsLab().machine
    volumes = [{"name": "files", "secret": {}}, {"name": "device", **CLAIM}, {"name": "last", "emptyDir": {}}]
    container = kube.container(
        volumeDevices=[{"name": "device", "devicePath": "/dev/x"}],
        volumeMounts=[{"name": name, "mountPath": name} for name in ("files", "last")]
    )
    one, claims = pod("a", container, volumes=volumes), {"default/c": VolumeData("k", "/device", True)}
    assert folders.prepare(machine, one, claims, int) == "" and machine.folders["k"].access["/device"].mode == 0o660
    assert folders.folders(one, container, {}, claims) == (("/last", "a/last", ""), ("/dev/x", "k", "/device"))
    assert machine.folders["a/last"].access[""].mode == 0o777


@pytest.mark.parametrize(("source", "problem"), [
    ({"local": {"path": "/etc"}}, ""), ({"local": {"path": "/none"}}, 'path "/none" does not exist'),
    ({"local": {"path": "/none"}, "volumeMode": "Block"}, ""),
    ({"hostPath": {"path": "/etc/new", "type": "FileOrCreate"}}, ""),
    ({"hostPath": {"path": "/none/new", "type": "FileOrCreate"}}, "no such file"),
    ({"hostPath": {"path": "/none/new", "type": "DirectoryOrCreate"}}, ""),
    ({"hostPath": {"path": "/none/new", "type": "Socket"}}, "type check failed"), (CSI, ""),
])
def test_a_folder_of_the_node_must_fit_its_type(source: Document, problem: str) -> None:
    found = folders.path_problem(PartsLab().machine, "v", source, folders.data_of({"metadata": {}, "spec": source}))
    assert problem in found and bool(problem) == bool(found)


@pytest.mark.parametrize(
    ("expression", "problem"),
    [("$(A)/y", ""), ("$(B)$(C)", "missing value for B, C"), ("$(ROOT)", "absolute"), ("$(UP)/x", "'..'")]
)
@pytest.mark.parametrize(("mode", "group"), [(0o2770, 5), (0o775, 0)])
def test_sub_paths_are_created_with_the_permissions_of_their_volume(
    expression: str, problem: str, mode: int, group: int
) -> None:
    machine = PartsLab().machine
    folder = machine.folders["a/v"] = Folder({"/old/file": ""}, FilePermissions(3, 5, mode))
    one = using(
        {"emptyDir": {}}, {}, {"name": "a-files", "subPath": "key"}, {"subPath": "old"}, {"subPathExpr": expression}
    )
    one["spec"]["volumes"] = [{"name": "a-files", "secret": {}}, *one["spec"]["volumes"]]
    found = folders.make_sub_paths(machine, one, main(one), {"A": "x", "B": "", "ROOT": "/", "UP": ".."}, {})
    assert problem in found and bool(problem) == bool(found)
    assert folder.access == {"": (3, 5, mode), **dict.fromkeys(() if problem else ("/x", "/x/y"), (0, group, mode))}


class MountLab(PartsLab):
    def __init__(self, *objects: Document) -> None:
        super().__init__(*objects)
        self.mounts = Mounts(
            self.api, self.machine, MINUTE, lambda: {"memory": "1Gi"}, ClusterDns(), {}, lambda one: one
        )

    def files(self, one: Document) -> Any:
        """The mounted files, or the exception."""
        failure = self.outcome(self.mounts.set_up(one))
        return failure or dict(self.mounts.files(one, main(one), {})[1:])


@pytest.mark.parametrize(("size", "limits", "whole", "limit"), [
    (None, [None], None, GIB), ("2Gi", [None], None, GIB), ("1Mi", ["5Mi"], None, MIB),
    (None, ["5Mi", "2Mi"], None, 7 * MIB),
    (None, ["5Mi", None], None, GIB), (None, [None], "9Mi", 9 * MIB), (None, ["2Gi"], None, GIB),
])
def test_a_volume_in_memory_holds_at_most_what_its_pod_may_use(
    size: Any, limits: list[Any], whole: Any, limit: int
) -> None:
    lab = MountLab()
    one = using({
        "emptyDir": {"medium": "Memory", "sizeLimit": size}
    }, container=sized(limits=limits[0] and {"memory": limits[0]}),
                resources=whole and {"limits": {"memory": whole}})
    one["spec"]["containers"] += [sized("b", limits=each and {"memory": each}) for each in limits[1:]]
    assert lab.files(one) == {} and lab.machine.folders["a/v"].limit_bytes == limit


@pytest.mark.parametrize(("medium", "sizes", "result"), [
    ("HugePages", ["2Mi"], 2 * MIB), ("HugePages-1Gi", ["2Mi", "1Gi"], GIB), ("HugePages-2Mi", ["2Mi", "1Gi"], 2 * MIB),
    ("HugePages", ["2Mi", "1Gi"], "multiple"),
    ("HugePages-1Gi", ["2Mi"], "no resource request"), ("Disk", [], "unknown storage medium"),
    ("Tape", [], "unknown storage medium"),
])
def test_a_volume_of_huge_pages_needs_a_request_for_one_size(medium: str, sizes: list[str], result: Any) -> None:
    lab = MountLab()
    found = lab.files(
        using(
            {"emptyDir": {"medium": medium}},
            container=sized(requests={"cpu": "1", **{f"hugepages-{size}": "2Gi" for size in sizes}})
        )
    )
    assert result in str(found) if found else (
        lab.machine.folders["a/v"].page_bytes, lab.machine.folders["a/v"].limit_bytes
    ) == (result, 2 * GIB)


SETTINGS = kube.thing("ConfigMap", "c", data={"a": "1"}, binaryData={"b": "Mg=="})
ITEMS = [{"key": "a", "path": "in/x"}, {"key": "b", "path": "inner"}]


@pytest.mark.parametrize(("source", "mount", "wanted"), [
    ({}, {}, {"/v/a": "1", "/v/b": "2"}), ({}, {"subPath": "b"}, {"/v": "2"}),
    ({"items": ITEMS}, {"subPath": "in"}, {"/v/x": "1"}),
    ({"items": [{"key": "z", "path": "z"}]}, {}, "non-existent config key: z"),
    ({"items": [{"key": "z", "path": "z"}], "optional": True}, {}, {}),
    ({"name": "none"}, {}, 'configmap "none" not found'), ({"name": "none", "optional": True}, {}, {}),
])
def test_the_files_of_a_config_map(source: Document, mount: Document, wanted: Any) -> None:
    one = using({"configMap": {"name": "c", **source}}, mount)
    found = MountLab(SETTINGS).files(one)
    assert str(found).endswith(wanted) if isinstance(wanted, str) else found == wanted
    assert mounts.file_volumes(one, main(one)) == ("/v",) * (not mount)


@pytest.mark.parametrize("reason", ["Forbidden", "Unauthorized", ""])
def test_a_failed_mount_waits_longer_each_time_but_mounted_files_stay(reason: str) -> None:
    lab, one = MountLab(SETTINGS), using({"configMap": {"name": "c", "optional": True}})
    lab.fail("get", 403, reason)
    failures = lab.api.failures = lab.api.failures if reason else {"get": NO}
    assert [lab.files(one).retry_ns / SECOND for _ in range(10)] == DOUBLING
    assert str(lab.files(one)).endswith("no")
    lab.api.failures = {}
    files = lab.files(one)
    lab.api.failures = failures
    assert lab.files(one) == files and not lab.options("get")["quiet"]
    lab.mounts.forget(one)
    assert lab.files(one).retry_ns == SECOND // 2


def test_files_are_read_again_once_a_minute_or_on_request() -> None:
    lab, one = MountLab(SETTINGS), using({"configMap": {"name": "c"}})
    for seconds, at_once in ((1, False), (60, False), (61, False), (62, True), (121, False), (122, False)):
        lab.run_to(seconds)
        lab.mounts.refresh(one, (), at_once=at_once)
    lab.change(CONFIGMAPS, "c", {"data": {"a": "new"}})
    assert lab.times("get") == [1, 61, 62, 122] and lab.options("get")["quiet"]
    assert mounts.version_of(lab.process) == "..2026_01_01_00_02_02.020000000"


def test_a_token_is_renewed_after_four_fifths_of_its_life() -> None:
    lab, one = MountLab(), using(
        {"projected": {"sources": [{"serviceAccountToken": {"path": "t", "audience": "x", "expirationSeconds": 1000}}]}}
    )
    assert "failed to fetch token" in str(lab.files(one))
    lab.api.pages[TOKEN] = lambda body: {
        "status": {"token": str(round(lab.now_s)), "expirationTimestamp": at(lab.now_s + 1000)}
    }
    for seconds, token in ((1, "1"), (800, "1"), (802, "802"), (1601, "802"), (1603, "1603")):
        lab.run_to(seconds)
        assert lab.files(one) == {"/v/t": token}
    lab.mounts.forget(pod("b"))
    assert lab.files(one) == {"/v/t": "1603"} and lab.options("POST")["body"]["spec"]["audiences"] == ["x"]
    assert lab.options("POST")["quiet"]
    lab.mounts.forget(one)
    lab.run(5)
    assert lab.files(one) == {"/v/t": "1608"}


@pytest.mark.parametrize(("context", "own", "token", "plain", "strict"), [
    ({}, None, None, None, (0, 0, 0o400)), ({"runAsUser": 7}, None, (7, 0, 0o600), None, (0, 0, 0o400)),
    ({"runAsUser": 7}, 8, None, None, (0, 0, 0o400)),
    ({"runAsUser": 7}, 6, None, None, (0, 0, 0o400)),
    ({"fsGroup": 5}, None, (0, 5, 0o640), (0, 5, 0o644), (0, 5, 0o440)),
    ({"fsGroup": 0, "runAsUser": 7}, 7, (7, 0, 0o640), None, (0, 0, 0o440)),
])
def test_a_token_is_private_if_its_readers_are_known(
    context: Document, own: Any, token: Any, plain: Any, strict: Any
) -> None:
    sources = [
        {"serviceAccountToken": {"path": "token"}},
        {"secret": {"items": [{"path": "strict", "mode": 0o400}, {"path": "plain"}]}}
    ]
    one = using({"projected": {"sources": sources}}, {
        "name": "other", "mountPath": "/other"
    }, {}, securityContext=context,
                initContainers=[kube.container("init", securityContext={"runAsUser": own})])
    found = {
        path: tuple(rest)
        for path, *rest in mounts.rights(one, main(one), ["/v/token", "/v/plain", "/v/strict", "/a", "/vv"])
    }
    assert found == {
        f"/v/{name}": each for name, each in (("token", token), ("plain", plain), ("strict", strict)) if each
    }
    one = using({"secret": {"defaultMode": 0}})
    assert mounts.rights(one, main(one), ["/v", "/a", "/w"]) == (("/v", 0, 0, 0),)


def certified(key_type: str = "ED25519") -> tuple[MountLab, Document]:
    source = {
        "podCertificate": {"signerName": "a/b", "keyType": key_type, "keyPath": "key", "credentialBundlePath": "both"}
    }
    one = using({"projected": {"sources": [source]}})
    one["metadata"]["name"] = "p" * 50
    return MountLab(kube.node("n1"), kube.thing("ServiceAccount", "default")), one


@pytest.mark.parametrize("key_type", ["ED25519", "ECDSAP256"])
def test_a_pod_waits_for_its_certificate_and_keeps_it_until_the_next_is_issued(key_type: str) -> None:
    lab, one = certified(key_type)
    assert [str(lab.files(one)) for _ in range(2)] == ["", ""]
    assert lab.writes() == [f"create {REQUESTS.plural}/req-{'p' * 40}-"]
    (name,), chain = lab.names(REQUESTS), serving_certificate.certificate(lab.host)
    lab.change(
        REQUESTS, name, {
            "status": {"conditions": [condition("Issued")], "certificateChain": chain, "beginRefreshAt": at(100)}
        }
    )
    files = lab.files(one)
    asked = load_der_x509_csr(base64.b64decode(lab.get(REQUESTS, name)["spec"]["stubPKCS10Request"]))
    assert files == {"/v/key": files["/v/key"], "/v/both": files["/v/key"] + chain}
    assert load_pem_private_key(files["/v/key"].encode(), None).public_key() == asked.public_key()
    for seconds, count in ((99, 1), (100, 2), (101, 2)):
        lab.run_to(seconds)
        assert lab.files(one) == files and len(lab.all(REQUESTS)) == count
    lab.mounts.forget(one)
    assert isinstance(lab.files(one), NotMounted) and len(lab.all(REQUESTS)) == 3


@pytest.mark.parametrize("state", ["Denied", "Failed"])
def test_a_refused_certificate_is_explained(state: str) -> None:
    lab, one = certified()
    lab.files(one)
    lab.change(
        REQUESTS, lab.names(REQUESTS)[0],
        {"status": {"conditions": [condition(state, reason="Why", message="because")]}}
    )
    assert str(lab.files(one)).endswith(f"was {state.lower()}: because")
    assert "supports only" in str(lab.files(certified("RSA3072")[1] | {"metadata": {"uid": "b", "name": "b"}}))


@pytest.mark.parametrize(("source", "wanted"), [
    ({"name": "b"}, "b"), ({"signerName": "s", "labelSelector": {}}, "ab"),
    ({"signerName": "s", "labelSelector": {"matchLabels": {"n": "a"}}}, "a"),
    ({"signerName": "s"}, "matched zero"), ({"name": "x"}, '"x" not found'), ({"name": "x", "optional": True}, ""),
    ({"name": "refused", "optional": True}, ": no"),
])
def test_trust_bundles_are_chosen_by_name_or_by_signer_and_labels(source: Document, wanted: str) -> None:
    def block(name: str) -> str:
        return f"-----BEGIN CERTIFICATE-----\n{name}\n-----END CERTIFICATE-----\n"

    lab = MountLab(*(
        kube.thing(CLUSTERTRUSTBUNDLES.kind, name, version=CLUSTERTRUSTBUNDLES.api_version, namespace="", metadata={
            "labels": {"n": name}
        },
                   spec={"signerName": signer, "trustBundle": block(name)})
        for name, signer in ("bs", "as", "ct", "dr")
    ))
    lab.fail("get clustertrustbundles/refused", 403, "Forbidden")
    found = lab.files(using({"projected": {"sources": [{"clusterTrustBundle": {"path": "ca", **source}}]}}))
    assert found == {"/v/ca": "".join(map(block, wanted))} if len(wanted) < 3 else wanted in str(found)


def test_each_pod_has_its_own_tokens_and_is_refreshed_only_when_one_is_due() -> None:
    lab = MountLab()
    lab.api.pages[TOKEN] = lambda body: {"status": {"token": "t", "expirationTimestamp": at(lab.now_s + 1000)}}
    source = {"projected": {"sources": [{"serviceAccountToken": {"path": "t"}}]}}
    pods = {}
    for name, seconds in (("a", 1), ("c", 101), ("b", 201)):
        lab.run_to(seconds)
        main = kube.container(volumeMounts=[{"name": "kube-api-access-x", "mountPath": "/v"}])
        pods[name] = pod(name, main, volumes=[{"name": "kube-api-access-x", **source}])
        lab.files(pods[name])
    for seconds, name in ((500, "b"), (950, "b"), (1002, "b"), (1003, "a"), (1004, "c")):
        lab.run_to(seconds)
        lab.mounts.refresh(pods[name], ())
    lab.mounts.forget(pods["b"])
    assert [lab.files(pods[name]) for name in "acb"] == [{"/v/t": "t"}] * 3
    assert [round(time) for time in lab.times("POST")] == [1, 101, 201, 1002, 1003, 1004, 1004]


def test_only_files_that_are_not_mounted_by_sub_path_follow_their_config_map() -> None:
    lab, one = MountLab(SETTINGS), using({"configMap": {"name": "c"}}, {"subPath": "a", "mountPath": "/one"}, {})
    replaced = []
    inside = SimpleNamespace(
        interior=SimpleNamespace(files=SimpleNamespace(replace=lambda *both: replaced.append(both)))
    )
    lab.machine.running = {"main-0": inside, "other-0": inside}.get
    lab.files(one)
    for text in "122":
        lab.change(CONFIGMAPS, "c", {"data": {"a": text}})
        lab.mounts.refresh(one, [status("gone"), status("other"), status()], at_once=True)
        lab.run(1)
    assert replaced == [({"/v/a": "1", "/v/b": "2"}, {"/v/a": "2", "/v/b": "2"})]


def test_a_pod_keeps_its_request_for_a_certificate_when_others_end() -> None:
    lab, one = certified()
    lab.files(one)
    for uid in "0z":
        lab.mounts.forget(pod(uid))
    lab.files(one)
    assert len(lab.all(REQUESTS)) == 1
