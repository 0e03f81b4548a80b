"""Pods, Nodes and the objects of applications.

    pods_and_nodes  their records
    status          reads what they report about themselves
    pod_processes   what a host really runs of a Pod
    open_ports      the ports on which a Pod listens
    applications    owners, Services, policies and claims, with `application_fields` for each kind
"""
