"""The scenes of the chapter "Controllers and nodes"."""
