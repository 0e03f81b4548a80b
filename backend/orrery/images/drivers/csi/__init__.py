"""A CSI driver and its sidecars."""
