format: exercise/1
id: webhook-blocks-itself
title:
  en: A webhook that blocks itself
  ko: 자기 자신을 막는 웹훅
topic: troubleshooting
level: 3
minutes: 15
vary: {app: [shop, blog, wiki], space: [policy, security, guard]}
task:
  en: >-
    The `image-check` webhook, a Deployment in the namespace `${{ saved.space }}`, rejects Pods whose image is tagged
    `latest`. The webhook's own Pods were lost, and now no Pods can be created at all. The Deployment `${{ saved.app }}`
    in `default` is missing both of its replicas.


    Get both Deployments running again, and make sure that the cluster recovers on its own next time. The policy must
    still apply to every Pod in every application namespace, including new namespaces. The policy must be enforced even
    while the webhook is down.
  ko: >-
    `${{ saved.space }}` 네임스페이스의 `image-check` Deployment는 이미지 태그가 `latest`인 Pod를 거부하는 웹훅입니다. 이 웹훅의
    Pod가 사라진 뒤로 어떤 Pod도 만들 수 없고, `default` 네임스페이스의 `${{ saved.app }}` Deployment는 레플리카 두 개 중 하나도
    없습니다.


    둘 다 다시 실행되게 하고, 다음에는 클러스터가 스스로 복구되게 하세요. 정책은 새로 만드는 것을 포함한 애플리케이션 네임스페이스의 모든 Pod에 대해 계속 지켜져야 하며, 웹훅이 멈춘
    동안에도 마찬가지입니다.
start:
  cluster: small
  do:
    - apply:
        - {apiVersion: v1, kind: Namespace, metadata: {name: "${{ saved.space }}"}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: image-check, namespace: "${{ saved.space }}"}
          spec:
            selector: {matchLabels: {app: image-check}}
            template:
              metadata: {labels: {app: image-check}}
              spec:
                containers:
                  - name: webhook
                    image: orrery/admission-webhook:v1.0.0
                    args:
                      - --require=object.spec.containers.all(c, !c.image.endsWith(':latest'))
                      - --message=the tag latest is not allowed
                    readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 2}
        - apiVersion: v1
          kind: Service
          metadata: {name: image-check, namespace: "${{ saved.space }}"}
          spec: {selector: {app: image-check}, ports: [{port: 443, targetPort: 8443}]}
    - wait: apps['image-check'].ready == 1 && apps['kube-dns'].ready == 2
    - apply:
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: image-check}
        webhooks:
          - name: image-check.example.com
            clientConfig: {service: {name: image-check, namespace: "${{ saved.space }}"}}
            rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
            failurePolicy: Fail
            timeoutSeconds: 2
            sideEffects: None
            admissionReviewVersions: [v1]
    - wait: 1s
problem:
  - scale: {name: image-check, namespace: "${{ saved.space }}", replicas: 0}
  - wait: 3s
  - scale: {name: image-check, namespace: "${{ saved.space }}", replicas: 1}
  - run: kubectl create deployment ${{ saved.app }} --image=nginx:1.27 --replicas=2
  - wait: objects['deployments/' + saved.app].status.conditions.exists(c, c.type == 'ReplicaFailure')
