"""The kubelet's own API at port 10250: who may use it, and what it answers."""
