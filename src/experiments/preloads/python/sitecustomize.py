"""The preload for Python."""
