"""What runs on a machine or in a container: one shell, one set of tools, and the files that they see.

shell/     the interpreter, for the page's terminal, containers, probes and hooks
tools/     cat, grep, ls, curl and the others; `options` reads their options
files/     the file system
system/    hardware, kernel and memory
container_image  the interface of an image; `image`: its contents; `program`: what its own program gets

A command either behaves like the real one, or says that this is not simulated and fails. No output is cut and no write
is dropped silently. Nothing here knows an image by its name.
"""
