format: exercise/1
id: deployments
title: {en: Deployments, ko: Deployment}
task:
  en: Run several copies of the shop and let Kubernetes replace any that are lost.
  ko: 쇼핑몰을 여러 개 실행하고, 사라진 것은 자동으로 채워지게 합니다.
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
          replicas: 3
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
steps:
  - id: file
    say:
      en: |
        Relying on a single Pod is risky: once it is gone, the shop is closed. That is why you rarely create Pods
        yourself. Instead you create a [[deployment]], which keeps a set number of identical Pods running. Each of them
        is a [[replica|replica]].
      ko: |
        Pod가 하나뿐이면 위험합니다. 그 Pod가 사라지면 쇼핑몰이 닫힙니다. 그래서 Pod를 직접 만드는 일은 드뭅니다. 대신
        똑같은 Pod를 정해진 개수만큼 유지하는 [[deployment]]를 만듭니다. 이 Pod 하나하나를 [[replica]]라고 합니다.
    task: {en: Read the shop's new manifest., ko: 쇼핑몰의 새 매니페스트를 읽어 보세요.}
    type: [cat shop.yaml]
    until: "printed.contains('kind: Deployment')"
    then:
      en: |
        - `replicas` is the number of Pods you want.
        - `template` is the [[template]]. It describes a Pod as your manifest did in the last chapter, but leaves out
          the name.
        - `labels` gives each Pod the [[label|label]] `app: shop`, which works like a sticker. The [[selector|selector]]
          tells the Deployment that Pods with this label belong to it. Chapter 5 covers labels and selectors.
      ko: |
        - `replicas`는 원하는 Pod의 개수입니다.
        - `template`은 [[template]]입니다. 앞 장과 같은 형식으로 Pod를 적되 이름은 쓰지 않습니다.
        - `labels`는 Pod마다 `app: shop`이라는 꼬리표, 곧 [[label]]을 붙입니다. Deployment는 [[selector]]에 적힌 이
          레이블로 자기 Pod를 알아봅니다. 이 둘은 5장에서 다룹니다.
  - id: apply
    say:
      en: >-
        In this chapter, the picture shows how the objects are related rather than where the Pods run. To switch to
        another picture, use the four small buttons next to this one.
      ko: >-
        이 장에서 그림은 Pod가 어느 노드에 있는지가 아니라 어느 오브젝트가 어디에 속하는지를 보여 줍니다. 그림 옆의 작은
        버튼 네 개로 다른 그림을 고를 수 있습니다.
    task: {en: Apply the manifest., ko: 매니페스트를 적용하세요.}
    until: objects['deployments/shop'].status.readyReplicas == 3
    hints:
      - en: "As in the last chapter, the verb is `apply` and the file name goes after `-f`."
        ko: 앞 장과 같습니다. 동사는 `apply`이고 `-f` 뒤에 파일 이름을 씁니다.
    solution: [kubectl apply -f shop.yaml]
    accepts: [[kubectl create deployment shop --image=nginx:1.27 --replicas=3]]
    then:
      en: |
        You created one object and ended up with five. The Deployment created a [[replicaset]], whose only job is to
        maintain the right number of Pods. The ReplicaSet created three Pods and gave each one a name with a random
        suffix.
      ko: |
        오브젝트를 하나 만들었는데 다섯 개가 생겼습니다. Deployment가 Pod 개수를 맞추는 일만 하는 [[replicaset]]을
        만들었고, ReplicaSet이 이름 끝에 임의의 글자를 붙인 Pod 세 개를 만들었습니다.
  - id: list
    say:
      en: "`kubectl get` accepts several kinds, separated by commas."
      ko: "`kubectl get`에는 쉼표로 여러 종류를 줄 수 있습니다."
    task: {en: List the Deployment and its Pods., ko: Deployment와 Pod의 목록을 보세요.}
    type: ["kubectl get deployments,pods"]
    until: printed.contains('UP-TO-DATE') && printed.contains('RESTARTS')
    accepts: [[kubectl get all], [kubectl get deploy, kubectl get pods]]
    then:
      en: >-
        For a Deployment, `3/3` means that all three of the Pods you asked for are ready. `UP-TO-DATE` counts the Pods
        created from the latest template, and `AVAILABLE` counts the Pods that can serve requests. `deployment.apps` is
        the kind's full name.
      ko: >-
        Deployment의 `3/3`은 원하는 Pod 세 개 중 세 개가 준비되었다는 뜻입니다. `UP-TO-DATE`는 최신 템플릿으로 만든
        Pod의 수, `AVAILABLE`은 일할 수 있는 Pod의 수입니다. `deployment.apps`는 종류의 정식 이름입니다.
  - id: delete
    do: [save: {pods: apps.shop.pods}]
    say:
      en: In chapter 1, a deleted Pod stayed deleted. Try that with a Pod that belongs to a Deployment.
      ko: 1장에서는 삭제한 Pod가 돌아오지 않았습니다. Deployment에 속한 Pod로 다시 해 봅시다.
    question:
      ask:
        en: You delete one of a Deployment's three Pods. What happens?
        ko: Deployment의 Pod 세 개 중 하나를 삭제하면 어떻게 될까요?
      options:
        - text: {en: Two Pods remain, ko: Pod 두 개만 남는다}
          right: size(apps.shop.pods) == 2
          why:
            en: The desired state is still three Pods. Deleting one does not change what you asked for.
            ko: 원하는 상태는 여전히 세 개입니다. Pod를 삭제해도 원하는 개수는 바뀌지 않습니다.
        - text: {en: A Pod with a new name starts, ko: 새 이름의 Pod가 시작된다}
          right: size(apps.shop.pods) == 3 && apps.shop.pods.exists(pod, !(pod in saved.pods))
        - text: {en: The same Pod starts up again, ko: 같은 Pod가 다시 시작된다}
          right: size(apps.shop.pods) == 3 && apps.shop.pods.all(pod, pod in saved.pods)
          why:
            en: A deleted Pod never comes back. Its replacement is a different Pod with its own name and address.
            ko: 삭제된 Pod는 돌아오지 않습니다. 대신 생기는 것은 이름과 주소가 다른 별개의 Pod입니다.
    task: {en: Delete one of the Pods., ko: Pod 하나를 삭제하세요.}
    type: [kubectl delete pod NAME]
    until: saved.pods.exists(pod, !(pod in apps.shop.pods)) && apps.shop.ready == 3
    hints:
      - en: Use a full name from the list. Type the first few letters and press Tab, or click the name in the terminal.
        ko: 목록에 나온 이름 전체를 쓰세요. 앞부분을 입력하고 Tab을 누르거나 터미널에서 이름을 클릭하면 됩니다.
    solution: ["kubectl delete pod ${{ apps.shop.pods[0] }}"]
    accepts: [[kubectl delete pods --all]]
    mistakes:
      - when: last.output.contains('"shop" not found')
        say:
          en: There is no longer a Pod called just `shop`. The names are longer now, and `kubectl get pods` lists them.
          ko: 이제 이름이 그냥 `shop`인 Pod는 없습니다. 더 긴 이름을 `kubectl get pods`로 확인하세요.
        example: [kubectl delete pod shop]
    then:
      en: |
        That was the work of a [[controller|controller]], a program in the control plane that compares the desired state
        with the current state. It found two Pods instead of three, so it created another.
      ko: |
        [[controller]]가 한 일입니다. 컨트롤러는 컨트롤 플레인에서 원하는 상태와 현재 상태를 비교하는 프로그램입니다. 세
        개여야 할 Pod가 두 개인 것을 보고 하나를 만들었습니다.
  - id: scale
    say:
      en: A sale is starting, and you expect more customers. Changing the number of replicas is called scaling.
      ko: 할인 행사가 시작되어 방문자가 늘어날 것입니다. 레플리카 수를 바꾸는 것을 스케일링이라고 합니다.
    task: {en: Scale the shop to five replicas., ko: 쇼핑몰의 레플리카를 다섯 개로 늘리세요.}
    type: [kubectl scale deployment shop --replicas=NUMBER]
    until: objects['deployments/shop'].spec.replicas == 5 && apps.shop.ready == 5
    found:
      en: "Desired: ${{ objects['deployments/shop'].spec.replicas }}. Ready: ${{ apps.shop.ready }}."
      ko: "원하는 개수: ${{ objects['deployments/shop'].spec.replicas }}, 준비된 개수: ${{ apps.shop.ready }}"
    solution: [kubectl scale deployment shop --replicas=5]
    accepts: [[sed -i s/3/5/ shop.yaml, kubectl apply -f shop.yaml]]
    mistakes:
      - when: last.output.contains('replicaset.apps/') && last.output.contains('scaled')
        say:
          en: That scaled the ReplicaSet, but its Deployment immediately changed it back. Scale the Deployment instead.
          ko: ReplicaSet을 스케일링했지만 Deployment가 곧바로 되돌렸습니다. Deployment를 스케일링하세요.
        example: [kubectl scale replicaset --all --replicas=5]
  - id: edit
    say:
      en: |
        `kubectl edit` can change other fields too, in any kind of object. It opens the stored object in an editor and
        sends it back when you save and quit. Put `KUBE_EDITOR=nano` in front of the command to use nano. Otherwise you
        get the vi editor, which you can exit by typing `:q!` and pressing Enter.

        The first few lines, including the long one under `annotations`, are Kubernetes' own notes. Scroll past them to
        `spec:`. If the editor reopens, there is a mistake in your text. Fix it, or cancel the edit by quitting without
        further changes.
      ko: |
        `kubectl edit`로는 다른 필드도 고칠 수 있습니다. 저장된 오브젝트를 편집기로 열고, 저장하고 종료하면 다시
        보냅니다. 앞에 `KUBE_EDITOR=nano`를 쓰면 nano가, 쓰지 않으면 vi 편집기가 열립니다. vi에서는 `:q!`를 입력하고
        Enter를 눌러 나옵니다. 이 명령은 모든 종류의 오브젝트에 쓸 수 있습니다.

        `annotations` 아래의 긴 줄을 비롯한 앞부분은 쿠버네티스의 메모입니다. 지나쳐서 `spec:`까지 내려가세요. 편집기가
        다시 열리면 내용에 실수가 있는 것입니다. 고치거나, 바꾸지 않고 종료해서 취소하세요.
    task:
      en: The sale is over. Under `spec:`, change `replicas` to 2. Then save and quit.
      ko: 행사가 끝났습니다. `spec:` 아래의 `replicas`를 2로 바꾼 뒤 저장하고 종료하세요.
    type: [KUBE_EDITOR=nano kubectl edit deployment shop]
    until: objects['deployments/shop'].spec.replicas == 2 && size(apps.shop.pods) == 2
    hints:
      - en: >-
          Scroll down to the first `spec:` line. The `replicas` field near the end is part of the status, so leave that
          one alone.
        ko: 첫 번째 `spec:` 줄까지 내려가세요. 끝부분에 있는 `replicas`는 status에 속하므로 그대로 둡니다.
    solution: [kubectl scale deployment shop --replicas=2]
    mistakes:
      - when: last.ok && last.line.contains('edit') && objects['deployments/shop'].spec.replicas != 2
        say:
          en: >-
            The desired number of replicas is not 2 yet. Edit the short `replicas:` line under `spec:`, not the long
            line near the top.
          ko: 원하는 개수가 아직 2가 아닙니다. 위쪽의 긴 줄이 아니라 `spec:` 바로 아래의 짧은 `replicas:` 줄을 고치세요.
        example: ["KUBE_EDITOR=true kubectl edit deployment shop"]
    then:
      en: The controller found too many Pods and deleted three.
      ko: 컨트롤러가 Pod가 너무 많은 것을 보고 세 개를 삭제했습니다.
  - id: break
    say: {en: Now delete the Deployment itself., ko: 이번에는 Deployment 자체를 삭제해 봅시다.}
    question:
      ask:
        en: You delete a Deployment. What happens to its Pods?
        ko: Deployment를 삭제하면 그 Pod는 어떻게 될까요?
      options:
        - text: {en: They are deleted with it, ko: 함께 삭제된다}
          right: size(apps.shop.pods) == 0
        - text: {en: They just keep running, ko: 따로 남아 계속 실행된다}
          right: size(apps.shop.pods) > 0
          why:
            en: >-
              The Deployment owns the ReplicaSet, which owns the Pods. By default, deleting an object also deletes
              everything it owns.
            ko: >-
              Deployment는 ReplicaSet을, ReplicaSet은 Pod를 소유합니다. 기본 설정에서는 소유자를 삭제하면 거기에 속한
              오브젝트도 삭제됩니다.
    task: {en: Delete the Deployment., ko: Deployment를 삭제하세요.}
    type: [kubectl delete deployment shop]
    until: "!('deployments/shop' in objects) && size(apps.shop.pods) == 0"
    accepts: [[kubectl delete -f shop.yaml]]
    then:
      en: That is how you remove an application. If you deleted only its Pods, new ones would take their place.
      ko: 애플리케이션은 이렇게 없앱니다. Pod만 삭제하면 새 Pod가 다시 생깁니다.
  - id: repair
    do: [run: "sed -i 's/replicas:.*/replicas: 0/' shop.yaml; kubectl apply -f shop.yaml"]
    begins: objects['deployments/shop'].spec.replicas == 0
    say:
      en: A colleague has applied `shop.yaml` again. The Deployment is back, but the shop is still closed.
      ko: 동료가 `shop.yaml`을 다시 적용했습니다. Deployment는 돌아왔는데 쇼핑몰은 여전히 닫혀 있습니다.
    task:
      en: Get three Pods running, and make sure they keep running if someone applies the file again.
      ko: Pod 세 개가 실행되게 하세요. 누군가 파일을 다시 적용해도 그대로여야 합니다.
    until: apps.shop.ready == 3 && home['shop.yaml'].matches('replicas. +3\\s')
    hints:
      - en: Check the number of replicas, both with `kubectl get deployments` and in the file.
        ko: "`kubectl get deployments` 출력과 파일에서 레플리카 수를 확인하세요."
      - en: The file asks for zero Pods. Fix it with `nano shop.yaml`, then apply it.
        ko: 파일이 Pod를 0개 요청하고 있습니다. `nano shop.yaml`로 고친 뒤 적용하세요.
    solution: ["sed -i 's/replicas: 0/replicas: 3/' shop.yaml", kubectl apply -f shop.yaml]
    mistakes:
      - when: objects['deployments/shop'].spec.replicas == 3 && home['shop.yaml'].matches('replicas. +0')
        say:
          en: That works for now, but the file still says 0. The next `kubectl apply` would close the shop again.
          ko: 당장은 동작하지만 파일에는 여전히 0이 적혀 있습니다. 다음에 `kubectl apply`를 하면 쇼핑몰이 다시 닫힙니다.
        example: [kubectl scale deployment shop --replicas=3]
    then:
      en: "`scale` and `edit` change only the cluster. To make a change permanent, put it in the manifest."
      ko: "`scale`과 `edit`는 클러스터만 바꿉니다. 계속 유지할 내용은 매니페스트에 적어야 합니다."
debrief:
  en: |
    - A Deployment uses a ReplicaSet to keep a set number of identical Pods running.
    - Controllers compare the desired state with the current state and correct any difference.
    - `kubectl scale` changes the number of replicas, and `kubectl edit` can change other fields too.
    - Pods come and go, so make your changes to the Deployment.
  ko: |
    - Deployment는 ReplicaSet을 통해 똑같은 Pod를 정해진 개수만큼 유지합니다.
    - 컨트롤러는 원하는 상태와 현재 상태를 비교해 차이를 없앱니다.
    - `kubectl scale`은 레플리카 수를 바꾸고, `kubectl edit`는 다른 필드도 바꿉니다.
    - Pod는 언제든 교체되므로 Pod가 아니라 Deployment를 수정하세요.
