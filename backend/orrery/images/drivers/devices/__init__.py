"""A device plugin and a driver for dynamic resource allocation, which offer simulated GPUs."""
