"""What a container gets from its Pod's spec: variables, name servers, credentials, limits, and security settings."""

import base64
from typing import Any

import kube
import orjson
import pytest
from parts_lab import GIB, MIB, NO, PartsLab, pod, sized

from orrery.machinery.objects import Document
from orrery.node.kubelet.containers import dns
from orrery.node.kubelet.containers.credentials import PullSecrets, login_in
from orrery.node.kubelet.containers.environment import Environments, resource_value, service_variables
from orrery.node.kubelet.containers.security import security_of
from orrery.node.kubelet.resources import allocation
from orrery.node.kubelet.resources.limits import limits_of
from orrery.userland.image import parse_reference


def environment(*variables: Document, failure: Exception | None = None, **container: Any) -> Any:
    lab = PartsLab(
        kube.thing("ConfigMap", "c", data={"a": "1", "x=y": "2", "big": "x" * MIB}),
        kube.thing("Secret", "c", data={"a": "cw=="})
    )
    lab.api.failures = {"get": failure} if failure else {}
    main = kube.container(env=[{"name": "V", **each} for each in variables], **container)
    files = {"a/v": {"/env": "A='1'\nEMPTY=''\n"}}
    found = lab.outcome(
        Environments(lab.api, list, dict, files.get, lambda one: one).of(pod("a", main), main, ("10.1.0.1", "fd00::1"))
    )
    return found if isinstance(found, dict) else str(found)


@pytest.mark.parametrize(("source", "wanted"), [
    ({"configMapKeyRef": {"name": "c", "key": "a"}}, {"V": "1"}),
    ({"secretKeyRef": {"name": "c", "key": "a"}}, {"V": "s"}), ({}, {"V": ""}),
    ({"secretKeyRef": {"name": "c", "key": "b"}}, "couldn't find key b in Secret default/c"),
    ({"secretKeyRef": {"name": "c", "key": "b", "optional": True}}, {}),
    ({"secretKeyRef": {"name": "x", "key": "a"}}, 'secret "x" not found'),
    ({"secretKeyRef": {"name": "x", "key": "a", "optional": True}}, {}),
    *(({"fieldRef": {"fieldPath": path}}, {"V": value}) for path, value in (
        ("status.podIP", "10.1.0.1"), ("status.podIPs", "10.1.0.1,fd00::1"), ("status.hostIP", "10.0.0.21"),
        ("spec.nodeName", "n1"),
        ("spec.serviceAccountName", ""), ("metadata.labels['none']", ""),
    )),
    ({"fieldRef": {"fieldPath": "spec.other"}}, "unsupported fieldPath: spec.other"),
    *((
        {"fileKeyRef": {"volumeName": "v", "path": path, "key": key, "optional": optional}}, wanted
    ) for path, key, optional, wanted in (
        ("env", "A", False, {"V": "1"}), ("env", "EMPTY", False, {"V": ""}), ("env", "B", True, {}),
        ("none", "A", True, {}), ("none", "A", False, "couldn't parse env file"),
    )),
])
def test_the_sources_of_a_variable(source: Document, wanted: Any) -> None:
    assert environment({"valueFrom": source}) == wanted


def test_references_may_add_two_mebibytes_in_all() -> None:
    sources = {
        "envFrom": [{"configMapRef": {"name": "c"}, "prefix": "C_"}, {"secretRef": {"name": "none", "optional": True}}]
    }
    assert [*environment({"value": "$(C_big)"}, args=["$(C_big)$(none)"], **sources)] == ["C_a", "C_big", "V"]
    for more in (
        {"args": ["$(C_big)$(C_a)"]}, {"volumeMounts": [{"subPathExpr": "$(C_big)$(C_a)"}]},
        {"livenessProbe": {"exec": {"command": ["$(V)$(V)$(C_a)"]}}}
    ):
        assert environment({"value": "$(C_big)"}, **more, **sources).endswith("more than 2 MiB")
    assert environment(failure=NO, **sources).startswith("failed to sync configmap cache")


def test_services_of_the_namespace_and_the_api_server_have_variables() -> None:
    def service(name: str, namespace: str, ip: str = "10.96.0.9", *ports: Document) -> Document:
        return kube.service(name, *ports, namespace=namespace, clusterIP=ip)

    services = [
        service("headless", "m", "None"), service("before", "a"), service("after", "z"),
        service("kubernetes", "default", "10.96.0.1"),
        service("my-db", "m", "10.96.0.9", {"port": 1, "name": "a-b", "protocol": "UDP"}, {"port": 2}),
    ]
    found = service_variables(services, "m", links=True)
    assert {
        name: value for name, value in found.items() if "_PORT_2" not in name and not name.startswith("KUBERNETES")
    } == {
        "MY_DB_SERVICE_HOST": "10.96.0.9", "MY_DB_SERVICE_PORT": "1", "MY_DB_SERVICE_PORT_A_B": "1",
        "MY_DB_PORT": "udp://10.96.0.9:1",
        "MY_DB_PORT_1_UDP": "udp://10.96.0.9:1", "MY_DB_PORT_1_UDP_PROTO": "udp", "MY_DB_PORT_1_UDP_PORT": "1",
        "MY_DB_PORT_1_UDP_ADDR": "10.96.0.9",
    }
    assert all(name.startswith("KUBERNETES") for name in service_variables(services, "m", links=False))
    assert found["MY_DB_PORT_2_TCP_PORT"] == "2"


