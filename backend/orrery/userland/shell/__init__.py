"""The interpreter of sh and bash: from text to a syntax tree, expansion, pipes, redirections and built-in commands."""
