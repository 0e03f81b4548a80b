"""Reads Pods and what runs them: images, resources, restarts, tolerations, claims for devices."""
