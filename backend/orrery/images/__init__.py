"""The images that a cluster can run, with their programs."""
