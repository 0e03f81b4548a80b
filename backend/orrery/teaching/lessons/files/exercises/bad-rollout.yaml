format: exercise/1
id: bad-rollout
title:
  en: Roll back a bad release
  ko: 잘못된 배포 되돌리기
topic: workloads
level: 1
minutes: 5
allow: [why, pictures]
vary: {app: [shop, booking, tickets, gallery]}
variants: {fault: [release, restarted, paused]}
task:
  en: >-
    A new version of the Deployment `${{ saved.app }}` has just been rolled out. Its Pods are ready, but the Pod
    `visitor` now gets a 500 error for every request to `http://${{ saved.app }}`.


    Restore the previous version, with two replicas. Older versions lack features that customers need. Leave `visitor`
    as it is.
  ko: >-
    `${{ saved.app }}` Deployment의 새 버전이 방금 배포되었습니다. Pod는 Ready 상태인데 `visitor` Pod가
    `http://${{ saved.app }}` 주소로 보내는 요청은 모두 500 오류를 받습니다.


    바로 전에 실행되던 버전을 레플리카 두 개로 되돌리세요. 그보다 오래된 버전에는 고객에게 필요한 기능이 없습니다.
    `visitor` Pod는 그대로 두세요.
start:
  cluster: small
  do:
    - apply:
        - apiVersion: orrery.dev/v1
          kind: Image
          metadata: {name: "course/${{ saved.app }}"}
          spec: {ports: [8080], size: 5Mi, tags: {v3: {errorPercent: 100}}}
        - apiVersion: v1
          kind: Pod
          metadata: {name: visitor, labels: {app: visitor}}
          spec:
            nodeName: cp-1
            containers:
              - name: client
                image: busybox:1.37
                command: [sh, -c]
                args: ["while true; do wget -T 2 -qO- http://${{ saved.app }}; sleep 1; done"]
    - run: >-
        kubectl create deployment ${{ saved.app }} --image=course/${{ saved.app }}:v1 --replicas=2 --port=8080 &&
        kubectl expose deployment ${{ saved.app }} --port=80 --target-port=8080 && kubectl rollout status
        deployment/${{ saved.app }}
    - run: >-
        kubectl set image deployment/${{ saved.app }} ${{ saved.app }}=course/${{ saved.app }}:v2 && kubectl rollout
        status deployment/${{ saved.app }}
    - wait: traffic.visitor.working
problem:
  - run: >-
      kubectl set image deployment/${{ saved.app }} ${{ saved.app }}=course/${{ saved.app }}:v3 && kubectl rollout
      status deployment/${{ saved.app }}${{ {
      'release': '',
      'restarted': ' && kubectl rollout restart deployment/APP && kubectl rollout status deployment/APP',
      'paused': ' && kubectl rollout pause deployment/APP'
      }[saved.fault].replace('APP', saved.app) }}
  - wait: traffic.visitor.outcome == '5xx'
goals:
  - id: answers
    text:
      en: The visitor gets the previous version
      ko: 직전 버전이 visitor의 요청에 응답한다
    check: traffic.visitor.working && traffic.visitor.image.endsWith('course/' + saved.app + ':v2')
    holds: 15s
    points: 2
    expected:
      en: the previous version serves every request for 15 s
      ko: 15초 동안 모든 요청에 직전 버전이 응답
    found:
      en: "last request: ${{ traffic.visitor.outcome }}; image: ${{ traffic.visitor.image }}"
      ko: "마지막 요청: ${{ traffic.visitor.outcome }}, 이미지: ${{ traffic.visitor.image }}"
  - id: lasts
    text:
      en: The Deployment keeps two Pods of that version
      ko: Deployment가 그 버전의 Pod 두 개를 유지한다
    needs: [answers]
    after:
      - run: kubectl delete pods -l app=${{ saved.app }}
      - {wait: "apps[saved.app].ready >= 2", within: 30s}
    check: >-
      apps[saved.app].pods.all(p, objects['pods/' + p].spec.containers[0].image.endsWith('course/' + saved.app + ':v2'))
    expected:
      en: two ready Pods of the previous version replace the deleted Pods
      ko: Pod를 모두 삭제한 뒤에도 직전 버전의 Pod 두 개가 Ready 상태
    found:
      en: >-
        ${{ apps[saved.app].ready }} ready; images: ${{ apps[saved.app].pods.map(p, objects['pods/' +
        p].spec.containers[0].image) }}
      ko: >-
        Ready ${{ apps[saved.app].ready }}개, 이미지: ${{ apps[saved.app].pods.map(p, objects['pods/' +
        p].spec.containers[0].image) }}
never:
  - check: "!original['pods/visitor'] || apps.visitor.pods != ['visitor']"
    text:
      en: Do not delete, replace or duplicate the Pod `visitor`
      ko: "`visitor` Pod를 삭제하거나 다른 Pod로 대신하지 않는다"
