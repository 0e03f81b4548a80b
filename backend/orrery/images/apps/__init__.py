"""Applications: web servers, databases, load generators, and the stand-in for unknown images."""
