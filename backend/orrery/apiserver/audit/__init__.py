"""Counts, traces and logs answered requests."""
