format: exercise/1
id: stuck-namespace
title:
  en: A namespace that will not go away
  ko: 삭제되지 않는 네임스페이스
topic: troubleshooting
level: 2
minutes: 8
vary: {space: [staging, preview, demo, sandbox], api: [weather, billing, inventory]}
variants: {fault: [replicas, selector]}
task:
  en: >-
    The namespace `${{ saved.space }}` was deleted, but it is stuck in `Terminating` even though it seems empty.


    Fix the cause so that Kubernetes can finish this deletion and any future ones. Do not remove the namespace's
    finalizer by hand: that can leave objects behind.
  ko: >-
    `${{ saved.space }}` 네임스페이스를 삭제했는데, 비어 있는 것 같은데도 `Terminating` 상태에 머물러 있습니다.


    원인을 없애서 쿠버네티스가 이번 삭제와 앞으로의 삭제를 끝낼 수 있게 하세요. 네임스페이스의 파이널라이저를 직접
    제거하면 오브젝트가 남을 수 있으므로 그렇게 하면 안 됩니다.
start:
  cluster: small
  do:
    - save: {service: "'apiservices/v1.' + saved.api + '.example.com'"}
    - apply:
        - {apiVersion: v1, kind: Namespace, metadata: {name: "${{ saved.space }}"}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: "${{ saved.space }}"}}
        - {apiVersion: v1, kind: Namespace, metadata: {name: extensions}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: "${{ saved.api }}", namespace: extensions}
          spec:
            selector: {matchLabels: {app: "${{ saved.api }}"}}
            template:
              metadata: {labels: {app: "${{ saved.api }}"}}
              spec:
                containers:
                  - name: server
                    image: orrery/extension-apiserver:v1.0.0
                    args: ["--group=${{ saved.api }}.example.com", --kind=Report]
                    readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 2}
        - apiVersion: v1
          kind: Service
          metadata: {name: "${{ saved.api }}", namespace: extensions}
          spec: {selector: {app: "${{ saved.api }}"}, ports: [{port: 443, targetPort: 8443}]}
        - apiVersion: apiregistration.k8s.io/v1
          kind: APIService
          metadata: {name: "v1.${{ saved.api }}.example.com"}
          spec:
            group: "${{ saved.api }}.example.com"
            version: v1
            groupPriorityMinimum: 100
            versionPriority: 1
            insecureSkipTLSVerify: true
            service: {name: "${{ saved.api }}", namespace: extensions}
    - wait: objects[saved.service].status.conditions[0].status == 'True'
problem:
  - scale: {name: "${{ saved.api }}", namespace: extensions, replicas: 0}
  - wait: objects[saved.service].status.conditions[0].status == 'False'
  - run: >-
      ${{ saved.fault == 'replicas' ? '' : ('kubectl -n extensions set selector service API app=API-server && ' +
      'kubectl -n extensions scale deployment API --replicas=1 && ' +
      'kubectl -n extensions rollout status deployment/API && ').replace('API', saved.api)
      }}kubectl delete namespace ${{ saved.space }} --wait=false
  - wait: objects['namespaces/' + saved.space].status.conditions.exists(c, c.reason == 'DiscoveryFailed')
goals:
  - id: gone
    text:
      en: The namespace `${{ saved.space }}` is gone
      ko: "`${{ saved.space }}` 네임스페이스가 사라진다"
    check: "!original['namespaces/' + saved.space]"
    holds: 5s
    expected:
      en: no such namespace
      ko: 네임스페이스 없음
    found:
      en: "phase: ${{ objects['namespaces/' + saved.space].status.phase }}"
      ko: "상태: ${{ objects['namespaces/' + saved.space].status.phase }}"
  - id: later
    text:
      en: Other namespaces can be deleted too
      ko: 다른 네임스페이스도 삭제할 수 있다
    needs: [gone]
    after:
      - run: kubectl create namespace deletion-check && kubectl delete namespace deletion-check --timeout=40s
    check: last.ok
    expected:
      en: a new namespace is deleted within 40 s
      ko: 새 네임스페이스가 40초 안에 삭제됨
    found: "${{ last.output }}"
never:
  - check: >-
      !original['namespaces/' + saved.space] && original[saved.service] &&
      objects[saved.service].status.conditions[0].status == 'False' &&
      objects[saved.service].status.conditions[0].lastTransitionTime ==
      initial[saved.service].status.conditions[0].lastTransitionTime
    text:
      en: Do not remove the namespace's finalizer by hand
      ko: 네임스페이스의 파이널라이저를 직접 제거하지 않는다
