"""A node's operating system, as far as the kubelet depends on it: systemd and its units, files, swap and kernel
parameters."""
