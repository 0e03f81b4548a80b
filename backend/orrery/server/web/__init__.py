"""The server: the page with its websockets and HTTP API on one port, the Kubernetes API on another (TLS), and each etcd
member on a port of its own.

entrance      holds the ports, and serves the `starting_page` until the rest is ready
server        starts everything on one event loop
app           the FastAPI application: the page, /api, /ws
access        who may reach the server, and what they may do
routes        the table of all routes, with their permissions and locks
handlers      the handlers of those routes, one file for each area
openapi       generates the description of the API
manual        renders the manual
viewers       a websocket for each open page
terminals     a websocket for each terminal
gateway       requests of real Kubernetes clients, passed into the simulation
streams       websockets of real Kubernetes clients: `kubectl exec`, `port-forward` and others
pki           the gateway's certificates and token; `kubeconfig` writes them for clients
etcd          requests of real etcd clients, passed into the simulation

Nothing is simulated here. The server listens on this machine only, unless --host or --class says otherwise.
"""
