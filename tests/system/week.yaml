format: lesson/1
title: 1주차
parts:
- title: Pods
  minutes: 5
  steps:
  - start: {cluster: small}
    question: {ask: "몇 개?", options: [{text: 없음, right: "false"}, {text: 모두, right: "true"}]}
    say: 모두입니다.
  - exercise:
      id: scale
      title: 늘리기
      task: Run one Pod.
      start:
        cluster: small
        do: [{run: kubectl create deployment web --image=nginx --replicas=0}]
      goals:
      - {id: runs, text: It runs, check: "apps.web.ready == 1"}
      - id: returns
        text: It returns
        needs: [runs]
        after: [{run: kubectl delete pods --all}, {wait: 20s}]
        check: "apps.web.ready == 1"
        points: 2
      solutions: [[run: kubectl scale deployment web --replicas=1]]
