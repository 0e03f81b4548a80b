"""API servers with their etcd members and clients: writes, watches, informers and permissions under random faults."""
