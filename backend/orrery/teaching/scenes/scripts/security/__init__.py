"""The scenes of the chapter "Security"."""
