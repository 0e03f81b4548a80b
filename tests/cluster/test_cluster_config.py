"""Reading cluster files, and the error messages for invalid ones."""

import gzip
import re
from pathlib import Path

import pytest
from cluster_files import refused

from orrery.cluster import EXAMPLES, ConfigError, default_config, load, parse
from orrery.cluster.static_pods import static_pods
from orrery.kernel import SECOND
from orrery.raft.timing import RaftTiming

LECTURE = EXAMPLES / "lecture.yaml"
HEAD = "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n"
OURS = "apiVersion: orrery.dev/v1\nkind: Cluster\n"


def test_the_default_cluster() -> None:
    config = default_config()
    assert [host.name for host in config.control_planes] == ["cp-1", "cp-2", "cp-3"]
    assert [host.ip for host in config.control_planes] == ["10.0.0.11", "10.0.0.12", "10.0.0.13"]
    assert [worker.ip for worker in config.workers] == ["10.0.0.21", "10.0.0.22", "10.0.0.23", "10.0.0.24"]
    assert config.etcd_hosts == config.control_planes
    assert config.pod_cidrs() == ["10.244.1.0/24", "10.244.2.0/24", "10.244.3.0/24", "10.244.4.0/24"]
    assert config.kubernetes_version == "v1.37.0"


def test_the_lectures_cluster_file_is_read_without_changes() -> None:
    config = load(LECTURE)
    assert config.name == "ha-cluster"
    assert config.kubernetes_version == "v1.28.0"
    assert (config.endpoint.host, config.endpoint.port) == ("k8s-api.example.com", 6443)
    assert "k8s-api.example.com" in config.load_balancer.aliases
    assert config.load_balancer.ip == "10.0.0.100"
    assert [(host.name, host.aliases) for host in config.etcd] == [
        (f"etcd{number}", (f"etcd{number}.example.com",)) for number in (1, 2, 3)
    ]
    assert (config.pod_subnet, config.service_subnet) == ("10.244.0.0/16", "10.96.0.0/12")
    assert config.audit.path == "/var/log/audit.log"
    assert (config.audit.max_age_days, config.audit.max_backups, config.audit.max_size_mib) == (30, 3, 100)
    assert config.extra_args["kube-scheduler"] == {"bind-address": "0.0.0.0"}
    assert config.cert_sans == ("k8s-api.example.com", "10.0.0.100")


def test_the_limits_of_a_duration_are_given_as_durations() -> None:
    flags = "controllerManager: {extraArgs: {cluster-signing-duration: 1m}}"
    with pytest.raises(ConfigError, match="1m is out of range; it must be from 10m0s to 87600h0m0s"):
        parse(f"apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n{flags}\n")


def test_problems_that_kubeadm_only_warns_about_are_warnings() -> None:
    assert load(LECTURE).warnings == ('line 4: strict decoding error: unknown field "metadata"',)


def test_the_other_documents_of_kubeadms_default_file_are_set_aside() -> None:
    proxy = "apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: ipvs\n"
    init = "apiVersion: kubeadm.k8s.io/v1beta2\nkind: InitConfiguration\nlocalAPIEndpoint: {bindPort: 6443}\n"
    old = "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\ndns: {type: CoreDNS}\nclusterName: lab\n"
    config = parse(f"{init}---\n{old}---\n{proxy}")
    assert config.name == "lab" and config.proxy.mode == "ipvs"
    assert config.warnings == ("line 1: this InitConfiguration has no effect in the simulation",)


