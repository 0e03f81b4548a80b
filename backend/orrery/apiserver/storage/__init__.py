"""Objects as keys in etcd, their encryption at rest, and the watch cache."""
