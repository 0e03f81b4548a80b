"""Scheduling decisions without a cluster, about objects that a user gives (``orrery explain``).

    text -> parsing -> objects -> cluster -> decisions -> Decision with fixes -> Decision.document()

- ``parsing``: objects from text, each with its location. ``cluster``: a cluster made of objects, and warnings about
  them.
- ``admission``: what an API server would add to a new Pod; ``checks``: whether it would refuse it. ``workloads``: the
  Pods that a Deployment or Job would create.
- ``profiles``: the plugins that decide; ``devices``: claims that templates create.
- ``decisions``: ``explain`` for one Pod, ``explain_all`` for all pending ones, in the order of the queue.
- ``problems``: invalid fields that keep a Pod from being scheduled.
- ``fix_search``: tries remedies for a Pod that fits nowhere, and keeps those that work. The rules in
  ``scheduler.causes`` say why it fits nowhere.

These are pure functions without a clock or random numbers. The scheduler's own cycle decides.
"""
