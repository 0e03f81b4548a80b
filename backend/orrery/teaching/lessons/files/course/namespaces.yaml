format: exercise/1
id: namespaces
title: {en: Namespaces and access, ko: 네임스페이스와 접근 권한}
task:
  en: Set up a test copy of the shop and give a program access to just that copy.
  ko: 쇼핑몰의 테스트용 복사본을 만들고, 프로그램이 그곳에서만 일하게 합니다.
topic: architecture
level: 1
minutes: 14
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
          replicas: 1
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
    - wait: apps.shop.ready == 1
steps:
  - id: all
    details: [namespace, access]
    say:
      en: |
        Pods, Deployments and most other objects live in a [[namespace|namespace]], much like files in a directory. So
        far, everything you have created has gone into the `default` namespace. The `-A` option lists objects in all
        namespaces.
      ko: |
        파일이 디렉터리에 들어 있듯이 Pod, Deployment를 비롯한 대부분의 오브젝트는 [[namespace]]에 들어 있습니다.
        지금까지 만든 것은 모두 `default` 네임스페이스에 들어갔습니다. `-A` 옵션은 모든 네임스페이스를 조회합니다.
    task: {en: List the Pods in all namespaces., ko: 모든 네임스페이스의 Pod를 조회하세요.}
    type: [kubectl get pods -A]
    until: printed.contains('kube-scheduler')
    accepts: [[kubectl get pods -n kube-system]]
    then:
      en: |
        In this cluster, most of Kubernetes' own programs run as Pods in `kube-system`, while the kubelet runs directly
        on each node. You already know two of the programs in the list: `kube-apiserver` and `kube-scheduler`. The
        lecture that follows this course explains the others.
      ko: |
        이 클러스터에서 쿠버네티스 자체의 프로그램은 대부분 `kube-system`에서 Pod로 실행되고, kubelet은 노드에서 직접
        실행됩니다. 목록의 `kube-apiserver`와 `kube-scheduler`는 이미 배웠습니다. 나머지는 코스 뒤의 강의에서
        설명합니다.
  - id: create
    say:
      en: You want to try out changes on a separate copy of the shop without affecting the real one.
      ko: 실제 쇼핑몰과 분리된 복사본에서 변경 사항을 시험해 보려고 합니다.
    task: {en: Create a namespace named `test`., ko: 이름이 `test`인 네임스페이스를 만드세요.}
    type: [kubectl create namespace NAME]
    until: "'namespaces/test' in objects"
    solution: [kubectl create namespace test]
  - id: copy
    say:
      en: The `-n` option tells a command which namespace to work in.
      ko: "`-n` 옵션은 명령이 어느 네임스페이스에서 동작할지 정합니다."
    question:
      ask:
        en: A Deployment named `shop` exists in `default`. You apply the same file in `test`. What happens?
        ko: "`default`에 `shop` Deployment가 있습니다. 같은 파일을 `test`에 적용하면 어떻게 될까요?"
      options:
        - text: {en: "An error: the name is taken", ko: 이름이 이미 있다는 오류가 난다}
          right: "!('deployments/test/shop' in objects)"
          why:
            en: A name only has to be unique among objects of the same kind in the same namespace.
            ko: 이름은 한 네임스페이스 안에서 같은 종류끼리만 겹치지 않으면 됩니다.
        - text: {en: The shop moves over to `test`, ko: 쇼핑몰이 `test`로 옮겨 간다}
          right: "!('deployments/shop' in objects)"
          why:
            en: Objects never move between namespaces. The command does not even look at `default`.
            ko: 오브젝트는 네임스페이스를 옮기지 않습니다. 이 명령은 `default`를 보지도 않습니다.
        - text: {en: A second shop starts there, ko: 그곳에 두 번째 쇼핑몰이 생긴다}
          right: "'deployments/shop' in objects && 'deployments/test/shop' in objects"
    task: {en: Apply the shop's manifest in `test`., ko: 쇼핑몰의 매니페스트를 `test`에 적용하세요.}
    type: [kubectl apply -f shop.yaml -n test]
    until: objects['deployments/test/shop'].status.readyReplicas == 1
    mistakes:
      - when: last.output.contains('unchanged') && !last.line.contains('test')
        say:
          en: Without `-n test`, the file was applied in `default`, where the shop already exists.
          ko: "`-n test`가 없어서 쇼핑몰이 이미 있는 `default`에 적용되었습니다."
        example: [kubectl apply -f shop.yaml]
    then:
      en: "`kubectl get pods` still shows one Pod. When an object seems to be missing, check the namespace first."
      ko: "`kubectl get pods`에는 여전히 Pod가 하나만 나옵니다. 오브젝트가 안 보이면 네임스페이스부터 확인하세요."
  - id: account
    say:
      en: |
        The API server checks who sent each request. As the administrator, you can do anything. A program that tests the
        shop should have its own identity, called a [[service-account]].
      ko: |
        API 서버는 요청마다 누가 보냈는지 확인합니다. 지금 사용자는 무엇이든 할 수 있는 관리자입니다. 쇼핑몰을
        테스트하는 프로그램에는 별도의 신원인 [[service-account]]를 줘야 합니다.
    task: {en: Create the ServiceAccount `tester` in `test`., ko: "`test`에 `tester` ServiceAccount를 만드세요."}
    type: [kubectl create serviceaccount tester -n test]
    until: "'serviceaccounts/test/tester' in objects"
    mistakes:
      - when: "'serviceaccounts/tester' in objects"
        say: &in-default
          en: That was created in `default`. Press **Undo** and add `-n test`.
          ko: "`default`에 만들어졌습니다. **되돌리기**를 누르고 `-n test`를 덧붙이세요."
        example: [kubectl create serviceaccount tester]
  - id: forbidden
    say:
      en: |
        With `--as`, an administrator can send a request as someone else. A ServiceAccount's full name has the form
        `system:serviceaccount:NAMESPACE:NAME`.
      ko: |
        관리자는 `--as`로 다른 신원인 것처럼 요청을 보낼 수 있습니다. ServiceAccount의 전체 이름은
        `system:serviceaccount:NAMESPACE:NAME` 형식입니다.
    question:
      ask:
        en: Can a new ServiceAccount list the Pods in its own namespace?
        ko: 새로 만든 ServiceAccount는 자기 네임스페이스의 Pod를 조회할 수 있을까요?
      options:
        - text: {en: "Yes, reading is always allowed there", ko: "네, 그곳에서 읽기는 항상 허용된다"}
          right: &may-list can['system:serviceaccount:test:tester']['list pods test']
          why:
            en: >-
              Being in a namespace does not grant any permissions. Anything that has not been explicitly allowed is
              forbidden.
            ko: 네임스페이스 자체는 아무 권한도 주지 않습니다. 허용하지 않은 것은 금지됩니다.
        - text: {en: "No, it must be given permission first", ko: "아니요, 먼저 허용해 줘야 한다"}
          right: "!can['system:serviceaccount:test:tester']['list pods test']"
    task: {en: List the Pods as the tester., ko: tester의 신원으로 Pod를 조회하세요.}
    type: ["kubectl get pods -n test --as=system:serviceaccount:test:tester"]
    until: printed.contains('Forbidden') || printed.matches('(?m)^no\\b')
    accepts: [["kubectl auth can-i list pods -n test --as=system:serviceaccount:test:tester"]]
    then:
      en: >-
        The error lists every part of a permission: the user, the verb, the kind and the namespace. It also mentions an
        API group, which is a family of related kinds. Pods belong to the group whose name is empty (`""`).
      ko: >-
        오류 메시지에 권한의 네 요소인 신원(누가), 동사, 종류, 네임스페이스가 모두 나옵니다. API group은 종류가 속한
        묶음인데, Pod가 속한 묶음은 이름이 없어 `""`로 나옵니다.
  - id: role
    say:
      en: |
        A [[role]] lists which verbs are allowed on which resources (kinds of object). The verb `get` reads one object,
        and `list` reads them all. Other verbs include `create`, `update` and `delete`.
      ko: |
        [[role]]은 어떤 종류(여기서는 resource라고 부릅니다)에 어떤 동사를 허용할지 나열합니다. `get`은 오브젝트 하나를,
        `list`는 전체 목록을 읽는 동사입니다. `create`, `update`, `delete` 같은 동사도 있습니다.
    task: {en: Create a Role that allows reading Pods., ko: Pod를 읽을 수 있는 Role을 만드세요.}
    type: ["kubectl create role pod-access --verb=get,list --resource=pods -n test"]
    until: objects['roles/test/pod-access'].rules.exists(rule, 'list' in rule.verbs && 'pods' in rule.resources)
    mistakes:
      - when: "'roles/pod-access' in objects"
        say: *in-default
        example: ["kubectl create role pod-access --verb=get,list --resource=pods"]
    then: {en: A Role does not say who gets these permissions., ko: Role에는 누구를 위한 것인지가 적혀 있지 않습니다.}
  - id: binding
    say:
      en: >-
        A [[role-binding]] grants a Role to someone. The `--serviceaccount` option takes a value of the form
        `NAMESPACE:NAME`.
      ko: >-
        [[role-binding]]이 Role을 누군가에게 부여합니다. `--serviceaccount` 옵션에는 `NAMESPACE:NAME` 형식으로 적습니다.
    task: {en: Grant the Role to the tester., ko: tester에게 Role을 부여하세요.}
    type: ["kubectl create rolebinding tester --role=pod-access --serviceaccount=test:tester -n test"]
    until: *may-list
    mistakes:
      - when: "'rolebindings/tester' in objects"
        say: *in-default
        example: ["kubectl create rolebinding tester --role=pod-access --serviceaccount=test:tester"]
    then:
      en: Now `kubectl get pods -n test --as=system:serviceaccount:test:tester` works.
      ko: 이제 `kubectl get pods -n test --as=system:serviceaccount:test:tester`가 동작합니다.
  - id: elsewhere
    say:
      en: "`kubectl auth can-i` answers yes or no without carrying out the request."
      ko: "`kubectl auth can-i`는 요청을 실제로 수행하지 않고 yes나 no로만 답합니다."
    question:
      ask:
        en: A RoleBinding in `test` lets someone list Pods. Can they list the Pods in `default` too?
        ko: "`test`의 RoleBinding으로 Pod 조회 권한을 받았습니다. `default`의 Pod도 조회할 수 있을까요?"
      options:
        - text: {en: "No, it applies only in its namespace", ko: "아니요, 그 네임스페이스에서만 유효하다"}
          right: "!can['system:serviceaccount:test:tester']['list pods default']"
        - text: {en: "Yes, the Role allows it for all Pods", ko: "네, Role이 모든 Pod에 허용한다"}
          right: can['system:serviceaccount:test:tester']['list pods default']
          why:
            en: A RoleBinding grants permissions only in its own namespace.
            ko: RoleBinding은 자기가 속한 네임스페이스에서만 권한을 줍니다.
    task:
      en: Check the tester's access to the real shop's namespace.
      ko: 실제 쇼핑몰의 네임스페이스에 대한 tester의 권한을 확인하세요.
    type: ["kubectl auth can-i list pods -n default --as=system:serviceaccount:test:tester"]
    until: printed.contains('Forbidden') || printed.matches('(?m)^no\\b')
    mistakes:
      - when: last.output.startsWith('yes')
        say:
          en: That checked either your own permissions or the `test` namespace. Use both `-n default` and `--as`.
          ko: 관리자 자신이나 `test`에 대해 물었습니다. `-n default`와 `--as`를 모두 쓰세요.
        example: [kubectl auth can-i list pods -n default]
  - id: break
    say:
      en: The permission depends on both the Role and the RoleBinding. Now remove one of them.
      ko: 권한에는 Role과 RoleBinding이 모두 필요합니다. 이번에는 그중 하나를 없애 봅시다.
    task: {en: Delete the Role., ko: Role을 삭제하세요.}
    type: [kubectl delete role pod-access -n test]
    until: "!('roles/test/pod-access' in objects)"
    then:
      en: The RoleBinding is still there, but it refers to a Role that does not exist, so it grants nothing.
      ko: RoleBinding은 남아 있지만 없는 Role을 가리키므로 아무것도 허용하지 않습니다.
  - id: repair
    say:
      en: >-
        The tester is locked out. It also needs a new permission: its latest test deletes a Pod to see whether the shop
        recovers.
      ko: tester가 아무것도 못 하게 되었습니다. 게다가 새 테스트는 쇼핑몰이 회복하는지 보려고 Pod를 삭제하기도 합니다.
    task:
      en: Let the tester list and delete Pods in `test`. It must not be able to read Secrets or touch Pods in `default`.
      ko: >-
        tester가 `test`의 Pod를 조회하고 삭제할 수 있게 하세요. Secret을 읽거나 `default`의 Pod를 건드릴 수는 없어야
        합니다.
    until: >-
      ['list pods test', 'delete pods test'].all(each, can['system:serviceaccount:test:tester'][each])
      && !['get secrets test', 'list secrets test', 'delete pods default'].exists(each,
      can['system:serviceaccount:test:tester'][each])
    hints:
      - en: The RoleBinding still refers to a Role named `pod-access`.
        ko: RoleBinding은 여전히 `pod-access`라는 이름의 Role을 가리키고 있습니다.
      - en: Create that Role again in `test`, with one extra verb.
        ko: "`test`에 그 Role을 동사 하나를 더해 다시 만드세요."
    solution: ["kubectl create role pod-access --verb=get,list,delete --resource=pods -n test"]
    accepts:
      - - kubectl create role other --verb=list,delete --resource=pods -n test
        - kubectl create rolebinding other --role=other --serviceaccount=test:tester -n test
    mistakes:
      - when: >-
          ['get secrets test', 'list secrets test'].exists(each, can['system:serviceaccount:test:tester'][each])
        say:
          en: Now the tester can read Secrets too. Press **Undo** and allow only what it needs.
          ko: tester가 Secret까지 읽을 수 있게 되었습니다. **되돌리기**를 누르고 필요한 것만 허용하세요.
        example: ["kubectl create rolebinding all --clusterrole=admin --serviceaccount=test:tester -n test"]
      - when: *may-list
        say:
          en: The tester can list Pods, but not delete them. Press **Undo** and add that verb.
          ko: tester가 Pod를 조회할 수는 있지만 삭제하지는 못합니다. **되돌리기**를 누르고 그 동사를 추가하세요.
        example: ["kubectl create role pod-access --verb=get,list --resource=pods -n test"]
      - when: "'roles/pod-access' in objects"
        say: *in-default
        example: ["kubectl create role pod-access --verb=list,delete --resource=pods"]
    then:
      en: When the tests are over, `kubectl delete namespace test` removes the namespace and everything in it.
      ko: 테스트가 끝나면 `kubectl delete namespace test`로 네임스페이스와 그 안의 모든 것을 없앨 수 있습니다.
debrief:
  en: |
    - Namespaces keep names and permissions separate. `-n` selects one namespace, and `-A` shows them all.
    - A ServiceAccount is a program's identity.
    - A Role lists what is allowed, and a RoleBinding grants it to someone. Everything else is forbidden.
    - `kubectl auth can-i` with `--as` checks someone else's permissions.
  ko: |
    - 네임스페이스는 이름과 권한을 나눕니다. `-n`으로 하나를 고르고 `-A`로 전체를 봅니다.
    - ServiceAccount는 프로그램의 신원입니다.
    - Role은 허용할 일을 나열하고 RoleBinding은 이를 누군가에게 부여합니다. 나머지는 모두 금지됩니다.
    - `kubectl auth can-i`에 `--as`를 붙여 다른 신원의 권한을 확인합니다.
