format: exercise/1
id: probes
title: {en: Probes, ko: 프로브}
task:
  en: Teach Kubernetes to check that the shop is actually working, not just running.
  ko: 실행 중인 것과 제대로 동작하는 것을 쿠버네티스가 구별하게 합니다.
topic: workloads
level: 1
minutes: 13
start:
  cluster: small
  do:
    - run: |
        rm *.yaml; cat > shop.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: shop
          template:
            metadata:
              labels:
                app: shop
            spec:
              containers:
              - name: web
                image: nginx:1.27
                command: [sh, -c, "sleep 10; exec nginx -g 'daemon off;'"]
        EOF
        cp shop.yaml readiness.yaml; cat >> readiness.yaml <<EOF
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                  periodSeconds: 2
        EOF
        cp readiness.yaml liveness.yaml; cat >> liveness.yaml <<EOF
                livenessProbe:
                  httpGet:
                    path: /
                    port: 80
                  initialDelaySeconds: 15
                  periodSeconds: 5
        EOF
        kubectl apply -f shop.yaml; kubectl expose deployment shop --port=80
        kubectl run visitors --image=orrery/visitors -- http://shop
    - wait: 12s
    - wait: traffic.visitors.working
steps:
  - id: slow
    say:
      en: |
        The shop has grown, and now it takes ten seconds to start responding. To simulate this, the `command` field in
        `shop.yaml` replaces the image's start command with one that sleeps first.
      ko: |
        쇼핑몰이 커져서 이제 컨테이너가 시작된 뒤 응답하기까지 10초가 걸립니다. 이를 흉내 내려고 `shop.yaml`의 `command`
        필드로 이미지의 시작 명령을 바꿔서, 10초 쉰 뒤에 nginx를 시작하게 해 두었습니다.
    question:
      ask:
        en: A rollout creates Pods whose program takes ten seconds to start. What do the visitors notice?
        ko: 응답까지 10초가 걸리는 Pod로 롤아웃을 하면 방문자는 어떻게 될까요?
      options:
        - text: {en: "Nothing: the rollout waits for the Pods", ko: 롤아웃이 기다려 주므로 영향이 없다}
          right: traffic.visitors.failed == 0
          why:
            en: >-
              The rollout waits until a Pod is ready, but for now a Pod counts as ready as soon as its container is
              running.
            ko: 롤아웃은 Pod가 준비될 때까지 기다리지만, 지금은 컨테이너가 실행되기만 하면 준비된 것으로 봅니다.
        - text: {en: Their requests fail for a while, ko: 한동안 요청이 실패한다}
          right: traffic.visitors.failed > 0
    task: {en: Start a rollout and watch the requests., ko: 롤아웃을 시작하고 요청을 지켜보세요.}
    type: [kubectl rollout restart deployment/shop]
    until: traffic.visitors.failed >= 2
    then:
      en: >-
        Kubernetes saw two running containers and removed the old Pods. It has no way of knowing what "working" means
        for your program.
      ko: >-
        쿠버네티스는 컨테이너 두 개가 실행되는 것을 보고 이전 Pod를 없앴습니다. 무엇이 정상 동작인지는 알려 줘야 압니다.
  - id: readiness
    begins: traffic.visitors.working
    say:
      en: |
        You can tell Kubernetes what to look for with a [[probe|probe]], a check that the kubelet runs on a container at
        regular intervals. With a [[readiness|readiness probe]], the Pod is ready only while the check succeeds.
        `readiness.yaml` adds these lines to the shop's manifest. They tell the kubelet to fetch the page at `/` every
        two seconds:

        ```
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 2
        ```
      ko: |
        이를 알려 주는 것이 kubelet이 컨테이너에 반복해서 하는 검사인 [[probe]]입니다. [[readiness]]가 있으면 검사가
        성공하는 동안에만 Pod가 준비된 상태입니다. `readiness.yaml`은 쇼핑몰에 아래 설정을 추가한 것입니다. 2초마다 첫
        페이지(`/`)를 요청합니다.

        ```
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 2
        ```
    task: {en: Apply the file and watch until the rollout finishes., ko: 이 파일을 적용하고 롤아웃을 끝까지 지켜보세요.}
    type: [kubectl apply -f readiness.yaml]
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2
      && apps.shop.pods.all(pod, has(objects['pods/' + pod].spec.containers[0].readinessProbe))
    then:
      en: >-
        Each new Pod ran for ten seconds before it became ready. During that time it received no requests, and an old
        Pod kept serving. An occasional request can still fail just as an old Pod stops.
      ko: >-
        새 Pod는 10초 동안 실행 중이지만 준비되지 않은 상태였습니다. 그동안 요청을 받지 않았고 이전 Pod가 남아
        있었습니다. 이전 Pod가 멈추는 순간에는 그래도 요청 한두 개가 실패할 수 있습니다.
  - id: unready
    say:
      en: >-
        The probe keeps running for as long as the Pod does. If the page is missing, nginx responds with a
        `403 Forbidden` error.
      ko: 프로브는 Pod가 살아 있는 동안 계속됩니다. 페이지 파일이 없으면 nginx는 `403 Forbidden` 오류로 응답합니다.
    question:
      ask:
        en: A Pod's readiness probe starts failing. What happens?
        ko: Pod의 준비성 프로브가 실패하기 시작하면 어떻게 될까요?
      options:
        - text: {en: Its container is restarted, ko: 컨테이너가 재시작된다}
          right: apps.shop.restarts > 0
          why:
            en: A readiness probe never restarts anything, because the Pod might just be busy for a moment.
            ko: 준비성 프로브는 아무것도 재시작하지 않습니다. Pod가 잠깐 바쁜 것일 수도 있기 때문입니다.
        - text: {en: The ReplicaSet replaces the Pod, ko: ReplicaSet이 Pod를 교체한다}
          right: "!apps.shop.pods.all(pod, original['pods/' + pod])"
          why:
            en: The ReplicaSet counts Pods that exist, whether they are ready or not.
            ko: ReplicaSet은 준비 여부와 상관없이 존재하는 Pod를 셉니다.
        - text: {en: It just stops receiving requests, ko: 요청을 받지 않게 될 뿐이다}
          right: apps.shop.restarts == 0 && apps.shop.pods.all(pod, original['pods/' + pod])
    task: {en: Remove the page from one Pod., ko: Pod 하나에서 페이지 파일을 삭제하세요.}
    type: &remove [kubectl exec deployment/shop -- rm /usr/share/nginx/html/index.html]
    until: apps.shop.ready < 2 && apps.shop.running == 2
    then:
      en: >-
        After three failed checks, the Service stopped sending requests to that Pod. The visitors are being served, but
        nothing is repairing the Pod.
      ko: >-
        검사가 세 번 실패하자 Service가 그 Pod를 뺐습니다. 방문자는 응답을 받지만 그 Pod는 아무도 고치지 않습니다.
  - id: events
    say:
      en: "`kubectl get pods` shows that Pod as `Running`, but with `0/1` containers ready. Its Events explain why."
      ko: "`kubectl get pods`에서 그 Pod는 `Running`이지만 준비 상태는 `0/1`입니다. 이유는 이벤트에 나옵니다."
    task: {en: Find the Event about the failing probe., ko: 실패하는 프로브에 대한 이벤트를 찾으세요.}
    until: printed.contains('statuscode')
    hints:
      - en: Describe the Pod that is not ready. `kubectl get pods` shows its name.
        ko: 준비되지 않은 Pod를 describe로 보세요. 이름은 `kubectl get pods`에 나옵니다.
    solution:
      - >-
        kubectl describe pod
        ${{ apps.shop.pods.filter(pod, !objects['pods/' + pod].status.containerStatuses[0].ready)[0] }}
    accepts: [[kubectl get events]]
    mistakes:
      - when: last.line.contains('describe') && last.ok
        say:
          en: The Event is not in this output. Describe only the Pod that has the problem, using its full name.
          ko: 이 출력에는 그 이벤트가 없습니다. 문제가 있는 Pod 하나만 이름 전체를 적어 describe로 보세요.
        example: [kubectl describe deployment shop]
    then:
      en: Web server status codes of 400 and above are errors. 403 means "forbidden", and 404 means "no such page".
      ko: 웹 서버의 상태 코드는 400부터 오류입니다. 403은 접근 거부, 404는 그런 페이지가 없다는 뜻입니다.
  - id: liveness
    say:
      en: |
        For a container that will not recover on its own, use a [[liveness|liveness probe]]. `liveness.yaml` adds one.
        The first check is delayed by 15 seconds so that a slow start is not mistaken for a failure.

        ```
        livenessProbe:
          httpGet:
            path: /
            port: 80
          initialDelaySeconds: 15
          periodSeconds: 5
        ```
      ko: |
        스스로 회복하지 못하는 컨테이너에는 [[liveness]]를 씁니다. `liveness.yaml`에 추가해 두었습니다. 느린 시작을
        실패로 오해하지 않도록 첫 검사 전에 15초를 기다립니다.

        ```
        livenessProbe:
          httpGet:
            path: /
            port: 80
          initialDelaySeconds: 15
          periodSeconds: 5
        ```
    task:
      en: Apply the file and wait for the rollout. You can press **Skip 30 s** to fast-forward.
      ko: 이 파일을 적용하고 롤아웃을 기다리세요. **30초 빨리 감기** 버튼을 누르면 클러스터의 시간이 빨리 흐릅니다.
    type: [kubectl apply -f liveness.yaml]
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2
      && apps.shop.pods.all(pod, has(objects['pods/' + pod].spec.containers[0].livenessProbe))
  - id: break
    say:
      en: Both Pods are new and healthy. Break one the same way as before.
      ko: 두 Pod 모두 새것이고 정상입니다. 같은 방법으로 하나를 망가뜨려 봅시다.
    question:
      ask:
        en: You delete a file in a container, and the liveness probe fails. Is the file back after the restart?
        ko: 컨테이너에서 파일을 삭제해 활성 프로브가 실패합니다. 재시작한 뒤에 그 파일이 있을까요?
      options:
        - text: {en: "Yes, it is restored from the image", ko: "네, 이미지에서 복원된다"}
          right: apps.shop.ready == 2
        - text: {en: "No, a restart keeps the files as they are", ko: "아니요, 재시작해도 삭제된 채로 남는다"}
          right: apps.shop.ready < 2
          why:
            en: A restart creates a new container from the image. Any changes to the old container's own files are lost.
            ko: 재시작하면 이미지로 새 컨테이너를 만듭니다. 이전 컨테이너 자체의 파일에 한 변경은 모두 사라집니다.
    task:
      en: Remove the page and wait until that Pod is ready again.
      ko: 페이지 파일을 삭제하고 그 Pod가 다시 준비될 때까지 기다리세요.
    type: *remove
    until: apps.shop.restarts > 0 && apps.shop.ready == 2
    then:
      en: The readiness probe kept visitors away from the Pod, and the liveness probe triggered a restart.
      ko: 준비성 프로브가 실패해 그 Pod로 가는 요청이 끊겼고, 활성 프로브가 실패해 컨테이너가 재시작되었습니다.
  - id: repair
    do:
      - run: >-
          sed '0,/path:.*/s//path: \/health/' liveness.yaml > shop.yaml; kubectl apply -f shop.yaml
    begins: size(apps.shop.pods) == 3
    say:
      en: A colleague changed something in `shop.yaml` and applied it. Now the rollout will never finish.
      ko: 동료가 `shop.yaml`에서 무언가를 바꿔 적용했습니다. 이 롤아웃은 끝나지 않을 것입니다.
    task:
      en: Find out why and fix it. You should end up with exactly two ready Pods, each with both probes.
      ko: 이유를 찾아 고치세요. 마지막에는 두 프로브를 모두 가진 준비된 Pod 두 개만 있어야 합니다.
    until: >-
      'services/shop' in objects && 'pods/visitors' in objects &&
      apps.shop.ready == 2 && size(apps.shop.pods) == 2 && apps.shop.pods.all(pod,
      objects['pods/' + pod].spec.containers.all(each, has(each.readinessProbe) && has(each.livenessProbe)))
      && objects['deployments/shop'].status.updatedReplicas == 2
    hints:
      - en: >-
          Wait ten seconds for the new Pod to start. Then use `kubectl describe` to read its Events and its `Readiness`
          line.
        ko: 새 Pod가 시작되도록 10초 기다린 뒤 `kubectl describe`로 이벤트와 `Readiness` 줄을 읽어 보세요.
      - en: >-
          The probe requests `/health`, but nginx has no such page. Change the path back to `/` in `shop.yaml` and apply
          the file.
        ko: 프로브가 `/health`를 요청하는데 nginx에는 그런 페이지가 없습니다. `shop.yaml`에서 `/`로 되돌리고 적용하세요.
    solution: ["sed -i 's,/health,/,' shop.yaml", kubectl apply -f shop.yaml]
    accepts: [[kubectl rollout undo deployment/shop]]
    mistakes:
      - when: "!has(objects['deployments/shop'].spec.template.spec.containers[0].readinessProbe)"
        say:
          en: >-
            Without the readiness probe, the rollout finishes but visitors get errors again. Fix the probe instead of
            removing it.
          ko: 준비성 프로브를 없애면 롤아웃은 끝나지만 방문자가 다시 오류를 받습니다. 없애지 말고 고치세요.
        example:
          - >-
            kubectl patch deployment shop --type=json
            -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
    then:
      en: The shop was fine, but the probe was wrong. Kubernetes trusts your probes, so write them carefully.
      ko: 쇼핑몰은 정상이었고 프로브가 틀렸습니다. 쿠버네티스는 프로브를 그대로 믿으므로 신중하게 작성해야 합니다.
debrief:
  en: |
    - Without probes, a running container counts as ready and healthy.
    - A failing readiness probe takes a Pod out of its Services and holds up a rollout.
    - A failing liveness probe restarts the container.
    - `Running` with `0/1` usually means that a probe is not passing. The Events explain why.
  ko: |
    - 프로브가 없으면 실행 중인 컨테이너는 준비되었고 정상인 것으로 봅니다.
    - 준비성 프로브가 실패하면 Pod가 Service에서 빠지고 롤아웃이 기다립니다.
    - 활성 프로브가 실패하면 컨테이너가 재시작됩니다.
    - `Running`인데 `0/1`이면 대개 프로브가 성공하지 못한 것입니다. 이유는 이벤트에 있습니다.