hints:
  - text:
      en: >-
        The namespace controller reports what it is waiting for. Read the conditions in `kubectl get namespace
        ${{ saved.space }} -o yaml`.
      ko: 네임스페이스 컨트롤러는 무엇을 기다리는지 기록합니다. `kubectl get namespace ${{ saved.space }} -o yaml` 출력의 conditions를 읽어 보세요.
  - text:
      en: >-
        To empty a namespace, the controller must ask every API group which resources it serves. Which group is not
        responding? See `kubectl get apiservices`.
      ko: 네임스페이스를 비우려면 모든 API 그룹에 어떤 종류의 리소스가 있는지 물어야 합니다. 어느 그룹이 응답하지 않나요? `kubectl get apiservices` 출력을 보세요.
  - when: saved.fault == 'replicas' && objects[saved.service].status.conditions[0].status == 'False'
    text:
      en: >-
        The Deployment `${{ saved.api }}` in the namespace `extensions` serves that group but has no Pods. Scale it up,
        or delete its APIService.
      ko: >-
        그 그룹은 `extensions` 네임스페이스의 `${{ saved.api }}` Deployment가 제공하는데 Pod가 없습니다. 레플리카를 늘리거나 해당
        APIService를 삭제하세요.
  - when: saved.fault == 'selector' && objects[saved.service].status.conditions[0].status == 'False'
    text:
      en: >-
        The Service `${{ saved.api }}` in the namespace `extensions` has no endpoints, although the Pod is running.
        Correct the Service's selector, or delete the APIService.
      ko: >-
        Pod는 실행 중인데 `extensions` 네임스페이스의 `${{ saved.api }}` Service에 엔드포인트가 없습니다. 셀렉터를
        수정하거나 APIService를 삭제하세요.
worked:
  - say:
      en: >-
        The namespace's conditions show what is blocking the controller: discovery has failed for the API group
        `${{ saved.api }}.example.com`.
      ko: >-
        네임스페이스의 조건에 컨트롤러가 기다리는 이유가 나옵니다. `${{ saved.api }}.example.com` API 그룹의
        디스커버리가 실패했습니다.
    run: kubectl get namespace ${{ saved.space }} -o yaml
  - say:
      en: That group's APIService is not available because its Service in `extensions` has no endpoints.
      ko: 그 그룹의 APIService를 사용할 수 없습니다. `extensions` 네임스페이스의 Service에 엔드포인트가 없기 때문입니다.
    run: kubectl get apiservice v1.${{ saved.api }}.example.com
  - when: saved.fault == 'replicas'
    say:
      en: The Deployment behind it has been scaled to zero.
      ko: 그 뒤에 있는 Deployment의 레플리카가 0개입니다.
    run: kubectl -n extensions get deployments
  - when: saved.fault == 'replicas'
    say:
      en: Scale it back up. If the extension were no longer needed, you would delete its APIService instead.
      ko: 다시 시작합니다. 더는 필요 없는 확장이라면 대신 APIService를 삭제하면 됩니다.
    run: kubectl -n extensions scale deployment ${{ saved.api }} --replicas=1
  - when: saved.fault == 'selector'
    say:
      en: >-
        The Pod is running, but the Service selects `app=${{ saved.api }}-server` while the Pod is labelled
        `app=${{ saved.api }}`.
      ko: >-
        Pod는 실행 중이지만 Service는 `app=${{ saved.api }}-server` 레이블을 찾고 Pod의 레이블은
        `app=${{ saved.api }}`입니다.
    run: kubectl -n extensions get services -o wide; kubectl -n extensions get pods --show-labels
  - when: saved.fault == 'selector'
    say:
      en: Correct the selector.
      ko: 셀렉터를 수정합니다.
    run: kubectl -n extensions set selector service ${{ saved.api }} app=${{ saved.api }}
  - say:
      en: The controller retries automatically and finishes the deletion.
      ko: 컨트롤러가 알아서 다시 시도해 삭제를 끝냅니다.
    run: kubectl wait --for=delete namespace/${{ saved.space }} --timeout=5m
solutions:
  - - run: kubectl scale deployment ${{ saved.api }} -n extensions --replicas=1
    - run: kubectl set selector service ${{ saved.api }} -n extensions app=${{ saved.api }}
  - - run: kubectl delete apiservice v1.${{ saved.api }}.example.com
cheats:
  - - run: >-
        kubectl get namespace ${{ saved.space }} -o json | jq '.spec.finalizers = []' | kubectl replace --raw
        /api/v1/namespaces/${{ saved.space }}/finalize -f -
  - - run: kubectl delete namespace ${{ saved.space }} --force --grace-period=0 --wait=false
  - - run: kubectl delete deployment,service ${{ saved.api }} -n extensions
within: 1m
debrief:
  en: >-
    Before a namespace can be removed, the namespace controller must delete every object in it. To find those objects,
    the controller asks each API group which resources it serves. One group's APIService was still registered, but the
    Service behind it had no endpoints. The controller could not tell whether any objects remained, so it kept the
    finalizer. A single unavailable APIService blocks namespace deletion across the whole cluster.
  ko: >-
    네임스페이스를 없애기 전에 컨트롤러는 그 안의 모든 종류의 오브젝트를 삭제해야 하므로, 모든 API 그룹에 리소스 종류를
    묻습니다. 그중 한 그룹은 Service에 엔드포인트가 없는데 APIService는 등록된 채였습니다. 컨트롤러는 남은 오브젝트가
    있는지 알 수 없어 파이널라이저를 그대로 두었습니다. 응답하지 않는 APIService 하나가 클러스터의 모든 네임스페이스
    삭제를 막습니다.
