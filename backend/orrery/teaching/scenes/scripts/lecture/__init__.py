"""The scenes of the chapter "Configuring and inspecting a cluster"."""
