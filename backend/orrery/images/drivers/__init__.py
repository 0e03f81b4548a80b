"""Drivers that run in Pods and give a node storage or devices."""
