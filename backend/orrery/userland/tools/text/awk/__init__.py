"""awk, without functions of one's own, and without other programs: ``grammar`` makes a tree of the program,
``evaluation`` computes its expressions, and ``command`` runs its statements on the input."""
