format: exercise/1
id: services
title: {en: Labels and Services, ko: 레이블과 Service}
task:
  en: Give the shop an address that stays the same as its Pods come and go.
  ko: Pod가 바뀌어도 변하지 않는 주소를 쇼핑몰에 줍니다.
topic: networking
level: 1
minutes: 15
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
        kubectl apply -f shop.yaml
    - wait: apps.shop.ready == 3
steps:
  - id: labels
    details: [labels]
    say:
      en: |
        Your Pods get new names and addresses whenever they are replaced, but their [[label|label]], `app=shop`, stays
        the same. A [[selector|selector]] finds objects by their labels. In kubectl, you put the selector after `-l`.
      ko: |
        Pod는 교체될 때마다 이름과 주소가 바뀝니다. 변하지 않는 것은 `app=shop`이라는 [[label]]입니다. [[selector]]는
        레이블로 오브젝트를 찾습니다. kubectl에서는 `-l` 뒤에 씁니다.
    task:
      en: List the Pods that have this label, and show all their labels.
      ko: 이 레이블이 붙은 Pod를 레이블과 함께 조회하세요.
    type: [kubectl get pods -l app=shop --show-labels]
    until: printed.contains('app=shop')
    accepts: [[kubectl get pods --show-labels]]
    mistakes:
      - when: last.output.contains('No resources found')
        say:
          en: No Pod has that label. Write `app=shop` after `-l`.
          ko: 그 레이블이 있는 Pod는 없습니다. `-l` 뒤에 `app=shop`을 쓰세요.
        example: [kubectl get pods -l app=shp]
      - when: last.output.contains('RESTARTS')
        say:
          en: That list does not show labels. Add `--show-labels`.
          ko: 이 목록에는 레이블이 없습니다. `--show-labels`를 덧붙이세요.
        example: [kubectl get pods -l app=shop]
    then:
      en: Kubernetes has added labels of its own, such as `pod-template-hash`. You can ignore those.
      ko: "`pod-template-hash` 같은 나머지는 쿠버네티스가 스스로 붙인 레이블입니다. 신경 쓰지 않아도 됩니다."
  - id: expose
    say:
      en: |
        Customers cannot keep track of changing addresses. A [[service]] provides a single name and address that stay
        the same. It forwards each connection to one of the ready Pods that match its selector.

        `kubectl expose` creates a Service that uses the Deployment's selector. You need to give it a [[port|port]], the
        number that identifies which program to connect to. nginx uses port 80.
      ko: |
        방문자가 바뀌는 주소를 따라다닐 수는 없습니다. [[service]]에는 변하지 않는 이름과 주소가 하나 있습니다.
        Service는 각 연결을 셀렉터에 맞는 준비된 Pod 중 하나로 전달합니다.

        `kubectl expose`는 Deployment의 셀렉터로 Service를 만듭니다. 프로그램이 연결을 받는 번호인 [[port]]가 필요한데,
        nginx는 80번입니다.
    task: {en: Create a Service named `shop`., ko: 이름이 `shop`인 쇼핑몰의 Service를 만드세요.}
    type: [kubectl expose deployment shop --port=80]
    until: >-
      objects['services/shop'].spec.selector == {'app': 'shop'}
      && objects['services/shop'].spec.ports.all(each, each.port == 80 && each.targetPort == 80)
    accepts: [[kubectl create service clusterip shop --tcp=80]]
    mistakes:
      - when: objects['services/shop'].spec.ports[0].targetPort != 80
        say:
          en: The Service exists, but nginx does not listen on that port. Press **Undo** and use 80.
          ko: Service는 생겼지만 nginx는 그 포트를 쓰지 않습니다. **되돌리기**를 누르고 80을 쓰세요.
        example: [kubectl expose deployment shop --port=8080]
      - when: last.changed && last.output.matches('^service/.* (exposed|created)') && !('services/shop' in objects)
        say:
          en: That Service has a different name. Press **Undo** and name it `shop`.
          ko: Service의 이름이 다릅니다. **되돌리기**를 누르고 이름을 `shop`으로 하세요.
        example: [kubectl expose deployment shop --port=80 --name=web]
      - when: last.output.contains('find port')
        say: {en: Nothing was created. Add `--port=80`., ko: 만들어지지 않았습니다. `--port=80`을 덧붙이세요.}
        example: [kubectl expose deployment shop]
  - id: visitors
    say:
      en: |
        Pods can reach a Service by name, as in `http://shop`. The `orrery/visitors` image simulates your customers.
        Every two seconds, it sends a request to the address you give it. `kubectl run` passes everything after `--` to
        the program in the image.
      ko: |
        Pod에서는 `http://shop`처럼 이름으로 Service에 접속할 수 있습니다. `orrery/visitors` 이미지가 방문자 역할을
        합니다. 주소 하나를 2초마다 요청합니다. `kubectl run`에서 `--` 뒤의 단어는 이미지의 프로그램에 전달됩니다.
    task:
      en: Let the visitors in and watch where their requests go.
      ko: visitors Pod를 실행하고 요청이 어디로 가는지 지켜보세요.
    type: ["kubectl run visitors --image=orrery/visitors -- http://shop"]
    until: traffic.visitors.ok >= 6
    mistakes:
      - when: last.changed && last.output.matches('^pod/.* created') && !('pods/visitors' in objects)
        say:
          en: That Pod has a different name. Press **Undo** and name it `visitors`.
          ko: Pod의 이름이 다릅니다. **되돌리기**를 누르고 이름을 `visitors`로 하세요.
        example: ["kubectl run visitor --image=orrery/visitors -- http://shop"]
      - when: traffic.visitors.failed > 0 && traffic.visitors.ok == 0
        say:
          en: The visitors are using the wrong address. Press **Undo** and end the command with `http://shop`.
          ko: 방문자가 다른 주소를 요청하고 있습니다. **되돌리기**를 누르고 명령 끝에 `http://shop`을 쓰세요.
        example: ["kubectl run visitors --image=orrery/visitors -- http://shpo"]
    then:
      en: |
        `200 OK` is how a web server reports success. The number after `×` counts the requests that a Pod has answered.
        Each request goes to a randomly chosen Pod, so the counts differ. A grey line leads to a Pod that has not been
        chosen lately.

        There are several types of Service. Yours has the default type, `ClusterIP`, which works only inside the
        cluster. Other types also accept connections from outside.
      ko: |
        `200 OK`는 웹 서버가 성공을 알리는 응답이고 `×` 뒤의 숫자는 그 Pod가 응답한 횟수입니다. 요청은 무작위로
        전달되므로 Pod마다 횟수가 다릅니다. 최근에 요청이 없었던 선은 회색입니다.

        Service에는 여러 유형이 있습니다. 지금 만든 것은 기본 유형인 `ClusterIP`로, 클러스터 안에서만 쓸 수 있습니다.
        외부 접속을 받는 유형도 있습니다.
  - id: endpoints
    details: [labels, address]
    say:
      en: "Each Pod that matches a Service's selector becomes an [[endpoint|endpoint]]: an address and a port."
      ko: Service가 찾은 Pod 하나하나를 [[endpoint]]라고 합니다. 주소와 포트로 이루어집니다.
    task: {en: Describe the Service., ko: Service의 상세 정보를 보세요.}
    type: [kubectl describe service shop]
    until: printed.contains(objects['pods/' + apps.shop.pods[0]].status.podIP)
    accepts: [[kubectl get endpointslices]]
    then:
      en: |
        Three lines matter here. `Selector` shows which Pods the Service is looking for, and `Endpoints` lists the ones
        it found. `TargetPort` is the port on the Pods that receives the connections.
      ko: |
        세 줄이 중요합니다. `Selector`는 어떤 Pod를 찾는지, `Endpoints`는 무엇을 찾았는지입니다. `TargetPort`는 연결을
        전달할 Pod 쪽의 포트입니다.
  - id: unlabel
    details: [labels]
    do: [save: {pods: apps.shop.pods}]
    say:
      en: "`kubectl label` changes labels. A minus sign after the key, as in `app-`, removes that label."
      ko: "`kubectl label`은 레이블을 바꿉니다. `app-`처럼 키 뒤에 빼기 기호를 쓰면 그 레이블을 없앱니다."
    question:
      ask:
        en: >-
          You remove the label from one of a Deployment's three Pods. Counting that one, how many Pods are running
          afterwards?
        ko: Deployment의 Pod 세 개 중 하나에서 레이블을 없앱니다. 그 Pod까지 합쳐 몇 개가 실행될까요?
      options:
        - text: {en: "Two: that Pod is stopped", ko: 두 개. 그 Pod는 멈춘다}
          right: "!saved.pods.all(pod, original['pods/' + pod])"
          why:
            en: A label does not keep a Pod running. It only determines which selectors match the Pod.
            ko: 레이블이 Pod를 실행시키는 것은 아닙니다. 어느 셀렉터에 선택되는지만 정합니다.
        - text: {en: "Three: nothing changes", ko: 세 개. 아무것도 달라지지 않는다}
          right: apps.shop.ready < 3
          why:
            en: The ReplicaSet uses the same label to count its Pods. It found only two, so it created another.
            ko: ReplicaSet도 이 레이블로 Pod를 셉니다. 두 개만 보여서 하나를 더 만들었습니다.
        - text: {en: "Four: a new one is added", ko: 네 개. 새 Pod가 하나 더 생긴다}
          right: apps.shop.ready == 3 && saved.pods.all(pod, original['pods/' + pod])
    task:
      en: Take one Pod out of the Service without deleting it. `kubectl get pods` lists the names.
      ko: Pod 하나를 삭제하지 않고 Service에서 빼세요. 이름은 `kubectl get pods`로 볼 수 있습니다.
    type: [kubectl label pod NAME app-]
    until: >-
      apps.shop.ready == 3 && objects.exists(key, key.startsWith('pods/shop-')
      && !(key.substring(5) in apps.shop.pods) && !has(objects[key].metadata.deletionTimestamp))
    solution: ["kubectl label pod ${{ apps.shop.pods[0] }} app-"]
    accepts: [["kubectl label pod ${{ apps.shop.pods[1] }} app=old --overwrite"]]
    mistakes:
      - when: last.output.contains('deployment.apps/') && last.line.contains('label')
        say:
          en: That changed the label on the Deployment itself, not on a Pod. Use `pod` followed by a Pod's name.
          ko: Pod가 아니라 Deployment 자체의 레이블을 바꿨습니다. `pod`와 Pod 이름을 쓰세요.
        example: [kubectl label deployment shop app-]
      - when: last.line.contains('delete') && last.ok
        say:
          en: That deleted the Pod, and a new one replaced it. This time, keep the Pod and remove only its label.
          ko: Pod가 삭제되고 새것으로 교체되었습니다. 이번에는 Pod는 두고 레이블만 없애세요.
        example: ["kubectl delete pod ${{ apps.shop.pods[0] }}"]
    then:
      en: |
        The Pod keeps running, but it no longer receives requests or belongs to the ReplicaSet. Labels are the only link
        between a Service and its Pods. Your colleague will now delete the stray Pod.
      ko: |
        그 Pod는 계속 실행되지만 요청을 받지 않고 어디에도 속하지 않습니다. Service와 Pod를 잇는 것은 레이블뿐입니다.
        레이블을 뗀 Pod는 동료가 삭제해 줍니다.
  - id: break
    do: [run: "kubectl delete pods -l 'pod-template-hash,app!=shop'"]
    say:
      en: Now introduce a typo in the Service. `kubectl set selector` replaces a Service's entire selector.
      ko: 이번에는 반대쪽인 Service의 셀렉터에 오타를 내 봅시다. `kubectl set selector`는 셀렉터 전체를 바꿉니다.
    question:
      ask:
        en: You set a Service's selector to a label that no Pod has. What happens?
        ko: Service의 셀렉터를 어느 Pod에도 없는 레이블로 바꾸면 어떻게 될까요?
      options:
        - text: {en: All requests to it are refused, ko: 모든 요청이 거부된다}
          right: traffic.visitors.blocked && size(apps.shop.pods) == 3
        - text: {en: kubectl reports the mistake, ko: kubectl이 실수를 알려 준다}
          right: objects['services/shop'].spec.selector.app == 'shop'
          why:
            en: A selector that matches nothing is allowed, because matching Pods might be created later.
            ko: 일치하는 Pod가 나중에 생길 수도 있으므로 아무것도 찾지 못하는 셀렉터도 허용됩니다.
        - text: {en: Pods with that label are created, ko: 그 레이블이 붙은 Pod가 생긴다}
          right: traffic.visitors.working
          why:
            en: A Service only looks for Pods. Creating them is a ReplicaSet's job.
            ko: Service는 Pod를 찾기만 합니다. Pod를 만드는 것은 ReplicaSet의 일입니다.
    task: {en: Break the selector., ko: 셀렉터를 망가뜨리세요.}
    type: [kubectl set selector service shop app=shpo]
    until: objects['services/shop'].spec.selector.app != 'shop' && traffic.visitors.blocked
    then:
      en: Every Pod is healthy, yet the shop is closed because the Service has no endpoints.
      ko: Pod는 모두 정상인데 쇼핑몰은 닫혔습니다. Service에 엔드포인트가 없기 때문입니다.
  - id: mend
    say: {en: Compare the selector with the Pods' labels., ko: 셀렉터를 Pod의 레이블과 비교해 보세요.}
    task: {en: Let the visitors reach the shop again., ko: 방문자가 다시 쇼핑몰에 접속할 수 있게 하세요.}
    until: objects['services/shop'].spec.selector.app == 'shop' && traffic.visitors.working
    hints:
      - en: The selector must be `app=shop`. Run `kubectl set selector` again with that label, or edit the Service.
        ko: 셀렉터는 `app=shop`이어야 합니다. `kubectl set selector`를 이 레이블로 다시 실행하거나 Service를 편집하세요.
    solution: [kubectl set selector service shop app=shop]
    accepts: [[kubectl delete service shop, kubectl expose deployment shop --port=80]]
    mistakes:
      - when: last.changed && last.output.contains('labeled')
        say:
          en: >-
            That relabelled the existing Pods, but new Pods get their labels from the template. Press **Undo** and fix
            the Service instead.
          ko: Pod를 바꿨지만 새 Pod는 템플릿의 레이블을 받습니다. **되돌리기**를 누르고 Service를 고치세요.
        example: [kubectl label pods -l app=shop app=shpo --overwrite]
  - id: repair
    do: [run: "kubectl patch service shop -p '{\"spec\":{\"ports\":[{\"port\":80,\"targetPort\":8080}]}}'"]
    begins: objects['services/shop'].spec.ports[0].targetPort == 8080 && traffic.visitors.blocked
    say:
      en: >-
        A colleague has tidied up the Service, and requests are being refused again. This time the selector is correct.
        Remember that you can change any object with `KUBE_EDITOR=nano kubectl edit KIND NAME`. In the editor, field
        names start with a lowercase letter, whereas `describe` capitalizes them.
      ko: >-
        동료가 Service를 손본 뒤 요청이 또 거부됩니다. 이번에는 셀렉터가 맞습니다. 어떤 오브젝트든
        `KUBE_EDITOR=nano kubectl edit KIND NAME`으로 고칠 수 있습니다. 필드 이름은 `describe`의 출력과 달리 소문자로
        시작합니다.
    task: {en: Find the cause and fix it., ko: 원인을 찾아 복구하세요.}
    until: traffic.visitors.working
    hints:
      - en: Run `kubectl describe service shop`. Which port on the Pods do the connections go to?
        ko: "`kubectl describe service shop`을 실행해 보세요. 연결이 Pod의 몇 번 포트로 가나요?"
      - en: nginx listens on port 80. Correct `targetPort` with `KUBE_EDITOR=nano kubectl edit service shop`.
        ko: nginx는 80번 포트를 씁니다. `KUBE_EDITOR=nano kubectl edit service shop`으로 `targetPort`를 고치세요.
    solution: [kubectl delete service shop, kubectl expose deployment shop --port=80]
    accepts: [["kubectl get service shop -o yaml | sed s/8080/80/ | kubectl replace -f -"]]
    mistakes:
      - when: last.output.matches('pod .* deleted')
        say:
          en: New Pods have started, but they are no different from the old ones. The problem is in the Service.
          ko: 새 Pod가 시작되었지만 이전 Pod와 똑같습니다. 원인은 Service에 있습니다.
        example: [kubectl delete pods -l app=shop]
    then:
      en: The Service had endpoints, but they pointed to a port where nothing was listening.
      ko: 엔드포인트는 있었지만 그 포트에서 연결을 받는 프로그램이 없었습니다.
debrief:
  en: |
    - Labels mark objects. An object matches a selector if it has every label in that selector.
    - A Service provides a stable name and address for the ready Pods that match its selector.
    - When a Service does not respond, describe it. If it has no endpoints, check the selector and whether the Pods are
      ready. If it does have endpoints, check `targetPort`.
  ko: |
    - 레이블은 오브젝트에 붙이는 표시이고, 셀렉터는 거기 적힌 레이블을 모두 가진 오브젝트를 찾습니다.
    - Service는 셀렉터로 찾은 준비된 Pod들의 변하지 않는 이름과 주소입니다.
    - Service가 응답하지 않으면 describe로 보세요. 엔드포인트가 없으면 셀렉터와 Pod의 준비 상태를, 있으면 `targetPort`를
      확인합니다.
