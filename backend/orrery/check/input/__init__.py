"""Turns the user's files into a cluster and the objects to create in it. Nothing here simulates.

    loader               the steps: begin here
    application          their result
    places               locations in the input, and the treatment of what is there
    documents            the objects in the files, each with its file and line
    files/               the rules for manifests, charts, kustomizations, templates and dumps
    given_objects        the decoded objects; `old_versions` has converted them
    redaction/           the replacement of all values that nothing reads; `secrets` decodes and encodes Secrets
    release_namespace    the namespace of objects that name none
    kinds                what an object's kind says about its treatment, and misspelt kinds
    settings             the Check document; `programs` applies its start-up times
    applied_fixes        fixes that were applied on the page
    selection            the objects that are simulated, and why the others are not
    stores               quorums, and Services for single members
    routes               the backends of Ingresses and other routes
    service_annotations  dependencies that only Secrets and the settings reveal
    pod_specs            the Pods in an object, without what only a real cluster provides
    placeholders         the ConfigMaps, Secrets and other objects that the input lacks
    storage              Orrery's disks in place of other drivers'
    clusters             the choice between a `dump`, the cluster of --config and a `default_cluster`
"""
