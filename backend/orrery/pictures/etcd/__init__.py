"""Pictures of etcd."""
