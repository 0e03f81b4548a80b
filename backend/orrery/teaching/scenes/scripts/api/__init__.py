"""The scenes of the chapter "The API server"."""
