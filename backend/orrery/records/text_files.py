"""A person's file that the page cannot decode itself."""

from pydantic import Base64Bytes

from orrery.records.base import Model


class TextFileRequest(Model):
    """POST /api/text"""
    data: Base64Bytes           # the file's bytes
