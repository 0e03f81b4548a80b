"""Passes the requests of real clients, and of the page's terminals, into a run.

kubernetes_requests   requests of kubectl and other clients; `kubernetes_streams` has exec, attach and port-forward
etcd_requests         requests of etcdctl and other clients
terminals             the sessions of the page's terminal
credentials           says whose request it is
client_times          converts times between the cluster's clock and the real one, with `wall_time`
outside_clock         tells the run the real time when a certificate comes in
"""
