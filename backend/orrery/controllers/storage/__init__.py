"""Controllers that bind, attach, protect and reclaim volumes. The sidecars of CSI are in `orrery.images.drivers`."""
