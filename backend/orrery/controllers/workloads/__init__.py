"""Controllers that create and delete Pods. A ``*_plan`` module has the decisions of its controller as pure
functions."""