def test_kubelet_flags_and_settings_mean_the_same() -> None:
    flags = {
        "eviction-hard": "memory.available<500Mi,nodefs.inodesFree<5%", "eviction-soft": "memory.available<1Gi",
        "eviction-soft-grace-period": "memory.available=1m30s", "pod-max-pids": "100", "reserved-cpus": "0-1",
        "system-reserved": "memory=1Gi,cpu=200m", "node-ip": "10.0.0.1",
    }
    begin = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nnodeRegistration:\n  kubeletExtraArgs:\n"
    lines = "".join(f'    - {{name: {name}, value: "{value}"}}\n' for name, value in flags.items())
    settings = (
        "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\npodPidsLimit: 100\n"
        "evictionHard: {memory.available: 500Mi, nodefs.inodesFree: 5%}\nevictionSoft: {memory.available: 1Gi}\n"
        "evictionSoftGracePeriod: {memory.available: 1m30s}\nreservedSystemCPUs: 0-1\n"
        "systemReserved: {memory: 1Gi, cpu: 200m}\n"
    )
    found = parse(begin + lines)
    assert found.kubelet == parse(settings).kubelet and found.kubelet["pids_most"] == 100
    assert found.kubelet["eviction_soft_ns"] == {"memory.available": 90 * SECOND}
    assert found.warnings[0].endswith("has no effect in the simulation, except for its kubeletExtraArgs")


def test_eviction_settings_that_turn_something_off_are_accepted() -> None:
    found = parse(
        "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nevictionSoft: {pid.available: 0%}\n"
        "evictionMinimumReclaim: {memory.available: 0Mi}\nevictionSoftGracePeriod: {memory.available: 2h}\n"
    )
    assert found.kubelet["eviction_reclaim"] == {"memory.available": "0Mi"}


@pytest.mark.parametrize(("settings", "problem"), [
    ("evictionHard: {memory.free: 1Gi}", "memory.free is not an eviction signal; use one of memory.available"),
    ("evictionSoft: {memory.available: 1Gi}", "needs a grace period; add it to evictionSoftGracePeriod"),
    ("systemReserved: {gpu: 1}", "gpu cannot be reserved"), ("reservedSystemCPUs: all", "for example, write 0-1,3"),
    ("allowedUnsafeSysctls: [vm.*]", "not known to be namespaced"), ("allowedUnsafeSysctls: [net.*.a]", "or a pattern"),
    ("evictionMinimumReclaim: {memory.available: 0%}", "must be positive"),
])
def test_kubelet_settings_that_cannot_be_used_are_refused(settings: str, problem: str) -> None:
    with pytest.raises(ConfigError, match=problem):
        parse(f"apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n{settings}\n")


@pytest.mark.parametrize(("settings", "problem"), [
    ("mode: ipsv", "line 3, mode: .*ipvs"),
    ("mode: userspace", "removed in Kubernetes 1.26"),
    ("mode: kernelspace", "for Windows nodes"),
    ("ipvs: {scheduler: fastest}", "scheduler"),
    ("mod: ipvs", "unknown field; perhaps mode is meant"),
])
def test_a_proxy_configuration_that_cannot_be_used_is_refused(settings: str, problem: str) -> None:
    with pytest.raises(ConfigError, match=problem):
        parse(f"apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n{settings}\n")


@pytest.mark.parametrize(("asked", "used"), [
    ("stable", "v1.37.0"), ("latest-1", "v1.37.0"), ("stable-1.31", "v1.31.0"), ("1.28.0", "v1.28.0"),
    ("v1.37.0-rc.1", "v1.37.0-rc.1"),
])
def test_every_version_that_kubeadm_knows_is_accepted(asked: str, used: str) -> None:
    assert parse(HEAD + f"kubernetesVersion: {asked}\n").kubernetes_version == used


def test_of_two_address_families_ipv4_is_the_primary() -> None:
    config = parse(HEAD + 'networking: {podSubnet: "fd00:10:244::/56,10.240.0.0/16", serviceSubnet: 10.96.0.0/12}\n')
    assert (config.pod_subnets, config.service_subnets) == ("10.240.0.0/16,fd00:10:244::/56", "10.96.0.0/12")
    assert config.warnings == (
        "line 3, networking.podSubnet: IPv4 is the primary family here, although IPv6 is listed first",
    )


