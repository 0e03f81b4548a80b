"""Starts, probes and stops single containers, and removes those and the images that nobody needs."""
