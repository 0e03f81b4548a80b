"""Keeps of the input's free text only what the simulation or a rule reads, and numbers everything else.

    redactor    decides for each value whether it is read: begin here
    free_text   where an object has free text, as opposed to names and other fields that Kubernetes itself reads
    read_words  the words that the rules look for in a text, such as addresses and memory options
    passwords   the passwords inside a text that is read
    words       the placeholders, and the replacement of every other word in such a text

A value that nothing reads becomes one placeholder. In a value that is read, such as a script, a word stays only if a
rule looks for it, if it is a name in the input, or if Orrery's own code contains it (`known_words.txt`, which
`make docs` generates). Equal words get equal placeholders, base64 stays base64, and a plain word that a script searches
for stays. A script that examines a value in other ways may still behave differently. If its container then fails to
start, `check.failed_starts` gives it a stand-in.

A new rule that looks for whole words in commands only needs `make docs`. One that reads variables or files, or that
matches parts of words, also needs its pattern in `read_words`.
"""
