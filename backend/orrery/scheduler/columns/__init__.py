"""Decisions over thousands of nodes, computed in arrays: the same results as ``cycle`` and the plugins, only faster.

    snapshot --> table --> results for this kind of Pod --> best row --> decision
                  |          rejections, scores and totals               details are made when they are read
                  |          of all rows, kept for the next Pod
                  +-- columns of numbers (``resources``), of labels and taints (``selection``), and the Pods on each
                      node (``pod_groups``)

- ``engine``: ``Engine.decide``, which replaces ``cycle.decide``; ``node_results``: one kind of Pod on all nodes.
- ``column``: what a plugin's columnar version returns; one file a plugin and one line in ``registry``. Plugins without
  one are called node by node (``per_node``).
- ``verdicts``, ``lazy_decision``: the decision's details, made when they are read.

Rules: ``cycle`` and the plugins are the reference, and columns agree with them in every digit, reason and random draw
(``make equivalence``). If columns cannot give a result, the reference does. Cached results only save work: snapshots
may come in any order.

Columns have no statuses, formulas or messages of their own, do not sample nodes, and never depend on the order of a
hash.
"""
