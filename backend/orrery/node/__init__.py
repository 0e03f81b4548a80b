"""The programs of a node: kubelet, container runtime and kube-proxy. Also the image registry.

containerd      the container runtime: sandboxes, images and containers behind CRI; the host's CNI plugins
registry        the image registry, outside the cluster
behaviour       what a container's main program does: a pure function of its image and command; ``usage``: how much CPU
                and memory it uses; ``startup``: why a server may not start
cri, csi        messages between kubelet, runtime, CSI drivers and sidecars
kubelet         the node's agent: registers the Node, runs its Pods, reports their status
policies        NetworkPolicies, and the network plugin that enforces them
proxy           kube-proxy: turns Services and EndpointSlices into rules, which the node's kernel applies
system          systemd with the kubelet's unit, the files that the node's programs read, and swap
traffic         requests between Pods, Services and machines: the Pod network, and how tools reach it
events          trace events of a node

Rules
- Kubelet and runtime communicate only by CRI calls. Both may restart while containers keep running: these belong to the
  machine (``containerd.machine``).
- Decisions are pure functions: which containers to start or stop (``kubelet.pods.actions``), a Pod's status
  (``kubelet.pods.status``), the chains of a Service (``proxy.rules``), whether a policy allows a connection
  (``policies.rules``).
- Nothing here knows an image by its name: the cluster gives each machine its catalogue.
- Names, messages and timings are Kubernetes' own.

A node knows only the API server: not etcd, other nodes, the scheduler or controllers.
"""