def test_no_node_gets_the_ipv6_addresses_of_services() -> None:
    subnets = 'podSubnet: "10.244.0.0/16,2001:db8:42:0::/56", serviceSubnet: "10.96.0.0/16,2001:db8:42:1::/112"'
    cidrs = parse(HEAD + f"networking: {{{subnets}}}\n").ipv6_pod_cidrs()
    assert (cidrs["cp-1"], cidrs["worker-1"]) == ("2001:db8:42::/64", "2001:db8:42:2::/64")


@pytest.mark.parametrize(("field", "subnets", "why"), [
    ("podSubnet", "fd00::/56", "one for IPv4 and one for IPv6"), ("podSubnet", "10.244.0.0/16,fd00::/63", "each of 7"),
    ("podSubnet", "10.244.0.0/16,fd00::/8", "must be /48"), ("podSubnet", "10.244.0.0/16,fc00::/56", "machines' own"),
    ("serviceSubnet", "10.96.0.0/16,fd00::/127", "valid size"), ("serviceSubnet", "10.96.0.0/16,x::", "not an IPv6"),
])
def test_unusable_ipv6_subnets_are_refused(field: str, subnets: str, why: str) -> None:
    with pytest.raises(ConfigError, match=why):
        parse(HEAD + f'networking: {{{field}: "{subnets}"}}\n')


def test_external_etcd_members_can_be_given_by_address() -> None:
    members = "[https://172.16.99.25:2379, https://172.16.99.26:2379, https://db.example.com:2379]"
    config = parse(HEAD + f"etcd: {{external: {{endpoints: {members}}}}}\n")
    assert [(host.name, host.ip) for host in config.etcd] == [
        ("etcd1", "172.16.99.25"), ("etcd2", "172.16.99.26"), ("db", "10.0.0.53"),
    ]


@pytest.mark.parametrize("path", sorted(EXAMPLES.glob("*.yaml")), ids=lambda path: path.name)
def test_every_example_file_is_valid(path: Path) -> None:
    assert load(path).workers


def test_a_cluster_document_can_describe_each_machine() -> None:
    config = load(EXAMPLES / "classroom.yaml")
    third = config.workers[2]
    assert (third.name, third.cpu, third.zone, third.labels) == ("worker-3", "2", "zone-b", {"disk": "ssd"})
    assert config.workers[3].taints == ({"key": "dedicated", "value": "batch", "effect": "NoSchedule"},)
    assert config.latency.outside_ns == 30_000_000
    assert config.images.catalogue[0].name == "example.com/shop"
    assert not config.images.unknown


def test_machines_can_be_given_as_counts() -> None:
    config = parse(OURS + "controlPlanes: 1\nworkers: 12\netcd: {external: 5}\n")
    assert (len(config.control_planes), len(config.workers), len(config.etcd)) == (1, 12, 5)
    assert len({worker.ip for worker in config.workers}) == 12


def test_control_planes_are_nodes_too_unless_the_cluster_file_disables_it() -> None:
    assert parse(OURS + "workers: 2\n").node_names == ("cp-1", "cp-2", "cp-3", "worker-1", "worker-2")
    apart = parse(OURS + "workers: 2\ncontrolPlaneNodes: false\n")
    assert not apart.control_plane_nodes and apart.node_names == ("worker-1", "worker-2")
    with pytest.raises(ConfigError, match="controlPlaneNodes"):
        parse(OURS + "controlPlaneNodes: 3\n")


def test_one_file_can_contain_both_documents() -> None:
    config = parse(OURS + "workers: 2\n---\n" + HEAD + "clusterName: both\n")
    assert (config.name, len(config.workers)) == ("both", 2)


def test_extra_args_can_be_a_list_as_in_v1beta4() -> None:
    text = HEAD.replace("v1beta3", "v1beta4") + "apiServer:\n  extraArgs:\n  - {name: audit-log-path, value: /a.log}\n"
    assert parse(text).audit.path == "/a.log"


