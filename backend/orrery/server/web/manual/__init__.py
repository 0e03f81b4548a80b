"""Renders the manual from its Markdown files.

sources     finds the files, and gives each its address
rendering   turns them into HTML, for the server and for a static site
"""
