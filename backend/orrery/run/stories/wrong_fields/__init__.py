"""The last line of *Why?*: the field that is wrong, its value, and what is there instead.

A rule starts from a failure that the run has reported, and compares the object with what existed at that instant. It
returns nothing if no field explains the failure, such as when a node is down.

field       what a rule returns, and the words that rules share
pods        asks the rules for a Pod in the order of its life
placement   schedulerName, nodeSelector, affinity, taints and requests
claims      why a claim gets no volume
references  missing ConfigMaps, Secrets and keys
containers  image, user, command and memory limit
probes      what a probe asks, and what the program answers
services    selector and targetPort
workloads   Pods that the API server refuses, and the template behind a Pod's field
"""