def test_supported_etcd_flags_take_effect() -> None:
    arguments = '{quota-backend-bytes: "8388608", snapshot-count: "500", experimental-corrupt-check-time: 30s}'
    flags = parse(HEAD + f"etcd:\n  local:\n    extraArgs: {arguments}\n").etcd_flags
    assert (flags.quota_bytes, flags.snapshot_entries, flags.corrupt_check_ns) == (8 << 20, 500, 30_000_000_000)
    assert flags.initial_corrupt_check
    for url, reason in (("0.0.0.0:2381", "must be a URL"), ("http://0.0.0.0:2379", "has a port that etcd uses")):
        assert reason in refused(HEAD + f'etcd:\n  local:\n    extraArgs: {{listen-metrics-urls: "{url}"}}\n')
    said = refused(HEAD + 'etcd:\n  local:\n    extraArgs: {snapshot-count: "1"}\n')
    assert said.endswith("must be a whole number from 10 to 1000000, in quotes, not '1'")


def test_etcd_gets_the_flags_that_kubeadm_writes() -> None:
    def command(arguments: str) -> list[str]:
        config = parse(HEAD + f"etcd:\n  local:\n    extraArgs: {arguments}\n")
        etcd = static_pods(config, config.control_planes[0])[0]
        assert etcd.image == "registry.k8s.io/etcd:3.7.0-0"
        return list(etcd.command)

    usual = command("{}")
    for flag in (
        "--feature-gates=InitialCorruptCheck=true", "--snapshot-count=10000", "--watch-progress-notify-interval=5s",
        "--listen-metrics-urls=http://127.0.0.1:2381",
    ):
        assert flag in usual
    for old in ('{experimental-initial-corrupt-check: "false"}', "{feature-gates: InitialCorruptCheck=false}"):
        changed = command(old)
        assert "--feature-gates=InitialCorruptCheck=false" in changed
        assert not any(flag.startswith("--experimental") for flag in changed)
    assert "=true or =false" in refused(HEAD + "etcd:\n  local:\n    extraArgs: {feature-gates: InitialCorruptCheck}\n")


def test_etcd_uses_the_configured_timing_or_does_not_start() -> None:
    def flags(heartbeat: int, election: int) -> str:
        arguments = f'{{heartbeat-interval: "{heartbeat}", election-timeout: "{election}"}}'
        return HEAD + f"etcd:\n  local:\n    extraArgs: {arguments}\n"

    assert parse(flags(200, 3000)).etcd_flags.timing() == RaftTiming(200_000_000, 3_000_000_000)
    assert refused(flags(300, 1000)).endswith(
        "etcd does not start with election-timeout 1000 ms and heartbeat-interval 300 ms; the first must be at least 5 "
        "times the second"
    )
    assert refused(flags(100, 60000)).endswith("must be a whole number from 1 to 50000, in quotes, not '60000'")


def test_the_leader_can_serve_reads_by_its_lease() -> None:
    assert not parse(OURS + "workers: 1\n").etcd_flags.lease_reads
    text = OURS + "etcd: {reads: lease}\n---\n" + HEAD + 'etcd: {local: {extraArgs: {snapshot-count: "500"}}}\n'
    config = parse(text)
    assert (config.etcd_flags.lease_reads, config.etcd_flags.snapshot_entries, config.etcd) == (True, 500, ())
    assert len(parse(OURS + "etcd: {external: 5, reads: quorum}\n").etcd) == 5


