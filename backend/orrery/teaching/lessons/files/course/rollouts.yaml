format: exercise/1
id: rollouts
title: {en: Rollouts, ko: 롤아웃}
task:
  en: Release a new version while customers are shopping, and roll back a bad one.
  ko: 방문자가 있는 동안 새 버전을 배포하고, 잘못된 버전은 되돌립니다.
topic: workloads
level: 1
minutes: 12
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
          replicas: 3
          minReadySeconds: 5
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
        EOF
        kubectl apply -f shop.yaml; kubectl expose deployment shop --port=80
        kubectl run visitors --image=orrery/visitors -- http://shop
    - wait: objects['deployments/shop'].status.availableReplicas == 3 && traffic.visitors.working
steps:
  - id: update
    details: [image]
    say:
      en: |
        The shop has visitors, and nginx 1.28 is out. To upgrade, you change the image of the `web` container in the
        Deployment's template. The Deployment then replaces its Pods in a process called a [[rollout|rollout]].
      ko: |
        쇼핑몰에 방문자가 있는데 nginx 1.28이 나왔습니다. Deployment의 템플릿에서 `web` 컨테이너의 이미지를 바꾸면
        Deployment가 Pod를 교체합니다. 이 과정이 [[rollout]]입니다.
    question:
      ask: {en: "How does a Deployment replace its three Pods?", ko: "Deployment는 Pod 세 개를 어떻게 교체할까요?"}
      options:
        - text: {en: "It stops them all, then starts new ones", ko: 모두 멈춘 다음 새 Pod를 시작한다}
          right: traffic.visitors.failed > 3
          why:
            en: >-
              Stopping them all first would close the shop for a while. By default, a Deployment with three replicas
              starts a new Pod before it stops an old one.
            ko: >-
              모두 먼저 멈춘다면 쇼핑몰이 한동안 닫힐 것입니다. 기본 설정에서 레플리카가 세 개이면 새 Pod를 먼저 시작한
              뒤에 이전 Pod를 멈춥니다.
        - text: {en: It changes the image inside each Pod, ko: 기존 Pod 안의 이미지를 바꾼다}
          right: apps.shop.pods.exists(pod, original['pods/' + pod])
          why:
            en: A Deployment never changes the containers in an existing Pod. It creates new Pods from the new template.
            ko: Deployment는 기존 Pod의 컨테이너를 바꾸지 않습니다. 새 템플릿으로 새 Pod를 만듭니다.
        - text: {en: It swaps in new Pods one at a time, ko: 새 Pod로 차례차례 바꾼다}
          right: traffic.visitors.failed <= 3 && !apps.shop.pods.exists(pod, original['pods/' + pod])
    task:
      en: >-
        Roll out version 1.28 and watch until it finishes. If you get tired of waiting, press **Skip 30 s** to
        fast-forward.
      ko: 1.28 버전을 배포하고 끝날 때까지 지켜보세요. 기다리기 지루하면 **30초 빨리 감기**를 누르세요.
    type: [kubectl set image deployment/shop web=nginx:1.28]
    until: &new-version >-
      'services/shop' in objects && 'pods/visitors' in objects &&
      apps.shop.ready == size(apps.shop.pods) && apps.shop.ready >= 3
      && apps.shop.pods.all(pod, objects['pods/' + pod].spec.containers[0].image == 'nginx:1.28')
      && objects['deployments/shop'].spec.template.spec.containers[0].image == 'nginx:1.28'
    accepts: [[sed -i s/1.27/1.28/ shop.yaml, kubectl apply -f shop.yaml]]
    mistakes:
      - when: last.output.contains('unable to find container')
        say:
          en: Nothing was changed. The container's name, here `web`, goes before the `=`.
          ko: 아무것도 바뀌지 않았습니다. `=` 앞에는 컨테이너 이름을 쓰는데 여기서는 `web`입니다.
        example: [kubectl set image deployment/shop shop=nginx:1.28]
      - when: last.output.matches('^pod/.* image updated')
        say:
          en: That changed one Pod, but not the template that Pods are created from. Change `deployment/shop` instead.
          ko: Pod만 바뀌고 Pod의 바탕이 되는 템플릿은 그대로입니다. `deployment/shop`을 바꾸세요.
        example: ["kubectl set image pod/${{ apps.shop.pods[0] }} web=nginx:1.28"]
    then:
      en: |
        At least three Pods were ready the whole time, so the shop stayed open. So that you can follow along, this
        Deployment pauses for five seconds after each new Pod becomes ready.
      ko: |
        어느 순간에도 Pod 세 개가 준비되어 있어서 쇼핑몰은 계속 열려 있었습니다. 과정을 볼 수 있도록 이 Deployment는 새
        Pod마다 5초씩 기다리게 해 두었습니다.
  - id: replicasets
    say:
      en: >-
        A Deployment has one ReplicaSet for each version of its template. A rollout scales the new one up and the old
        one down.
      ko: >-
        Deployment에는 템플릿의 버전마다 ReplicaSet이 하나씩 있습니다. 롤아웃은 한쪽을 늘리고 다른 쪽을 줄이는 일입니다.
    task: {en: List the ReplicaSets with their images., ko: ReplicaSet과 그 이미지를 조회하세요.}
    type: [kubectl get replicasets -o wide]
    until: printed.contains('DESIRED')
    accepts: [[kubectl get rs]]
    then:
      en: |
        The old ReplicaSet is kept even though it has no Pods. Each ReplicaSet is a [[revision|revision]] that you can
        go back to. `kubectl rollout history deployment/shop` lists the revision numbers, but not their images.
      ko: |
        이전 ReplicaSet은 Pod가 없어도 남아 있습니다. 하나하나가 되돌아갈 수 있는 [[revision]]입니다. 번호는
        `kubectl rollout history deployment/shop`으로 볼 수 있지만 이미지는 나오지 않습니다.
  - id: scale
    say: {en: Not every change requires replacing the Pods., ko: 모든 변경에 Pod 교체가 필요한 것은 아닙니다.}
    question:
      ask:
        en: You scale a Deployment from three replicas to four. Does that start a rollout?
        ko: Deployment의 레플리카를 세 개에서 네 개로 늘리면 롤아웃이 시작될까요?
      options:
        - text: {en: "Yes, all Pods are replaced", ko: "네, Pod가 모두 교체된다"}
          right: size(apps.shop.pods.filter(pod, original['pods/' + pod])) < 3
          why:
            en: Only a change to the template starts a rollout, and the number of replicas is not part of the template.
            ko: 롤아웃은 템플릿이 바뀔 때만 시작됩니다. 레플리카 수는 템플릿에 속하지 않습니다.
        - text: {en: "No, one Pod is simply added", ko: "아니요, Pod 하나만 추가된다"}
          right: size(apps.shop.pods.filter(pod, original['pods/' + pod])) == 3
    task: {en: Scale the shop to four replicas., ko: 쇼핑몰의 레플리카를 네 개로 늘리세요.}
    until: objects['deployments/shop'].spec.replicas == 4 && apps.shop.ready == 4
    hints:
      - en: The verb is `scale`. It takes the kind, the name and the `--replicas` option.
        ko: 동사는 `scale`입니다. 종류와 이름, `--replicas` 옵션을 씁니다.
    solution: [kubectl scale deployment shop --replicas=4]
  - id: break
    do: [scale: {name: shop, replicas: 3}]
    begins: size(apps.shop.pods) == 3
    say:
      en: >-
        The shop is back to three replicas. In chapter 2, a wrong tag stopped your only Pod. Now make the same mistake
        again.
      ko: >-
        레플리카를 다시 세 개로 돌려놓았습니다. 2장에서는 잘못된 태그 때문에 하나뿐인 Pod가 멈췄습니다. 같은 실수를 해
        봅시다.
    question:
      ask:
        en: You roll out an image that does not exist. What do the visitors notice?
        ko: 없는 이미지를 배포하면 방문자는 어떻게 될까요?
      options:
        - text: {en: "Nothing: the old Pods keep serving", ko: 이전 Pod가 계속 응답해 아무 영향이 없다}
          right: apps.shop.ready == 3
        - text: {en: Some of their requests fail, ko: 요청의 일부가 실패한다}
          right: apps.shop.ready in [1, 2]
          why:
            en: The new Pod is not ready, so the Service sends it nothing, and the rollout waits for it.
            ko: 새 Pod가 준비되지 않았으므로 Service는 요청을 보내지 않고, 롤아웃은 그 Pod를 기다립니다.
        - text: {en: The whole shop stops responding, ko: 쇼핑몰 전체가 응답하지 않는다}
          right: apps.shop.ready == 0
          why:
            en: >-
              With three replicas, the rollout waits for the first new Pod to become ready, so it never gets as far as
              stopping the old ones.
            ko: 레플리카가 세 개이면 롤아웃은 첫 번째 새 Pod가 준비되기를 기다리므로 이전 Pod를 건드리지 못합니다.
    task: {en: Roll out a version that does not exist., ko: 없는 버전을 배포해 보세요.}
    type: [kubectl set image deployment/shop web=nginx:9.99]
    until: >-
      apps.shop.pods.exists(pod, objects['pods/' + pod].status.containerStatuses.exists(each,
      has(each.state.waiting) && each.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff']))
  - id: status
    say:
      en: |
        The shop still works, so a stuck release can easily go unnoticed. `kubectl rollout status` waits until a rollout
        is complete. Use `--timeout` to limit the wait, or press Ctrl-C to stop it.
      ko: |
        쇼핑몰은 동작하므로 배포가 멈춘 것을 아무도 모를 수 있습니다. `kubectl rollout status`는 롤아웃이 끝날 때까지
        기다립니다. `--timeout`을 주면 그 시간 뒤에 포기하고, 주지 않았다면 Ctrl-C로 멈춥니다.
    task: {en: Check the progress of the rollout., ko: 롤아웃의 진행 상황을 확인하세요.}
    type: [kubectl rollout status deployment/shop --timeout=5s]
    until: printed.contains('Waiting for')
    then:
      en: >-
        The rollout is still stuck on the first of the three Pods. Kubernetes keeps trying and does not roll back
        automatically.
      ko: 세 개 중 첫 번째 Pod에 머물러 있습니다. 쿠버네티스는 계속 시도할 뿐 스스로 되돌리지는 않습니다.
  - id: undo
    say:
      en: >-
        `kubectl rollout undo` goes back to the previous revision. Unlike the **Undo** button, it is available on real
        clusters.
      ko: >-
        `kubectl rollout undo`는 바로 이전 리비전으로 돌아갑니다. **되돌리기** 버튼과 달리 실제 클러스터에도 있는
        기능입니다.
    task: {en: Roll back the release., ko: 배포를 되돌리세요.}
    type: [kubectl rollout undo deployment/shop]
    until: *new-version
    accepts: [[kubectl set image deployment/shop web=nginx:1.28]]
    then:
      en: >-
        The template is back to 1.28. The three old Pods already match it, so only the broken one had to go. kubectl
        also prints a warning about `apply`. A rollback changes only the cluster, so you have to update your manifest
        yourself.
      ko: >-
        템플릿이 다시 1.28이 되었습니다. 기존 Pod 세 개는 이미 이와 일치하므로 고장 난 Pod만 없어졌습니다. `apply`에
        관한 경고도 나옵니다. undo는 클러스터만 바꾸므로 파일은 직접 맞춰 두세요.
  - id: repair
    details: []
    do:
      - run: >-
          kubectl set image deployment/shop web=nginx:1.2.8.0; sleep 1;
          kubectl set image deployment/shop web=ngnix:1.28
    begins: objects['deployments/shop'].spec.template.spec.containers[0].image == 'ngnix:1.28'
    say:
      en: A colleague rolled out a bad release, tried to fix it with a second one, and then went to lunch.
      ko: 동료가 잘못된 배포를 하고, 바로잡으려고 한 번 더 배포한 뒤 점심을 먹으러 갔습니다.
    task:
      en: Find out what is wrong and fix it. You should end up with exactly three Pods, all running `nginx:1.28`.
      ko: 무엇이 잘못되었는지 알아내 고치세요. 마지막에는 `nginx:1.28`로 실행되는 Pod 세 개만 있어야 합니다.
    until: *new-version
    hints:
      - en: "`kubectl get replicasets -o wide` shows the image of each revision."
        ko: "`kubectl get replicasets -o wide`는 리비전마다 이미지를 보여 줍니다."
      - en: The last two revisions are both broken, so one undo is not enough. Set the right image yourself.
        ko: 마지막 두 리비전이 모두 잘못되어서 undo 한 번으로는 안 됩니다. 올바른 이미지를 직접 지정하세요.
    solution: [kubectl set image deployment/shop web=nginx:1.28]
    accepts: [[kubectl rollout undo deployment/shop --to-revision=4]]
    mistakes:
      - when: last.output.contains('rolled back') && !last.line.contains('to-revision')
        say:
          en: >-
            You went back one revision, but that revision is broken too. Undoing again would just return you to the
            other broken revision.
          ko: 바로 이전 리비전으로 돌아갔는데 그것도 잘못된 버전입니다. undo를 또 하면 둘이 다시 바뀔 뿐입니다.
        example: [kubectl rollout undo deployment/shop]
      - when: last.output.matches('pod .* deleted')
        say:
          en: >-
            The ReplicaSet replaced what you deleted, but the template is still the same. Change the Deployment instead.
          ko: 삭제한 Pod를 ReplicaSet이 같은 템플릿으로 다시 만들었습니다. Deployment를 바꾸세요.
        example: ["kubectl delete pod ${{ apps.shop.pods[0] }}"]
    then:
      en: To go back more than one revision, run `kubectl rollout undo` with `--to-revision` and a revision number.
      ko: 더 이전 리비전으로 돌아가려면 `kubectl rollout undo`에 `--to-revision`과 번호를 줄 수도 있습니다.
debrief:
  en: |
    - Changing the template starts a rollout, which by default replaces the Pods gradually.
    - A rollout waits for new Pods to become ready. If they never do, it gets stuck, and the remaining old Pods keep
      serving.
    - `kubectl rollout status` shows its progress, and `kubectl rollout undo` goes back one revision.
  ko: |
    - 템플릿이 바뀌면 롤아웃이 시작되어 기본 설정에서는 Pod를 차례로 교체합니다.
    - 롤아웃은 새 Pod가 준비되기를 기다립니다. 끝내 준비되지 않으면 그대로 멈추고 남아 있는 이전 Pod가 계속 응답합니다.
    - `kubectl rollout status`로 진행 상황을 보고, `kubectl rollout undo`로 바로 이전 리비전으로 돌아갑니다.
