"""Mounts the volumes of Pods: files from the API, folders of the node, and those of drivers and servers."""
