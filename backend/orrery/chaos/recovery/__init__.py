"""The profile `recovery`: every component is killed, hung and disconnected, alone and in pairs.

trial     a cluster with its faults, and what must be true when they have ended
add_ons   the same with a cloud, add-ons and drivers of GPUs
cases     the combinations of faults
profile   one seed, which selects a case
"""
