"""Small languages in which users write values: regular expressions, JSONPath, schedules, formats of texts."""
