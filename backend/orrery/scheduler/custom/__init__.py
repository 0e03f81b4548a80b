"""Scheduler plugins from a user's own Python file.

    loading         creates the plugins; identifies files by their content
    step_limit      rewrites the source so that it counts its steps and cannot run forever
    return_values   checks what the methods return

A file defines subclasses of the plugin classes in ``orrery.scheduler.framework``; a plugin's name is ``name``, or that
of its class. To keep runs repeatable, a plugin decides from its arguments alone: it may import only the modules in
``loading.IMPORTS``, read no files, and not loop over a set (whose order differs between runs). A call that takes more
than ``step_limit.MAX_STEPS`` steps is stopped. That and every exception fail only the cycle of that Pod, with a
message that names the plugin.

This does not protect against hostile code: a file runs only if somebody who may start programs on this machine has
named it. A saved run therefore has a file's name and digest and never its text, and opens only if the same file is
given.
"""
