"""Between bytes, text and documents: the files that people write, the bodies of requests, Go's JSON and protobuf."""
