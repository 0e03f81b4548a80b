"""Why a Pod gets no node, beyond the message of its event (``orrery explain``).

A *rule* looks at an ``Inquiry`` (the cluster, the Pod and its decision) and yields ``Diagnosis``: a sentence that names
the cause, and the remedies that follow from it. ``explainer.fix_search`` tries those.

- ``rules``: all rules, in the order of the answer. ``inquiry``: what they are given; ``diagnosis``: what
  they return.
- ``creation``: the API server refuses the Pod (``admission``), or no scheduler takes it.
- ``rollout``: Pods that will go are in the way.
- ``labels``, ``taints``, ``room``, ``neighbours``, ``storage``: one for each group of filters.
- ``similar``: which name was probably meant.
"""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class PendingCause:
    """One reason why a Pod gets no node. ``kind`` is its name in ``orrery explain -o json``."""

    kind: str
    sentence: str
