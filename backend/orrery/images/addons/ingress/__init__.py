"""ingress-nginx: an ingress controller, which runs as a Deployment from its own manifest or Helm chart. And a
controller for Gateway API.

routing     which backend a request is for (pure functions)
controller  the program: follows Ingresses, and forwards requests to the Pods of their Services
backends    how both controllers reach these Pods
metrics     what it counts
certgen     kube-webhook-certgen, the Jobs that create the certificate of the controller's admission webhook
gateway     the program for Gateways; gateway_routes has its rules (pure functions)
"""

from orrery.images.addons.ingress.programs import ingress_programs

__all__ = ["ingress_programs"]
