"""The HorizontalPodAutoscaler: reads metrics, calculates the replicas, and limits how fast they change."""
