"""The requests between Pods.

    ways            requests and DNS queries, counted by their way and by how they ended
    load            whether clients keep sending requests
    dependencies    which Services the Pods of each owner need
    named_services  finds the Services that a text names as an address
"""
