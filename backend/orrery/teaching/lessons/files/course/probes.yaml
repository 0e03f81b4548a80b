format: exercise/1
id: probes
title: {en: Probes, ko: 프로브}
task:
  en: Teach Kubernetes to tell a running shop from a working one.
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
        The shop has grown. After its container has started, it now needs ten seconds before it can answer. To imitate
        that, `shop.yaml` has a field `command`, which replaces the image's start command by one that sleeps first.
      ko: |
        쇼핑몰이 커져서 이제 컨테이너가 시작된 뒤 응답하기까지 10초가 걸립니다. 이를 흉내 내려고 `shop.yaml`의 `command`
        필드로 이미지의 시작 명령을 바꿔서, 10초 쉰 뒤에 nginx를 시작하게 해 두었습니다.
    question:
      ask:
        en: A rollout starts Pods whose program needs ten seconds. What do the visitors notice?
        ko: 응답까지 10초가 걸리는 Pod로 롤아웃을 하면 방문자는 어떻게 될까요?
      options:
        - text: {en: "Nothing, the rollout waits for them", ko: 롤아웃이 기다려 주므로 영향이 없다}
          right: traffic.visitors.failed == 0
          why:
            en: The rollout waits until a Pod is ready, and so far a Pod counts as ready once its container runs.
            ko: 롤아웃은 Pod가 준비될 때까지 기다리지만, 지금은 컨테이너가 실행되기만 하면 준비된 것으로 봅니다.
        - text: {en: Their requests fail for a while, ko: 한동안 요청이 실패한다}
          right: traffic.visitors.failed > 0
    task: {en: Start a rollout and watch the requests., ko: 롤아웃을 시작하고 요청을 지켜보세요.}
    type: [kubectl rollout restart deployment/shop]
    until: traffic.visitors.failed >= 2
    then:
      en: Kubernetes saw two running containers, and removed the old Pods. It cannot know what "working" means for you.
      ko: >-
        쿠버네티스는 컨테이너 두 개가 실행되는 것을 보고 이전 Pod를 없앴습니다. 무엇이 정상 동작인지는 알려 줘야 압니다.
  - id: readiness
    begins: traffic.visitors.working
    say:
      en: |
        You tell it with a [[probe|probe]]: a test that the kubelet repeats on a container. With a
        [[readiness|readiness probe]], the Pod is ready only while the test succeeds. `readiness.yaml` is the shop with
        these lines added, which fetch the page `/` every two seconds:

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
    task: {en: Apply it and watch this rollout to its end., ko: 이 파일을 적용하고 롤아웃을 끝까지 지켜보세요.}
    type: [kubectl apply -f readiness.yaml]
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2
      && apps.shop.pods.all(pod, has(objects['pods/' + pod].spec.containers[0].readinessProbe))
    then:
      en: >-
        Each new Pod ran for ten seconds without being ready. Meanwhile it got no requests, and an old Pod stayed. A
        single request can still fail at the moment when an old Pod stops.
      ko: >-
        새 Pod는 10초 동안 실행 중이지만 준비되지 않은 상태였습니다. 그동안 요청을 받지 않았고 이전 Pod가 남아
        있었습니다. 이전 Pod가 멈추는 순간에는 그래도 요청 한두 개가 실패할 수 있습니다.
  - id: unready
    say:
      en: The probe goes on for the Pod's whole life. Without its page, nginx answers with the error `403 Forbidden`.
      ko: 프로브는 Pod가 살아 있는 동안 계속됩니다. 페이지 파일이 없으면 nginx는 `403 Forbidden` 오류로 응답합니다.
    question:
      ask:
        en: A Pod's readiness probe begins to fail. What happens?
        ko: Pod의 준비성 프로브가 실패하기 시작하면 어떻게 될까요?
      options:
        - text: {en: Its container is started again, ko: 컨테이너가 재시작된다}
          right: apps.shop.restarts > 0
          why:
            en: A readiness probe never restarts anything. The Pod might be busy only for a moment.
            ko: 준비성 프로브는 아무것도 재시작하지 않습니다. Pod가 잠깐 바쁜 것일 수도 있기 때문입니다.
        - text: {en: The ReplicaSet replaces the Pod, ko: ReplicaSet이 Pod를 교체한다}
          right: "!apps.shop.pods.all(pod, original['pods/' + pod])"
          why:
            en: The ReplicaSet counts Pods that exist, whether they are ready or not.
            ko: ReplicaSet은 준비 여부와 상관없이 존재하는 Pod를 셉니다.
        - text: {en: It only gets no more requests, ko: 요청을 받지 않게 될 뿐이다}
          right: apps.shop.restarts == 0 && apps.shop.pods.all(pod, original['pods/' + pod])
    task: {en: Remove the page in one Pod., ko: Pod 하나에서 페이지 파일을 삭제하세요.}
    type: &remove [kubectl exec deployment/shop -- rm /usr/share/nginx/html/index.html]
    until: apps.shop.ready < 2 && apps.shop.running == 2
    then:
      en: >-
        After three failed tests the Service left that Pod out. A red arrow shows requests from before that, and soon
        disappears. The visitors are served, but nobody repairs the Pod.
      ko: >-
        검사가 세 번 실패하자 Service가 그 Pod를 뺐습니다. 빨간 화살표는 그 전에 간 요청이며 곧 사라집니다. 방문자는
        응답을 받지만 그 Pod는 아무도 고치지 않습니다.
  - id: events
    say:
      en: In `kubectl get pods` that Pod is `Running`, but `0/1` ready. Its Events say why.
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
          en: That Event is not in this output. Describe just the one Pod that has the problem, by its whole name.
          ko: 이 출력에는 그 이벤트가 없습니다. 문제가 있는 Pod 하나만 이름 전체를 적어 describe로 보세요.
        example: [kubectl describe deployment shop]
    then:
      en: A web server's status codes from 400 upwards are errors. 403 means "forbidden", and 404 "no such page".
      ko: 웹 서버의 상태 코드는 400부터 오류입니다. 403은 접근 거부, 404는 그런 페이지가 없다는 뜻입니다.
  - id: liveness
    say:
      en: |
        For a container that will not recover, there is the [[liveness|liveness probe]]. `liveness.yaml` adds one. It
        waits 15 seconds before its first test, so that it does not take a slow start for a failure.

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
      en: Apply it, and wait for the rollout. The button **Skip 30 s** makes the cluster's time run fast.
      ko: 이 파일을 적용하고 롤아웃을 기다리세요. **30초 빨리 감기** 버튼을 누르면 클러스터의 시간이 빨리 흐릅니다.
    type: [kubectl apply -f liveness.yaml]
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2
      && apps.shop.pods.all(pod, has(objects['pods/' + pod].spec.containers[0].livenessProbe))
  - id: break
    say:
      en: Both Pods are new and healthy. Break one in the same way.
      ko: 두 Pod 모두 새것이고 정상입니다. 같은 방법으로 하나를 망가뜨려 봅시다.
    question:
      ask:
        en: A file is removed in a container, and the liveness probe fails. Is the file there after the restart?
        ko: 컨테이너에서 파일을 삭제해 활성 프로브가 실패합니다. 재시작한 뒤에 그 파일이 있을까요?
      options:
        - text: {en: "Yes, it comes from the image again", ko: "네, 이미지에서 복원된다"}
          right: apps.shop.ready == 2
        - text: {en: "No, a restart keeps the files as they are", ko: "아니요, 재시작해도 삭제된 채로 남는다"}
          right: apps.shop.ready < 2
          why:
            en: A restart makes a new container from the image. All changes to the old one's own files are gone.
            ko: 재시작하면 이미지로 새 컨테이너를 만듭니다. 이전 컨테이너 자체의 파일에 한 변경은 모두 사라집니다.
    task:
      en: Remove the page, and wait until that Pod is ready again.
      ko: 페이지 파일을 삭제하고 그 Pod가 다시 준비될 때까지 기다리세요.
    type: *remove
    until: apps.shop.restarts > 0 && apps.shop.ready == 2
    then:
      en: The readiness probe kept the visitors away, and the liveness probe had the container replaced.
      ko: 준비성 프로브가 실패해 그 Pod로 가는 요청이 끊겼고, 활성 프로브가 실패해 컨테이너가 재시작되었습니다.
  - id: repair
    do:
      - run: >-
          sed '0,/path:.*/s//path: \/health/' liveness.yaml > shop.yaml; kubectl apply -f shop.yaml
    begins: size(apps.shop.pods) == 3
    say:
      en: A colleague has changed something in `shop.yaml`, and has applied it. The rollout will never end.
      ko: 동료가 `shop.yaml`에서 무언가를 바꿔 적용했습니다. 이 롤아웃은 끝나지 않을 것입니다.
    task:
      en: Find out why. In the end exactly two Pods should be there, ready, and with both probes.
      ko: 이유를 찾으세요. 마지막에는 두 프로브를 모두 가진 준비된 Pod 두 개만 있어야 합니다.
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2 && apps.shop.pods.all(pod,
      objects['pods/' + pod].spec.containers.all(each, has(each.readinessProbe) && has(each.livenessProbe)))
      && objects['deployments/shop'].status.updatedReplicas == 2
    hints:
      - en: Give the new Pod its ten seconds. Then read its Events, and its line `Readiness`, with `kubectl describe`.
        ko: 새 Pod에 10초를 준 뒤 `kubectl describe`로 이벤트와 `Readiness` 줄을 읽어 보세요.
      - en: The probe asks for `/health`, and nginx has no such page. Put `/` back in `shop.yaml`, and apply it.
        ko: 프로브가 `/health`를 요청하는데 nginx에는 그런 페이지가 없습니다. `shop.yaml`에서 `/`로 되돌리고 적용하세요.
    solution: ["sed -i 's,/health,/,' shop.yaml", kubectl apply -f shop.yaml]
    accepts: [[kubectl rollout undo deployment/shop]]
    mistakes:
      - when: "!has(objects['deployments/shop'].spec.template.spec.containers[0].readinessProbe)"
        say:
          en: Without the readiness probe the rollout ends, but visitors get errors again. Keep it, and correct it.
          ko: 준비성 프로브를 없애면 롤아웃은 끝나지만 방문자가 다시 오류를 받습니다. 없애지 말고 고치세요.
        example:
          - >-
            kubectl patch deployment shop --type=json
            -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
    then:
      en: The shop was fine, and the probe was wrong. Kubernetes believes the probe, so write it with care.
      ko: 쇼핑몰은 정상이었고 프로브가 틀렸습니다. 쿠버네티스는 프로브를 그대로 믿으므로 신중하게 작성해야 합니다.
debrief:
  en: |
    - Without probes, a running container counts as ready and healthy.
    - A failing readiness probe takes a Pod out of its Services, and holds up a rollout.
    - A failing liveness probe restarts the container.
    - `Running` with `0/1` means that a probe has not succeeded. The Events say why.
  ko: |
    - 프로브가 없으면 실행 중인 컨테이너는 준비되었고 정상인 것으로 봅니다.
    - 준비성 프로브가 실패하면 Pod가 Service에서 빠지고 롤아웃이 기다립니다.
    - 활성 프로브가 실패하면 컨테이너가 재시작됩니다.
    - `Running`인데 `0/1`이면 프로브가 성공하지 못한 것입니다. 이유는 이벤트에 있습니다.
