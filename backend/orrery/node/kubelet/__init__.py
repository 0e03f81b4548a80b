"""The kubelet: the agent of one node.

kubelet         the process: creates the parts, and passes changes to the workers
worker          one for each Pod: compares, decides, acts and reports
lifecycle       the phases of a Pod on its node, as a table
actions         which containers to start and stop (pure)
status          a Pod's status (pure); ``status_details``: parts of it; ``final_status``: its last one
ending          why the node ended a Pod
admission       whether the node takes a Pod that is bound to it (pure)
managers        give containers exclusive CPUs and memory, on as few NUMA nodes as possible
starter         starts one container: back-off, image, create, start; ``credentials``: pull secrets
stopper         stops containers: hooks, grace periods, and their order
resizing        gives running containers other resources; ``allocation``: those that a Pod has (pure)
backoff         exponential back-off by key (pure)
volumes         mounts the volumes of Pods' claims; ``claims`` finds them; ``storage_servers``: NFS and iSCSI;
                ``flex_volumes``, ``flex_drivers``: scripts as drivers; ``csi_requests``: what CSI drivers are told
devices         GPUs and other devices that plugins offer; ``resource_claims``: those that Pods claim
plugins         registered CSI drivers and device plugins; ``csi_node``: the CSINode; ``csi_calls``: calls to drivers
limits          what a container may use; ``volume_plugins``: volumes that a node cannot mount (pure)
mounts          files of ConfigMaps and Secrets; ``certificates``; ``volume_folders``: writable volumes
security        security contexts (pure)
environment     environment variables
hooks           postStart and preStop
probes          liveness, readiness, startup; ``probe_checks``: one probe
runtime         CRI calls, and the runtime's sandboxes and containers
status_manager  reports Pods' statuses, completes deletions
agent           registers the Node, renews its lease, reports its status
node_status     the Node's status (pure)
stats           what containers use, for metrics-server and eviction; ``cadvisor``: for Prometheus; ``use_events``: for
                the page; ``metrics``: what the kubelet counts; ``configz``: its settings
image_collector  deletes unused images; ``container_collector``: ended containers and old sandboxes
pressure        evicts Pods when memory or disk run short; ``eviction``: which first (pure); ``oom_score`` (pure)
shutdown        ends Pods before the machine powers off
static          a control plane's static Pods; ``static_pods``: their manifests and mirror Pods (pure)
manifest_pods   the static Pods that people add; ``manifest_file`` reads one (pure)
server          logs and exec for the API server
view            the sandboxes and containers of one Pod

Running Pods do not need the API server: while it is unreachable, workers continue with the last known state.
"""

from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.kubelet import Kubelet
from orrery.node.kubelet.manifests.static_pods import StaticPod

__all__ = ["Kubelet", "KubeletConfig", "StaticPod"]
