"""NetworkPolicies: which new connections of Pods are allowed.

``rules`` decides about one connection (pure functions), and says why. ``kindnetd`` is the network plugin's process on
each node; the node's kernel asks it about the first packet of each connection, as kind's network plugin does with
nfqueue. ``explaining`` puts a decision into words. """
