"""A simulated cloud: the machines of the cluster, load balancers and routes, and the cloud-controller-manager that
connects them with Kubernetes. A cluster has one if its configuration says so.

provider    the cloud itself, behind an API
balancing   how its load balancers choose a node
events      what it reports about its machines, load balancers and routes
manager     cloud-controller-manager with its controllers: ``nodes``, ``services``, ``routes``
"""