hints:
  - text:
      en: A Deployment keeps its earlier ReplicaSets. `kubectl get replicasets -o wide` shows their images.
      ko: Deployment는 이전 ReplicaSet을 보관합니다. `kubectl get replicasets -o wide` 명령으로 각각의 이미지를 볼 수 있습니다.
  - text:
      en: "`kubectl rollout history deployment/${{ saved.app }}` lists the revisions; add `--revision=2` to see one."
      ko: "`kubectl rollout history deployment/${{ saved.app }}` 명령은 리비전을 나열합니다. `--revision=2` 옵션을 붙이면 하나를 자세히 봅니다."
  - text:
      en: >-
        `kubectl rollout undo deployment/${{ saved.app }}` goes back one revision, and `--to-revision` lets you pick a
        specific one. You need the revision whose image is tagged `v2`.
      ko: >-
        `kubectl rollout undo deployment/${{ saved.app }}` 명령은 한 리비전 전으로, `--to-revision` 옵션은 원하는
        리비전으로 되돌립니다. 태그가 `v2`인 리비전이 필요합니다.
  - when: saved.fault == 'restarted'
    text:
      en: >-
        Someone restarted the broken version, which created another revision. The last two revisions therefore both use
        `v3`.
      ko: 누군가 고장 난 버전을 재시작했고, 그때도 리비전이 생겼습니다. 그래서 마지막 두 리비전이 모두 `v3`입니다.
  - when: objects['deployments/' + saved.app].spec.?paused.orValue(false)
    text:
      en: The Deployment is paused, so changes are not rolled out. Resume it with `kubectl rollout resume`.
      ko: Deployment가 일시 중지되어 변경 사항이 배포되지 않습니다. `kubectl rollout resume` 명령으로 재개하세요.
worked:
  - say:
      en: A Deployment keeps a ReplicaSet for each version. The Pods now run `v3`, and the previous version was `v2`.
      ko: Deployment는 버전마다 ReplicaSet을 남겨 둡니다. 지금 Pod는 `v3`를 실행하고, 그 전 버전은 `v2`입니다.
    run: kubectl get replicasets -o wide
  - when: saved.fault != 'restarted'
    say:
      en: Each change creates a numbered revision. Revision 2, the previous one, uses the `v2` image.
      ko: 변경할 때마다 번호가 붙은 리비전이 생깁니다. 최신 바로 전인 2번 리비전의 이미지가 `v2`입니다.
    run: kubectl rollout history deployment/${{ saved.app }} --revision=2
  - when: saved.fault == 'restarted'
    say:
      en: >-
        There are four revisions because someone restarted `v3`. Rolling back one revision would still leave you on
        `v3`. You need revision 2, which uses `v2`.
      ko: 누군가 `v3`를 재시작해서 리비전이 네 개입니다. 하나만 되돌리면 다시 `v3`이고, `v2`는 2번 리비전입니다.
    run: >-
      kubectl rollout history deployment/${{ saved.app }}; kubectl rollout history deployment/${{ saved.app }}
      --revision=2
  - when: saved.fault == 'paused'
    say:
      en: Try rolling back one revision. kubectl refuses because someone has paused the Deployment.
      ko: 한 리비전 전으로 되돌려 봅니다. 누군가 Deployment를 일시 중지해 두어서 거부됩니다.
    run: kubectl rollout undo deployment/${{ saved.app }}
  - when: saved.fault == 'paused'
    say:
      en: Resume the Deployment.
      ko: 일시 중지를 해제합니다.
    run: kubectl rollout resume deployment/${{ saved.app }}
  - when: saved.fault != 'restarted'
    say:
      en: Roll back one revision.
      ko: 한 리비전 전으로 되돌립니다.
    run: kubectl rollout undo deployment/${{ saved.app }}
  - when: saved.fault == 'restarted'
    say:
      en: Roll back to that revision.
      ko: 그 리비전으로 되돌립니다.
    run: kubectl rollout undo deployment/${{ saved.app }} --to-revision=2
  - say:
      en: Wait until the Pods have been replaced. The visitor's log then shows successful responses instead of errors.
      ko: Pod가 교체될 때까지 기다립니다. 이제 `visitor` Pod의 로그에 오류 대신 응답이 나옵니다.
    run: kubectl rollout status deployment/${{ saved.app }}; sleep 5; kubectl logs visitor --tail=3
solutions:
  - - run: >-
        ${{ saved.fault == 'paused' ? 'kubectl rollout resume deployment/' + saved.app + '; ' : '' }}kubectl rollout
        undo deployment/${{ saved.app }}${{ saved.fault == 'restarted' ? ' --to-revision=2' : '' }}
  - - run: >-
        kubectl set image deployment/${{ saved.app }} ${{ saved.app }}=course/${{ saved.app }}:v2${{
        saved.fault == 'paused' ? '; kubectl rollout resume deployment/' + saved.app : '' }}
cheats:
  - - run: kubectl rollout undo deployment/${{ saved.app }} --to-revision=1
      mayFail: true
  - - run: kubectl rollout restart deployment/${{ saved.app }}
      mayFail: true
  - - run: kubectl set image pods -l app=${{ saved.app }} ${{ saved.app }}=course/${{ saved.app }}:v2
within: 45s
debrief:
  en: >-
    Without a readiness probe, a Pod is ready as soon as its container starts, so the Deployment replaced every good Pod
    with a broken one. The old ReplicaSet was kept at zero replicas, and a rollback just scales that ReplicaSet back up.
    With a probe, the rollout would have stopped at the first new Pod.
  ko: >-
    준비성 프로브가 없으면 컨테이너가 실행되자마자 Pod가 Ready 상태가 되므로, Deployment는 정상 Pod를 모두 고장 난 Pod로 교체했습니다. 이전
    ReplicaSet은 레플리카 0개로 남아 있고, 되돌리기는 그것을 다시 늘리는 일입니다. 프로브가 있었다면 롤아웃은 첫 번째 새 Pod에서 멈췄을 것입니다.
