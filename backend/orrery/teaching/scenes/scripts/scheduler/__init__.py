"""The scenes of the chapter "The scheduler"."""
