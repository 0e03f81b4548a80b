"""Leaves the values of Secrets out of a run that is shared (docs/reference/shared-secrets.md describes the rule).

    redaction   which values a person supplied, and the run's document without them: begin here
    written     finds the values that inputs spell out, even if the cluster never got them
    shell_words reads typed words: their quotes, substitutions and pipelines
    public      what is not secret: the values of built-in content, and the names that a run uses
    spellings   replaces values in a text, however they are quoted or encoded
    payloads    takes a run's document apart into texts, and puts it together again
    outcome     replays a run with and without its values, and compares the results
"""
