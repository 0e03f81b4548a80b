"""The scenes of the chapter "etcd"."""