def test_supported_controller_manager_flags_take_effect() -> None:
    arguments = '{node-monitor-grace-period: "1m30s", node-monitor-period: 2s}'
    config = parse(HEAD + f"controllerManager:\n  extraArgs: {arguments}\n")
    assert config.node_monitor_grace_period_ns == 90_000_000_000
    assert config.node_monitor_period_ns == 2_000_000_000


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("", "the file is empty; write a ClusterConfiguration or a Cluster"),
        ("a: [", "line 1: a bracket is not closed"),
        ("just words", "line 1: must be a mapping of fields, not a string"),
        ("kind: Cluster", "line 1: apiVersion is missing; for example, add orrery.dev/v1"),
        (
            "apiVersion: v1\nkind: Pod\n",
            "line 2, kind: Pod is not read here; a file may hold one of each: Cluster, ClusterConfiguration, "
            "KubeSchedulerConfiguration, KubeProxyConfiguration, KubeletConfiguration, EncryptionConfiguration, Policy",
        ),
        (
            "apiVersion: kubeadm.k8s.io/v1alpha1\nkind: ClusterConfiguration\n",
            "line 1, apiVersion: must be one of kubeadm.k8s.io/v1beta2, kubeadm.k8s.io/v1beta3, "
            "kubeadm.k8s.io/v1beta4, not 'kubeadm.k8s.io/v1alpha1'",
        ),
        (
            HEAD + "networkin: {}\n",
            "line 3, networkin: unknown field; perhaps networking is meant",
        ),
        (
            HEAD + "networking:\n  podSubnet: 10.244.0.0/99\n",
            "line 4, networking.podSubnet: '10.244.0.0/99' is not an IPv4 subnet; for example, write 10.244.0.0/16",
        ),
        (
            HEAD + "networking:\n  podSubnet: 10.244.0.0/23\n",
            "line 4, networking.podSubnet: 10.244.0.0/23 is too small to give a /24 to each of 4 workers; "
            "use a larger one such as "
            "10.244.0.0/16",
        ),
        (
            HEAD + "networking:\n  podSubnet: 10.96.0.0/16\n",
            "line 3, networking: the Pod subnet 10.96.0.0/16 and the Service subnet 10.96.0.0/12 overlap; "
            "move one of them",
        ),
        (
            HEAD + "apiServer:\n  extraArgs:\n    audit-log-maxage: 30\n",
            "line 5, apiServer.extraArgs.audit-log-maxage: must be a string, not a number; put it in quotes",
        ),
        (
            HEAD + "kubernetesVersion: newest\n",
            "line 3, kubernetesVersion: 'newest' is not a Kubernetes version; for example, write v1.37.0",
        ),
        (
            HEAD + "etcd:\n  external:\n    endpoints: [etcd1:2379]\n",
            "line 5, etcd.external.endpoints[0]: 'etcd1:2379' is not an endpoint; for example, write "
            "https://etcd1.example.com:2379",
        ),
        (HEAD + "workers: 1\nworkers: 2\n", "line 4: the key workers appears twice; remove one of them"),
        (HEAD + "---\n" + HEAD, "line 4: a second ClusterConfiguration; keep one of them"),
        (OURS + "workers: 0\n", "line 3, workers: must be a whole number from 1 to 200, not 0"),
        (OURS + "workers: [{cpu: lots}]\n", "line 3, workers[0].cpu: 'lots' is not a positive quantity; for "
         "example, write 4, 500m or 8Gi"),
        (OURS + "workers: [{name: Worker}]\n", "line 3, workers[0].name: 'Worker' is not a host name; use lower-case "
         "letters, digits, '-' and '.'"),
        (OURS + "workers: [{name: a}, {name: a}]\n", "two hosts are called a; change one of them"),
        (OURS + "workers: [{ip: 10.0.0.11}]\n", "10.0.0.11 is used by the hosts cp-1 and worker-1; change one of them"),
        (OURS + "network: {latency: fast}\n", "line 3, network.latency: must be a duration such as 400us, 12ms or "
         "5s, not 'fast'"),
        (OURS + "images: {unknown: perhaps}\n", "line 3, images.unknown: must be one of pull, refuse, not 'perhaps'"),
    ],
)
def test_errors_name_the_line_the_field_and_a_remedy(text: str, sentence: str) -> None:
    assert refused(text) == sentence


def test_a_binary_file_is_rejected_with_a_clear_message(tmp_path: Path) -> None:
    path = tmp_path / "cluster.yaml"
    path.write_bytes(gzip.compress(HEAD.encode()))
    with pytest.raises(ConfigError, match="it is not a text file"):
        load(path)


