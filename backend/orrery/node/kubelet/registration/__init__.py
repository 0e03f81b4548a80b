"""The node as a member of the cluster: its Node object, lease and certificate, and its shutdown."""
