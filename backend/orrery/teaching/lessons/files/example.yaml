format: lesson/1
title: {en: Self-healing, ko: 자가 치유}   # a text is a string, or has en and ko
parts:
  - title: Pods come back
    minutes: 4
    detours: [worker-crash]                # scenes to offer if there is time
    steps:
      # A caption stands after the actions that make it true.
      - do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
          - wait: apps.web.ready == 3      # a condition in CEL, or a time such as 30s
        say: A Deployment runs three Pods.
        show: applications
        notes: Only the presenter sees these notes.
        explanation: Replicas are identical Pods that share the work.   # for students who study alone

      # The class votes first. Then the actions run, and the run decides which option is right.
      - question:
          ask: One Pod is deleted. How many run ten seconds later?
          show: applications
          options:
            - text: Two
              right: apps.web.running == 2
              why: The ReplicaSet still wants three.
              instead:                     # a branch in which this option would be right
                before:
                  - {fault: crash-process, component: "*/kube-controller-manager"}
                say: Without the controller manager, nobody replaces the Pod.
            - text: Three
              right: apps.web.running == 3
        do:
          - run: kubectl delete pod ${{ apps.web.pods[0] }}
          - wait: 10s
        say: The ReplicaSet has created a new Pod.
        show: applications

      # A built-in scene plays on a cluster of its own.
      - scene: rolling-update
        captions: [2, 4]
