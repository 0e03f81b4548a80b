"""Controllers that delete what is left: objects without an owner, Pods without a node, the contents of a namespace."""
