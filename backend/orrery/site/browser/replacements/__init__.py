"""A site has each of these modules under its own name, in the place of a library with native code."""
