"""The scenes of the chapter "The network"."""
