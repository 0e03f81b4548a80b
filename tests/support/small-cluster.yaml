apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: 2
