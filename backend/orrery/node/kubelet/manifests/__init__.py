"""Static Pods: those in ``/etc/kubernetes/manifests``, and their mirror Pods."""
