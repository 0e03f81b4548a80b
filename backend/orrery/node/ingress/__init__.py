"""ingress-nginx: an ingress controller, which runs as a Deployment from its own manifest or Helm chart.

routing     which backend a request is for (pure functions)
controller  the program: follows Ingresses, and forwards requests to the Pods of their Services
metrics     what it counts
certgen     kube-webhook-certgen, the Jobs that create the certificate of the controller's admission webhook
"""

from orrery.node.ingress.programs import ingress_programs

__all__ = ["ingress_programs"]