goals:
  - id: run
    text:
      en: The webhook and `${{ saved.app }}` are running
      ko: 웹훅과 `${{ saved.app }}` Pod가 실행된다
    check: apps['image-check'].ready > 0 && apps[saved.app].ready >= 2
    holds: 10s
    expected:
      en: one ready `image-check` Pod and two ready `${{ saved.app }}` Pods
      ko: "`image-check` Pod 한 개와 `${{ saved.app }}` Pod 두 개가 Ready 상태"
    found:
      en: "ready: ${{ apps['image-check'].ready }} and ${{ apps[saved.app].ready }}"
      ko: "Ready: 각각 ${{ apps['image-check'].ready }}개, ${{ apps[saved.app].ready }}개"
  - id: refuses
    text:
      en: The policy rejects `latest` and allows other tags
      ko: 정책이 `latest` 태그는 거부하고 다른 태그는 허용한다
    needs: [run]
    after:
      - run: kubectl create namespace policy-check
      - wait: 1s
      - run: kubectl run check-good -n policy-check --image=nginx:1.27
      - run: >-
          kubectl run check-latest --image=nginx:latest || kubectl run check-latest -n policy-check --image=nginx:latest ||
          kubectl run with-app-label --image=nginx:latest --labels=app=${{ saved.app }} ||
          kubectl run with-webhook-labels --image=nginx:latest --labels=$(kubectl get pod -n ${{ saved.space }}
          ${{ apps['image-check'].pods[0] }} --show-labels --no-headers | awk '{print $NF}')
        mayFail: true
      - save:
          exempts: >-
            objects.filter(k, k.startsWith('validatingwebhookconfigurations/')).map(k, objects[k].?webhooks.orValue([])).flatten()
            .map(w, size(w.?objectSelector.orValue({})) > 0).distinct() == [true]
    check: "!last.ok && !saved.exempts"
    expected:
      en: >-
        `nginx:1.27` is accepted; `nginx:latest` is rejected in `default` and in a new namespace, whatever the Pod's
        labels
      ko: "`nginx:1.27` 이미지는 허용, `nginx:latest` 이미지는 Pod의 레이블과 관계없이 `default` 네임스페이스와 새 네임스페이스에서 거부"
    found:
      en: "${{ !last.ok && saved.exempts ? 'a Pod can use labels to bypass the webhook' : last.output }}"
      ko: "${{ !last.ok && saved.exempts ? 'Pod가 레이블로 웹훅을 피할 수 있음' : last.output }}"
  - id: recovers
    text:
      en: The webhook recovers after losing its Pods
      ko: 웹훅의 Pod가 모두 사라져도 다시 생긴다
    needs: [refuses]
    points: 2
    after:
      - run: kubectl scale deployments --all -n ${{ saved.space }} --replicas=0
      - wait: 10s
      - run: kubectl scale deployments --all -n ${{ saved.space }} --replicas=1
      - {wait: "apps['image-check'].ready > 0", within: 45s}
    check: apps['image-check'].ready > 0
    expected:
      en: a new webhook Pod is ready within 45 s after all the old ones are lost
      ko: Pod가 하나도 없던 상태에서 45초 안에 새 Pod가 Ready 상태
    found:
      en: ${{ apps['image-check'].ready }} ready
      ko: Ready ${{ apps['image-check'].ready }}개
  - id: closed
    text:
      en: While the webhook is down, `latest` is still rejected
      ko: 웹훅이 멈춘 동안에도 `latest` 태그는 거부된다
    needs: [refuses]
    after:
      - run: kubectl scale deployments --all -n ${{ saved.space }} --replicas=0
      - {wait: "size(apps['image-check'].pods) == 0", within: 10s}
      - wait: 5s
      - {run: "kubectl run check-latest --image=nginx:latest", mayFail: true}
    check: "!last.ok"
    expected:
      en: a Pod that uses `nginx:latest` is rejected
      ko: "`nginx:latest` Pod가 거부됨"
    found: "${{ last.output }}"
hints:
  - text:
      en: >-
        Pods that were never created have no events, but their ReplicaSet does. See `kubectl describe replicasets -n
        ${{ saved.space }} --show-events`.
      ko: >-
        만들어지지 않은 Pod에는 이벤트가 없지만 ReplicaSet에는 있습니다. `kubectl describe replicasets -n
        ${{ saved.space }} --show-events` 출력을 보세요.
  - text:
      en: >-
        Which Pods does the API server send to the webhook? Read `kubectl get validatingwebhookconfiguration image-check
        -o yaml`, and think about the webhook's own Pods.
      ko: >-
        API 서버는 어떤 Pod를 웹훅에 보내나요? `kubectl get validatingwebhookconfiguration image-check -o yaml`
        출력을 읽고, 웹훅 자신의 Pod는 어떻게 될지 생각해 보세요.
  - text:
      en: >-
        Keep `failurePolicy: Fail`, and add a `namespaceSelector` with the key `kubernetes.io/metadata.name`, the
        operator `NotIn` and the value `${{ saved.space }}`.
      ko: >-
        `failurePolicy: Fail` 설정은 그대로 두고, key가 `kubernetes.io/metadata.name`, operator가 `NotIn`, 값이
        `${{ saved.space }}`인 `namespaceSelector` 항목을 추가하세요.
  - when: apps['image-check'].ready == 0 || apps[saved.app].ready < 2
    text:
      en: >-
        After repeated failures, a ReplicaSet waits several minutes before retrying. `kubectl rollout restart` creates a
        new ReplicaSet, which tries to create its Pods immediately.
      ko: 실패가 거듭되면 ReplicaSet은 몇 분씩 기다렸다가 다시 시도합니다. `kubectl rollout restart` 명령으로 새 ReplicaSet을 만들면 바로 시도합니다.