ENCRYPTION = """
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets, configmaps]
    providers:
      - aescbc: {keys: [{name: key2, secret: bm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm4=}]}
      - identity: {}
"""


def test_an_encryption_configuration_can_be_a_separate_document_or_part_of_the_cluster() -> None:
    rules = parse(ENCRYPTION).encryption
    assert rules[0].resources == ("secrets", "configmaps")
    assert [provider.kind for provider in rules[0].providers] == ["aescbc", "identity"]
    assert rules[0].providers[0].keys[0].raw == b"n" * 32
    inner = "".join(f"  {line}\n" for line in ENCRYPTION.strip().splitlines())
    within = f"apiVersion: orrery.dev/v1\nkind: Cluster\nencryptionConfiguration:\n{inner}"
    assert parse(within).encryption == rules


@pytest.mark.parametrize(
    ("old", "new", "problem"),
    [
        ("aescbc", "kms", "kms needs a key service"),
        ("aescbc", "rot13", "rot13 is not a provider"),
        ("bm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm4=", "bm5u", "has 3 bytes; an AES key must have 16, 24 or 32"),
        ("bm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm4=", "'%'", "is not base64"),
        ("name: key2", "name: 'a:b'", "is not a valid name for a key"),
        ("[secrets, configmaps]", "[]", "is empty; for example, write"),
    ],
)
def test_an_invalid_encryption_configuration_is_rejected(old: str, new: str, problem: str) -> None:
    with pytest.raises(ConfigError) as error:
        parse(ENCRYPTION.replace(old, new))
    assert problem in str(error.value) and str(error.value).startswith("line ")


def test_a_secretbox_key_must_have_the_right_size() -> None:
    boxed = ENCRYPTION.replace("aescbc", "secretbox")
    assert parse(boxed).encryption[0].providers[0].kind == "secretbox"
    with pytest.raises(ConfigError, match="has 16 bytes; a secretbox key must have 32"):
        parse(boxed.replace("bm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5ubm4=", "bm5ubm5ubm5ubm5ubm5ubg=="))


def test_control_planes_have_the_flags_that_kubeadm_writes() -> None:
    config = default_config()
    pods = [{pod.component: pod.command for pod in static_pods(config, host)} for host in config.control_planes]
    first, second = (host.ip for host in config.control_planes[:2])
    assert {f"--{flag}=https://{first}:2380" for flag in ("listen-peer-urls", "initial-advertise-peer-urls")} <= set(
        pods[0]["etcd"]
    )
    assert f"--initial-cluster=cp-1=https://{first}:2380" in pods[0]["etcd"]
    joined = f"--initial-cluster=cp-1=https://{first}:2380,cp-2=https://{second}:2380"
    assert {joined, "--initial-cluster-state=existing"} <= set(pods[1]["etcd"])
    assert not re.search(r"https://cp-\d", str(pods)), "etcd listens on no names"
    counts = {component: len(command) - 1 for component, command in pods[0].items()}
    # kubeadm's own, and --enable-hostpath-provisioner
    assert counts == {"etcd": 19, "kube-apiserver": 27, "kube-controller-manager": 18, "kube-scheduler": 5}


def test_static_pods_have_kubeadms_extra_args_on_their_command_lines() -> None:
    text = (
        f"{HEAD}etcd: {{local: {{extraArgs: {{quota-backend-bytes: '8388608', log-level: debug}}}}}}\n"
        "scheduler: {extraArgs: {v: '4', leader-elect: 'false'}}\n"
    )
    config = parse(text)
    pods = {pod.component: pod.command for pod in static_pods(config, config.control_planes[0])}
    assert {"--quota-backend-bytes=8388608", "--log-level=debug", "--name=cp-1"} <= set(pods["etcd"])
    assert {"--leader-elect=false", "--v=4"} <= set(pods["kube-scheduler"])
    assert all(list(command[1:]) == sorted(command[1:]) for command in pods.values())
    assert not any(
        "quota" in argument for argument in static_pods(default_config(), config.control_planes[0])[0].command
    )
