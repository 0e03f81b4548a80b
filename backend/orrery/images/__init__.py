"""The images that Orrery knows. Each one, or each family, is one module or folder that defines ``IMAGES``.

catalogue  lists these modules, and finds the image for a reference
apps/      applications, databases and general images; the stand-in for unknown images, and those that people define
addons/    programs that serve a cluster: CoreDNS, metrics-server, ingress controllers, Prometheus
drivers/   CSI drivers with their sidecars, and drivers of devices
building   short ways to describe an image
availability, published  which names and tags exist in the registry

``orrery.userland.container_image`` is the interface of an image.
"""
