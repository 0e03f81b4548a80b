"""The scenes of the chapter "The whole cluster"."""