@pytest.mark.parametrize(("reference", "value"), [
    ({"resource": "requests.cpu"}, "1"), ({"resource": "requests.cpu", "divisor": "1m"}, "250"),
    ({"resource": "requests.cpu", "divisor": "0"}, "1"),
    ({"resource": "requests.cpu", "divisor": "1n"}, "250000000"), ({"resource": "requests.memory"}, "0"),
    ({"resource": "limits.cpu"}, "4"),
    ({"resource": "limits.memory", "divisor": "1Mi"}, "1024"), ({"resource": "limits.hugepages-2Mi"}, "0"),
    ({"resource": "limits.cpu", "containerName": "m"}, "2"),
])
def test_resources_are_rounded_up_and_a_missing_limit_is_that_of_the_pod_or_the_node(
    reference: Document, value: str
) -> None:
    main = sized(requests={"cpu": "250m"}, limits={"cpu": "0"})
    one = pod(
        "a", main, sized("m", limits={"cpu": "2"}), initContainers=[sized("a"), sized("z")],
        resources={"limits": {"memory": "1Gi"}}
    )
    assert resource_value(one, main, reference, {"cpu": "4", "memory": "8Gi", "hugepages-2Mi": "2Mi"}) == value


@pytest.mark.parametrize(("spec", "server", "first"), [
    ({}, "10.96.0.10", "10.96.0.10"), ({"hostNetwork": True}, "10.96.0.10", dns.MACHINE_SERVER),
    ({"dnsPolicy": "Default"}, "10.96.0.10", dns.MACHINE_SERVER),
    ({"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}, "10.96.0.10", "10.96.0.10"),
    ({"dnsPolicy": "None"}, "10.96.0.10", None), ({}, "", dns.MACHINE_SERVER),
])
def test_the_dns_policy_chooses_the_name_server(spec: Document, server: str, first: str | None) -> None:
    lines = dns.resolv_conf(pod(**spec), dns.ClusterDns(server)).splitlines()
    assert [line.split()[1] for line in lines if line.startswith("nameserver")] == [first] * bool(first)
    assert len(lines) == (3 if first == server else bool(first))
    assert dns.lacks_server(pod(**spec), dns.ClusterDns(server)) == (not server)


@pytest.mark.parametrize(
    ("servers", "searches", "warnings"), [(2, 29, []), (3, 29, ["Nameserver"]), (2, 30, ["Search"])]
)
def test_resolv_conf_has_three_servers_and_32_domains(servers: int, searches: int, warnings: list[str]) -> None:
    one = pod(dnsConfig={"nameservers": [
        f"1.1.1.{n}" for n in range(servers)
    ], "searches": [f"d{n}" for n in range(searches)],
                         "options": [{"name": "ndots", "value": "1"}, {"name": "rotate"}]})
    search, *names, options = dns.resolv_conf(one, dns.ClusterDns()).splitlines()
    assert (len(search.split()), len(names), options) == (33, 3, "options ndots:1 rotate")
    assert [text.split()[0] for text in dns.omissions(one, dns.ClusterDns())] == warnings


def test_a_host_name_has_63_characters_and_a_full_one_64() -> None:
    assert [len(dns.hostname(pod(name), "d")) for name in ("a" * 70, "a" * 62 + "-b")] == [63, 62]
    assert [
        bool(dns.hostname_problem(pod("a" * size, subdomain="s", setHostnameAsFQDN=True), "d")) for size in (48, 49)
    ] == [False, True]
    assert dns.hostname(pod(setHostnameAsFQDN=True), "d") == dns.hostname(pod(subdomain="s"), "d") == "a"
    assert not dns.hostname_problem(pod(hostNetwork=True, nodeName="n" * 70), "d")


def secret(key: str, content: Any, name: str = "s") -> Document:
    return kube.thing("Secret", name, data={key: base64.b64encode(orjson.dumps(content)).decode()})


@pytest.mark.parametrize(("place", "image", "covers"), [
    ("https://index.docker.io/v1/", "nginx", True), ("docker.io", "r.example.com/a", False),
    ("r.example.com", "nginx", False), ("http://r.example.com/v2", "r.example.com/a", True),
    ("r.example.com/team", "r.example.com/team/a", True), ("r.example.com/team", "r.example.com/teams/a", False),
    ("a.example.com", "r.example.com/a", False),
])
def test_credentials_are_for_a_registry_or_a_part_of_it(place: str, image: str, covers: bool) -> None:
    for one in (
        secret(".dockerconfigjson", {"auths": {place: {"username": "0", "password": "p"}}}),
        secret(".dockercfg", {place: {"auth": "MDpw"}})
    ):
        assert login_in(one, parse_reference(image)) == "0:p" * covers


def test_the_first_secret_with_a_login_counts_and_missing_ones_are_named() -> None:
    lab, missing = PartsLab(*(secret(".dockercfg", {"docker.io": {"username": name}}, name) for name in "ab")), []
    lab.api.failures["get secrets/down"] = NO
    logins = [
        lab.outcome(
            PullSecrets(lab.api, lambda _, names: missing.append(names)).login(
                pod(imagePullSecrets=[{"name": name} for name in names]), parse_reference("nginx")
            )
        )
        for names in (["x", "a", "down", "b"], ["a"], ["b"], [])
    ]
    assert logins[0] == logins[1] != logins[2] and logins[3] == "" and missing == ["x, down"]


@pytest.mark.parametrize(("own", "whole", "quota", "wanted"), [
    ({}, {}, True, (0, 0, 0, 0, None)), ({"cpu": "1", "memory": "1Mi"}, {}, True, (1000, MIB, 0, 1000, None)),
    ({}, {"cpu": "2", "memory": "1Gi"}, True, (2000, GIB, GIB, 2000, 2000)),
    ({"cpu": "1", "memory": "1Mi"}, {"cpu": "2", "memory": "1Gi"}, False, (1000, MIB, GIB, 0, None)),
])
def test_a_container_without_limits_has_those_of_its_pod(
    own: Document, whole: Document, quota: bool, wanted: Any
) -> None:
    main = sized(requests=own, limits=own)
    found = limits_of(pod("a", main, resources={"requests": whole, "limits": whole}), main, cpu_quota=quota)
    assert tuple(
        map(found.get, ("cpu_request_milli", "memory_bytes", "pod_memory_bytes", "cpu_milli", "pod_cpu_milli"))
    ) == wanted


def test_the_security_context_of_a_container_overrides_that_of_its_pod() -> None:
    whole = {"runAsUser": 1, "runAsGroup": 2, "fsGroup": 0, "supplementalGroups": [4, 0],
        "supplementalGroupsPolicy": "Merge", "windowsOptions": {"runAsUserName": "w"},
             "appArmorProfile": {"type": "Localhost", "localhostProfile": "p"}}
    own = {"runAsUser": 0, "runAsGroup": None, "procMount": "Default", "allowPrivilegeEscalation": True}
    assert security_of(
        pod(securityContext=whole, hostIPC=True, shareProcessNamespace=True), {"securityContext": own}, of_volumes=(5,)
    ).items() >= {
        "uid": 0, "gid": 2, "groups": (0, 4, 5), "escalates": True, "unmasked": False, "strict_groups": False,
        "ipc": "node", "network": "pod",
        "processes": "pod", "seccomp": "Unconfined", "apparmor": ("Localhost", "p"), "windows_user": "w",
    }.items()


@pytest.mark.parametrize(("status", "cpu"), [
    ({"observedGeneration": 2}, "2"), ({}, "2"), ({"observedGeneration": 1}, "1"),
    ({"observedGeneration": 2, "conditions": [{"type": "PodResizePending"}]}, "1"),
])
def test_a_new_kubelet_takes_the_resources_of_an_unfinished_resize_from_the_status(status: Document, cpu: str) -> None:
    had = {"resources": {"requests": {"cpu": "1"}}}
    status = {**status, "containerStatuses": [{"name": "main", **had}], "resources": {"requests": {"cpu": "1100m"}}}
    one = pod(
        "a", sized(requests={"cpu": "2"}), metadata={"generation": 2}, status=status,
        resources={"requests": {"cpu": "2"}}, overhead={"cpu": "100m"}
    )
    assert allocation.reported_resources(one) == dict.fromkeys(
        ("main", allocation.WHOLE_POD), {"requests": {"cpu": cpu}}
    )


def test_a_pod_has_a_memory_limit_only_if_it_or_all_its_containers_have_one() -> None:
    limited = sized(limits={"memory": "1Mi"})
    pods = pod("a", limited, limited), pod("a", limited, initContainers=[sized("init")]), pod(
        "a", sized(), resources={"limits": {"memory": "1Gi"}}
    )
    assert [*map(allocation.memory_limit_of, pods)] == [2 * MIB, 0, GIB]
    assert allocation.amounts_of({}, "main", "cpu") == (0, 0)


def test_a_pod_searches_its_own_namespace_first() -> None:
    text = dns.resolv_conf(pod(namespace="shop"), dns.ClusterDns(domain="example"))
    assert text.startswith("search shop.svc.example svc.example example\n")
