"""The messages between components.

    flows             a request, fault or election with all messages that it causes
    hops              messages counted by flow and by the roles at their ends
    standing_watches  how many watches each component has open
    watch_requests    the requests that opened the watches
"""
