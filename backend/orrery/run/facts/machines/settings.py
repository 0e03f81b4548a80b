"""The ports and timeouts of the cluster's components, so that the page does not repeat them."""

from orrery.cluster import Cluster
from orrery.cluster.config import API_PORT
from orrery.cluster.kubelets import configured
from orrery.cluster.loadbalancer import CHECK_INTERVAL_NS, FALL, RISE
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.node.kubelet.config import KubeletConfig
from orrery.records.machines import SettingsRecord


def settings_of(cluster: Cluster) -> SettingsRecord:
    kubelet = configured(KubeletConfig(node_name="", pod_cidr=""), cluster.config.kubelet)
    etcd = cluster.config.etcd_flags.timing()
    return SettingsRecord(
        api_port=API_PORT, etcd_port=CLIENT_PORT,
        etcd_heartbeat_ns=etcd.heartbeat_ns, etcd_election_ns=etcd.election_ns,
        node_grace_ns=cluster.config.node_monitor_grace_period_ns, lease_renew_ns=kubelet.lease_interval_ns,
        check_every_ns=CHECK_INTERVAL_NS, check_fall=FALL, check_rise=RISE,
    )
