"""The scenes of the chapter "Failure and recovery"."""
