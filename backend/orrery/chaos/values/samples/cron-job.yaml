apiVersion: batch/v1
kind: CronJob
metadata: {name: NAME}
spec:
  schedule: "*/1 * * * *"
  timeZone: Asia/Seoul
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers: [{name: work, image: busybox:1.36, command: [sh, -c, "sleep 2; exit 0"]}]
