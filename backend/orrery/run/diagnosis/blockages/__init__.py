"""What keeps a Pod, a workload, a claim or a Service from working: the field that is wrong, or what is in its way.

*Why?*, the list of problems and `orrery check` all ask here. A rule compares an object with what exists at one instant,
and returns nothing if no object explains the failure, such as when a node is down.

blockage    what a rule returns, and the words that rules share
evidence    what a rule reads; `past_evidence` has the same for any instant
pods        asks the rules for a Pod in the order of its life
workloads   asks those for a workload; Pods that the API server refuses
placement   why a Pod gets no node, from the scheduler's causes
claims      why a claim gets no volume, and disks that another node holds
references  missing ConfigMaps, Secrets and keys
containers  image, user, command and memory limit
probes      what a probe asks, and what the program answers
services    selector and targetPort
"""
