"""The network tools. They reach the simulated network only through `Context.network`."""
