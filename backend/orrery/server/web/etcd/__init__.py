"""etcd's API for real clients: each member has a port of its own.

servers         starts a member's server when the member starts, and stops it when the member stops
protocol_mux    accepts gRPC and plain HTTP on the same port
grpc_bridge     gRPC: a request becomes an input of the run, and the simulated member's answers are sent back
http_endpoints  plain HTTP: /metrics, /health and /version

Members tell their clients the addresses of simulated machines; these are replaced by the real ports.

While the clock is paused, requests wait until their client's deadline, and the page shows how many.
"""
