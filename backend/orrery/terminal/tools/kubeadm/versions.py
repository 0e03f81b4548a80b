"""kubeadm version and config images, and which versions may follow each other.

Source of the rules: Kubernetes, cmd/kubeadm/app/phases/upgrade/policy.go.
"""

from __future__ import annotations

import json
from collections.abc import Iterable

import yaml

from orrery.cluster import packages
from orrery.cluster.config import ClusterConfig
from orrery.cluster.packages import KubernetesVersion, version_in
from orrery.cluster.uploads import coredns
from orrery.etcd.version import IMAGE as ETCD_IMAGE
from orrery.images.apps.pause import PAUSE
from orrery.kernel import RpcError
from orrery.machinery.objects import dig
from orrery.terminal.tools.kubeadm.call import KubeadmCall, KubeadmFailure
from orrery.userland.options import UsageError

COMPONENTS = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
_KUBELET_SKEW = 3  # minor versions


async def version(call: KubeadmCall) -> None:
    call.options.at_most(0)
    own, output = call.version, call.options.last("output")
    info = {
        "major": "1", "minor": str(own.minor), "gitVersion": str(own), "gitTreeState": "clean", "compiler": "orrery",
        "platform": "linux/amd64",
    }
    fields = ", ".join(f'{name[0].upper()}{name[1:]}:"{value}"' for name, value in info.items())
    texts = {
        "": f"kubeadm version: &version.Info{{{fields}}}", "short": str(own),
        "json": json.dumps({"clientVersion": info}, indent=2), "yaml": yaml.safe_dump({"clientVersion": info}),
    }
    if output not in texts:
        raise KubeadmFailure(f"invalid output format: {output}")
    call.say(texts[output])


async def list_images(call: KubeadmCall) -> None:
    call.say(*images(call.config, _wanted(call)).values())


async def pull_images(call: KubeadmCall) -> None:
    call.require_node()
    wanted = _wanted(call)
    for image in images(call.config, wanted).values():
        if problem := await pull(call, image, wanted):
            raise KubeadmFailure(problem)
        call.say(f"[config/images] Pulled {image}")


def _wanted(call: KubeadmCall) -> KubernetesVersion:
    call.options.at_most(0)
    given = call.options.last("kubernetes-version")
    return parsed(given) if given else stable(call)


def parsed(text: str) -> KubernetesVersion:
    """The version in an argument."""
    found = version_in(text)
    if found is None:
        raise KubeadmFailure(f'version "{text}" doesn\'t match patterns for neither semantic version nor labels '
                             "(stable, latest, ...)")
    if text.removeprefix("v") != found.bare:
        raise UsageError(f"pre-releases such as {text} are not simulated; write {found}")
    return found


def stable(call: KubeadmCall) -> KubernetesVersion:
    """The newest release that this kubeadm can install."""
    return packages.releases(call.config, call.version.minor)[0]


def images(config: ClusterConfig, release: KubernetesVersion) -> dict[str, str]:
    """By component. Those of CoreDNS and etcd are the same for all releases here."""
    found = {name: f"registry.k8s.io/{name}:{release}" for name in (*COMPONENTS, "kube-proxy")}
    for each in coredns(config):
        if each["kind"] == "Deployment":
            found["coredns"] = dig(each, "spec", "template", "spec", "containers")[0]["image"]
    return found | {"pause": PAUSE} | ({} if config.etcd else {"etcd": ETCD_IMAGE})


async def pull(call: KubeadmCall, image: str, release: KubernetesVersion) -> str:
    """Pulls an image of a release; returns what has gone wrong."""
    if release not in packages.releases(call.config, release.minor) and image.endswith(f":{release}"):
        return f"failed to pull image {image}: not found"
    try:
        await call.ask_runtime("PullImage", image=image)
    except RpcError as error:
        return f"failed to pull image {image}: {error}"
    return ""


def skew_problems(
    target: KubernetesVersion, cluster: KubernetesVersion, kubeadm: KubernetesVersion, kubelets: Iterable[str]
) -> tuple[list[str], list[str]]:
    """What forbids an upgrade, and what only --force allows."""
    fatal, forced, asked = [], [], f'Specified version to upgrade to "{target}"'
    if target.minor > cluster.minor + 1:
        fatal.append(f"{asked} is too high; kubeadm can upgrade only 1 minor version at a time")
    if target.minor < cluster.minor - 1:
        fatal.append(f'Specified version to downgrade to "{target}" is too low; kubeadm can downgrade only 1 minor '
                     "version at a time")
    if target.minor > kubeadm.minor:
        fatal.append(f"{asked} is at least one minor release higher than the kubeadm minor release ({target.minor} > "
                     f"{kubeadm.minor}). Such an upgrade is not supported")
    elif target > kubeadm:
        forced.append(f'{asked} is higher than the kubeadm version "{kubeadm}". Upgrade kubeadm first using the tool '
                      "you used to install kubeadm")
    elif target.minor < kubeadm.minor:
        forced.append(f"Kubeadm version {kubeadm} can only be used to upgrade to Kubernetes version 1.{kubeadm.minor}")
    old = sorted({text for text in kubelets if target.minor > (version_in(text) or target).minor + _KUBELET_SKEW})
    if old:
        forced.append(f"There are kubelets in this cluster that are too old that have these versions [{' '.join(old)}]")
    return fatal, forced
