"""The scenes of the chapter "The cluster of a Kubernetes lecture"."""
