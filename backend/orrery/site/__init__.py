"""A static site: `build` writes it, and `browser` is the server in its Web Worker."""
