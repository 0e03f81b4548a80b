# An indexed Job of which one index fails.
apiVersion: batch/v1
kind: Job
metadata: {name: NAME}
spec:
  completionMode: Indexed
  completions: 2
  parallelism: 1
  backoffLimitPerIndex: 1
  podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [42]}}]}
  successPolicy: {rules: [{succeededIndexes: 0-1, succeededCount: 2}]}
  template:
    spec:
      restartPolicy: Never
      containers: [{name: work, image: busybox:1.36, command: [sh, -c, "sleep 12; exit $JOB_COMPLETION_INDEX"]}]
