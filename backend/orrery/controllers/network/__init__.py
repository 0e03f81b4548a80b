"""Controllers that keep the endpoints of Services."""
