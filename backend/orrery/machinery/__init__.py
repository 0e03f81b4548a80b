"""The rules of the Kubernetes API, as pure functions over plain JSON documents.

An object of the Kubernetes API is a ``dict`` as ``json.loads`` returns it. Nothing in this package waits, reads a
clock, depends on the simulation or keeps state between calls (except caches of constants): callers pass ``now``.
Stored documents are immutable: a function that changes something returns a new document, which may share unchanged
parts with the old one.

    kinds/        one module a kind: names, defaults, validation, status and generation, table columns
    writing/      what happens to a document that is written: schema, defaults, feature gates, status and generation
    validation/   the semantic checks that several kinds share, answered as causes of an ``Invalid`` status
    apply/        client-side and server-side apply, strategic patches, and who owns a field
    custom/       what a CustomResourceDefinition makes of its objects
    serving/      discovery, OpenAPI, tables, health and metrics
    policies/     what permits or refuses a request: RBAC, admission policies, Pod Security, quotas and limits
    workloads/    reads Pods: images, resources, restarts, tolerations, claims for devices
    storage/      reads volumes, claims and snapshots
    encoding/     between bytes, text and documents: people's files, request bodies, Go's JSON, protobuf
    cel/          the Common Expression Language
    expressions/  smaller languages: regular expressions, JSONPath, schedules, formats of texts
    pki/          keys, signed tokens and certificates

The modules beside the folders are those that most components use. Begin with these:

    objects       metadata, owners, conditions
    resources     the kinds that are served; ``resource``: what a kind consists of
    wire          requests, responses and ``StatusError``, in Kubernetes' own words
    definitions   the published schemas, taken from ``kubernetes-validate`` by ``extract``

To add a kind, see ``kinds``.
"""