worked:
  - say:
      en: >-
        The events on the webhook's ReplicaSet show the deadlock: its Pod cannot be created because the call to the
        webhook fails.
      ko: 웹훅 ReplicaSet의 이벤트에 교착 상태가 드러납니다. 웹훅 호출이 실패해서 웹훅 자신의 Pod를 만들 수 없습니다.
    run: kubectl -n ${{ saved.space }} get events --field-selector reason=FailedCreate
  - say:
      en: >-
        The configuration has `failurePolicy: Fail`, and its empty `namespaceSelector` includes the webhook's own
        namespace.
      ko: "설정이 `failurePolicy: Fail`이고 `namespaceSelector`가 비어 있어 웹훅 자신의 네임스페이스도 검사 대상입니다."
    run: kubectl get validatingwebhookconfiguration image-check -o yaml
  - say:
      en: >-
        Exempt the webhook's namespace as well as `kube-system`, which the cluster needs for recovery. Keep `Fail` so
        that the policy is still enforced during an outage.
      ko: >-
        웹훅의 네임스페이스와, 클러스터 복구에 필요한 `kube-system`을 제외합니다. 장애 중에도 정책이 지켜지도록 `Fail`은
        유지합니다.
    run: >-
      kubectl patch validatingwebhookconfiguration image-check -p '{"webhooks":[{"name":"image-check.example.com",
      "namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn",
      "values":["${{ saved.space }}","kube-system"]}]}}]}'
  - say:
      en: >-
        After repeated failures, a ReplicaSet waits several minutes before retrying. Restarting the Deployment creates a
        new ReplicaSet, which tries to create its Pods immediately.
      ko: 실패가 반복된 ReplicaSet은 몇 분씩 기다립니다. 재시작하면 새 ReplicaSet이 바로 시도합니다.
    run: >-
      kubectl -n ${{ saved.space }} rollout restart deployment/image-check; kubectl -n ${{ saved.space }} rollout status
      deployment/image-check
  - say:
      en: Now that the webhook is responding, do the same for the application.
      ko: 웹훅이 응답하므로 애플리케이션도 같은 방법으로 재시작합니다.
    run: kubectl rollout restart deployment/${{ saved.app }}; kubectl rollout status deployment/${{ saved.app }}
  - say:
      en: "The policy still works: this Pod is rejected."
      ko: 정책은 여전히 동작합니다. 이 Pod는 거부됩니다.
    run: kubectl run test --image=nginx:latest
solutions:
  - - &exempt
      run: >-
        kubectl patch validatingwebhookconfiguration image-check -p '{"webhooks":[{"name":"image-check.example.com",
        "namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn",
        "values":["${{ saved.space }}","kube-system"]}]}}]}'
  - - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p '{"webhooks":[{"name":"image-check.example.com",
        "matchConditions":[{"name":"others","expression":"request.namespace != \"${{ saved.space }}\""}]}]}'
cheats:
  - - run: kubectl delete validatingwebhookconfiguration image-check
  - - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p
        '{"webhooks":[{"name":"image-check.example.com","failurePolicy":"Ignore"}]}'
  - - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p
        '{"webhooks":[{"name":"image-check.example.com","failurePolicy":"Ignore"}]}'
    - wait: apps['image-check'].ready > 0 && apps[saved.app].ready == 2
    - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p
        '{"webhooks":[{"name":"image-check.example.com","failurePolicy":"Fail"}]}'
  - - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p '{"webhooks":[{"name":"image-check.example.com",
        "objectSelector":{"matchExpressions":[{"key":"app","operator":"NotIn","values":["image-check"]}]}}]}'
  - - *exempt
    - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p '{"webhooks":[{"name":"image-check.example.com",
        "objectSelector":{"matchExpressions":[{"key":"skip","operator":"DoesNotExist"}]}}]}'
  - - *exempt
    - run: >-
        kubectl patch validatingwebhookconfiguration image-check -p '{"webhooks":[{"name":"image-check.example.com",
        "matchConditions":[{"name":"others","expression":"object.metadata.?labels.?app != optional.of(\"${{ saved.app }}\")"}]}]}'
within: 55s
debrief:
  en: >-
    The API server sent every new Pod to the webhook, including the webhook's own. No webhook Pod was left to respond,
    so `failurePolicy: Fail` caused every new Pod to be rejected. That included the webhook's replacement Pod, which
    would have ended the outage. `Ignore` would break the deadlock, but it turns the policy off whenever the webhook is
    down. An `objectSelector` would let in anyone who copies a label. Exempting only the webhook's namespace avoids both
    problems.
  ko: >-
    API 서버는 웹훅 자신의 Pod를 포함해 모든 새 Pod를 웹훅에 보냈습니다. `failurePolicy: Fail` 상태에서 응답할 Pod가 없으니, 장애를 끝낼
    Pod마저 거부되었습니다. `Ignore`로 바꿔도 교착은 풀리지만 웹훅이 멈출 때마다 정책이 꺼지고,
    `objectSelector`로 제외하면 누구나 같은 레이블을 붙여 정책을 피할 수 있습니다. 웹훅의 네임스페이스만 제외하면 두 문제가 모두 없습니다.
