"""Users, roles and permissions, and the service that identifies clients."""
