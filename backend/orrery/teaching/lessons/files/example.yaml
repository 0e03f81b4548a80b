format: lesson/1
title: {en: Self-healing, ko: 자가 치유}   # any text can be a plain string, or have en and ko versions
parts:
  - title: Pods come back
    minutes: 4
    detours: [worker-crash]                # scenes to offer if there is time
    steps:
      # List the actions first, then a caption that describes their result.
      - do:
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
          - wait: apps.web.ready == 3      # a condition in CEL, or a duration such as 30s
        say: A Deployment runs three Pods.
        show: applications
        notes: Only the presenter sees these notes.
        explanation: Replicas are identical Pods that share the work.   # for students studying on their own

      # The class votes first. Then the actions run, and the outcome determines which option is right.
      - question:
          ask: One Pod is deleted. How many are running ten seconds later?
          show: applications
          options:
            - text: Two
              right: apps.web.running == 2
              why: The ReplicaSet still wants three.
              instead:                     # a branch in which this option would be right
                before:
                  - {fault: crash-process, component: "*/kube-controller-manager"}
                say: Without the controller manager, nothing replaces the Pod.
            - text: Three
              right: apps.web.running == 3
        do:
          - run: kubectl delete pod ${{ apps.web.pods[0] }}
          - wait: 10s
        say: The ReplicaSet has created a new Pod.
        show: applications

      # A built-in scene plays on its own cluster.
      - scene: rolling-update
        captions: [2, 4]
