format: exercise/1
id: configuration
title: {en: Configuration and Secrets, ko: 설정과 Secret}
task:
  en: Pass settings to the shop and a password to its database.
  ko: 쇼핑몰에 설정을, 데이터베이스에 비밀번호를 줍니다.
topic: workloads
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
        EOF
        cat > db.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: db
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: db
          template:
            metadata:
              labels:
                app: db
            spec:
              containers:
              - name: postgres
                image: postgres:17
        EOF
        kubectl apply -f shop.yaml
    - wait: apps.shop.ready == 2
steps:
  - id: configmap
    details: [config]
    say:
      en: |
        You want to use the same image in every country, so settings such as the currency have to be kept outside it. A
        [[configmap]] is an object that stores settings as keys and values. `--from-literal` adds one key and its value.
      ko: |
        같은 이미지를 어느 나라에서나 쓰려면 화폐 단위 같은 설정은 이미지 밖에 있어야 합니다. [[configmap]]은 설정을
        키와 값으로 담는 오브젝트입니다. `--from-literal`로 키와 값 한 쌍을 줍니다.
    task: {en: Create a ConfigMap named `settings`., ko: 이름이 `settings`인 ConfigMap을 만드세요.}
    type: [kubectl create configmap settings --from-literal=CURRENCY=EUR]
    until: objects['configmaps/settings'].data.CURRENCY == 'EUR'
    mistakes:
      - when: "'configmaps/settings' in objects"
        say:
          en: >-
            The ConfigMap exists, but it does not contain `CURRENCY=EUR`. Press **Undo** and check your capitalization.
          ko: ConfigMap은 생겼지만 `CURRENCY=EUR`이 없습니다. **되돌리기**를 누르고 대문자에 주의해 다시 입력하세요.
        example: [kubectl create configmap settings --from-literal=currency=EUR]
    then: {en: No Pod uses it yet., ko: 아직은 어느 Pod도 이것을 쓰지 않습니다.}
  - id: use
    say:
      en: |
        Many programs read their settings from [[variable|environment variables]], which are named values that a program
        receives when it starts. `kubectl set env` adds these variables to a Deployment's template.
      ko: |
        많은 프로그램이 [[variable]], 곧 시작할 때 받는 이름 붙은 값에서 설정을 읽습니다. `kubectl set env`는
        Deployment의 템플릿에 환경 변수를 적어 넣습니다.
    task: {en: Pass the ConfigMap's values to the shop., ko: ConfigMap의 값을 쇼핑몰에 전달하세요.}
    type: [kubectl set env deployment/shop --from=configmap/settings]
    until: >-
      apps.shop.ready == 2 && size(apps.shop.pods) == 2 && apps.shop.pods.all(pod,
      objects['pods/' + pod].spec.containers.exists(each, has(each.envFrom) || has(each.env[0].valueFrom)))
    mistakes:
      - when: has(objects['deployments/shop'].spec.template.spec.containers[0].env[0].value)
        say:
          en: That wrote the value itself into the template. Press **Undo** and use `--from` to refer to the ConfigMap.
          ko: 값을 템플릿에 직접 적었습니다. **되돌리기**를 누르고 `--from`으로 ConfigMap을 참조하세요.
        example: [kubectl set env deployment/shop CURRENCY=EUR]
    then:
      en: The template changed, so a rollout replaced the Pods.
      ko: 템플릿이 바뀌었으므로 롤아웃이 Pod를 교체했습니다.
  - id: look
    say:
      en: >-
        `printenv` prints a variable. If you use `deployment/shop` instead of a Pod name, kubectl picks one of the
        Deployment's Pods.
      ko: printenv는 환경 변수를 출력합니다. Pod 이름 대신 `deployment/shop`을 쓰면 kubectl이 그 Pod 중 하나를 고릅니다.
    task: {en: Check the value inside a container., ko: 컨테이너 안에서 값을 확인하세요.}
    type: [kubectl exec deployment/shop -- printenv CURRENCY]
    until: printed.matches('(?m)^(CURRENCY=)?EUR')
    accepts: [["kubectl exec ${{ apps.shop.pods[0] }} -- env"], [kubectl exec -it deploy/shop -- sh, printenv CURRENCY]]
  - id: change
    say: {en: The shop is moving to Korea., ko: 쇼핑몰이 한국으로 옮겨 갑니다.}
    question:
      ask:
        en: You change a value in a ConfigMap. What happens to the corresponding variable in the running Pods?
        ko: ConfigMap의 값을 바꾸면 실행 중인 Pod의 환경 변수는 어떻게 될까요?
      options:
        - text: {en: It changes immediately, ko: 곧바로 새 값이 된다}
          right: files.shop['/proc/1/environ'].contains('KRW')
          why:
            en: A program receives its variables once, when it starts. Kubernetes cannot change them afterwards.
            ko: 프로그램은 환경 변수를 시작할 때 한 번만 받습니다. 그 뒤에는 쿠버네티스도 바꿀 수 없습니다.
        - text: {en: It still has the old value, ko: 이전 값이 그대로 남는다}
          right: files.shop['/proc/1/environ'].contains('EUR') && apps.shop.pods.all(pod, original['pods/' + pod])
        - text: {en: A rollout replaces the Pods, ko: 롤아웃이 Pod를 교체한다}
          right: "!apps.shop.pods.all(pod, original['pods/' + pod])"
          why:
            en: >-
              The template only refers to the ConfigMap by name. The template itself has not changed, so no rollout
              starts.
            ko: 템플릿에는 ConfigMap의 이름만 있습니다. 템플릿이 그대로이므로 롤아웃은 시작되지 않습니다.
    task:
      en: In the ConfigMap, change `EUR` to `KRW`. Then save and quit.
      ko: ConfigMap에서 `EUR`을 `KRW`로 바꾼 뒤 저장하고 종료하세요.
    type: [KUBE_EDITOR=nano kubectl edit configmap settings]
    until: objects['configmaps/settings'].data.CURRENCY == 'KRW'
    solution: [kubectl delete configmap settings, kubectl create configmap settings --from-literal=CURRENCY=KRW]
    then:
      en: The picture shows `KRW` in the ConfigMap, but the Pods still have `EUR`.
      ko: 그림을 보면 ConfigMap은 `KRW`인데 Pod는 아직 `EUR`입니다.
  - id: restart
    say:
      en: >-
        Only new containers pick up the new value. To replace the old containers, start a rollout with
        `kubectl rollout restart`.
      ko: 새 값은 새로 시작한 컨테이너만 읽습니다. `kubectl rollout restart`는 이럴 때 롤아웃을 시작합니다.
    task: {en: Replace the Pods., ko: Pod를 교체하세요.}
    type: [kubectl rollout restart deployment/shop]
    until: apps.shop.ready == 2 && !apps.shop.pods.exists(pod, original['pods/' + pod])
    accepts: [[kubectl delete pods -l app=shop]]
  - id: secret
    say:
      en: |
        The shop needs a database, and the database needs a password. Passwords belong in a [[secret]], which works like
        a ConfigMap but has separate access permissions. `generic` creates an ordinary Secret, whose type is shown as
        `Opaque`.
      ko: |
        쇼핑몰에는 데이터베이스가, 데이터베이스에는 비밀번호가 필요합니다. 비밀번호는 [[secret]]에 넣습니다. ConfigMap과
        비슷하지만 접근 권한을 따로 관리합니다. `generic`은 일반 Secret을 만들며 유형은 `Opaque`로 표시됩니다.
    task: {en: Create a Secret named `db-login`., ko: 이름이 `db-login`인 Secret을 만드세요.}
    type: [kubectl create secret generic db-login --from-literal=password=tulip-42]
    until: objects['secrets/db-login'].data.password == 'dHVsaXAtNDI='
    mistakes:
      - when: "'secrets/db-login' in objects"
        say:
          en: The Secret exists, but its key or value is different. Press **Undo** and use `password=tulip-42`.
          ko: Secret은 생겼지만 키나 값이 다릅니다. **되돌리기**를 누르고 `password=tulip-42`를 쓰세요.
        example: [kubectl create secret generic db-login --from-literal=pass=tulip-42]
    then:
      en: >-
        The Secret has a single key, `password`. `kubectl describe secret db-login` lists the keys without their values.
      ko: 키는 `password` 하나입니다. `kubectl describe secret db-login`은 값은 빼고 키만 보여 줍니다.
  - id: decode
    say:
      en: |
        `kubectl get secret db-login -o yaml` shows the password as `dHVsaXAtNDI=`. That is base64, a way of writing any
        data using letters, digits and a few symbols.
      ko: |
        `kubectl get secret db-login -o yaml`로 보면 비밀번호가 `dHVsaXAtNDI=`로 나옵니다. 임의의 데이터를 글자, 숫자,
        몇 가지 기호로 적는 방식인 base64입니다.
    question:
      ask:
        en: Someone has permission to read a Secret. What else do they need to find out the password?
        ko: Secret을 읽을 수 있는 사람이 비밀번호를 알아내려면 무엇이 더 필요할까요?
      options:
        - text: {en: The cluster's encryption key, ko: 클러스터의 암호화 키}
          right: "!printed.contains('tulip-42')"
          why:
            en: base64 is not encryption. It has no key, and anybody can reverse it.
            ko: base64는 암호화가 아닙니다. 키가 없고 누구나 되돌릴 수 있습니다.
        - text: {en: Just an ordinary shell command, ko: 평범한 셸 명령 하나}
          right: printed.contains('tulip-42')
    task: {en: Try to decode it., ko: 디코딩해 보세요.}
    type: [echo dHVsaXAtNDI= | base64 --decode]
    until: printed.contains('tulip-42')
    then:
      en: >-
        Treat a Secret's manifest as carefully as the password itself. Anyone who can create Pods in the same
        [[namespace|namespace]] (group of objects) can also read the Secret by passing it to a Pod. Chapter 11 shows how
        to restrict access.
      ko: >-
        그러니 Secret의 매니페스트는 비밀번호와 똑같이 다루세요. 같은 [[namespace]](오브젝트의 그룹)에 Pod를 만들 수
        있는 사람도 그 Pod에 Secret을 전달해 값을 읽을 수 있습니다. 접근 권한을 제한하는 방법은 11장에서 배웁니다.
  - id: break
    say:
      en: "`db.yaml` describes a Deployment that runs the PostgreSQL database. It does not mention the password yet."
      ko: "`db.yaml`은 PostgreSQL 데이터베이스의 Deployment입니다. 아직 비밀번호는 적혀 있지 않습니다."
    task:
      en: >-
        Apply the file. The Pod shows `ContainerCreating` while the image is being pulled. Once the container has
        exited, read its log to see what is missing.
      ko: >-
        이 파일을 적용하세요. 이미지를 내려받는 동안 Pod는 `ContainerCreating` 상태입니다. 컨테이너가 끝나면 로그에서
        무엇이 빠졌는지 읽어 보세요.
    type: [kubectl apply -f db.yaml, kubectl logs deployment/db]
    until: printed.contains('POSTGRES_PASSWORD')
    solution: [kubectl apply -f db.yaml, sleep 15, kubectl logs deployment/db]
    then:
      en: >-
        The program expects the password in the `POSTGRES_PASSWORD` variable. The log's advice about Docker applies only
        outside Kubernetes.
      ko: >-
        프로그램은 `POSTGRES_PASSWORD` 환경 변수로 비밀번호를 받으려고 합니다. Docker에 관한 안내는 쿠버네티스 없이
        실행할 때의 이야기입니다.
  - id: repair
    say:
      en: |
        This is how a manifest sets a container's variable from a Secret. Replace `NAME` with the Secret's name and
        `KEY` with one of its keys. Your file already has the `image` line, so add only the lines below it. In
        `db.yaml`, indent `env` by eight spaces so that it lines up with `image`.

        ```
        image: postgres:17
        env:
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              name: NAME
              key: KEY
        ```
      ko: |
        매니페스트에서는 다음과 같이 Secret의 값을 컨테이너의 환경 변수로 줍니다. `NAME` 자리에는 Secret 이름을, `KEY`
        자리에는 그 Secret의 키를 씁니다. `image` 줄은 파일에 이미 있으므로 그 아래 줄만 추가합니다. `env`는 `image`와
        같은 칸에서 시작합니다. `db.yaml`에서는 공백 여덟 칸 뒤입니다.

        ```
        image: postgres:17
        env:
        - name: POSTGRES_PASSWORD
          valueFrom:
            secretKeyRef:
              name: NAME
              key: KEY
        ```
    task:
      en: Get the database running with the password from your Secret.
      ko: Secret에 있는 비밀번호로 데이터베이스가 실행되게 하세요.
    until: >-
      apps.db.ready == 1 && size(apps.db.pods) == 1 && apps.db.restarts == 0
      && objects['pods/' + apps.db.pods[0]].spec.containers[0].env.exists(each,
      each.name == 'POSTGRES_PASSWORD' && each.valueFrom.secretKeyRef.name == 'db-login')
    hints:
      - en: Use `nano db.yaml` to add the `env` block at the end of the file. Then apply the file.
        ko: "`nano db.yaml`로 파일 끝에 `env` 블록을 추가한 뒤 적용하세요."
      - en: The variable is `POSTGRES_PASSWORD`, the Secret is `db-login`, and its key is `password`.
        ko: 환경 변수는 `POSTGRES_PASSWORD`, Secret은 `db-login`, 키는 `password`입니다.
    solution:
      - |
        cat >> db.yaml <<EOF
                env:
                - name: POSTGRES_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: db-login
                      key: password
        EOF
      - kubectl apply -f db.yaml
    accepts: [[kubectl set env deployment/db --from=secret/db-login --prefix=POSTGRES_]]
    mistakes:
      - when: objects['deployments/db'].spec.template.spec.containers[0].env.exists(each, has(each.value))
        say:
          en: >-
            Now anyone who can read the Deployment can see the password. Press **Undo** and refer to the Secret instead.
          ko: Deployment를 읽는 사람은 누구나 비밀번호를 보게 됩니다. **되돌리기**를 누르고 Secret을 참조하세요.
        example: [kubectl set env deployment/db POSTGRES_PASSWORD=tulip-42]
      - when: >-
          !objects['deployments/db'].spec.template.spec.containers[0].env.exists(each, each.name == 'POSTGRES_PASSWORD')
        say:
          en: The container receives a variable, but its name is wrong. The program expects `POSTGRES_PASSWORD`.
          ko: 환경 변수는 전달되지만 이름이 다릅니다. 프로그램은 `POSTGRES_PASSWORD`만 읽습니다.
        example: [kubectl set env deployment/db --from=secret/db-login]
      - when: >-
          apps.db.pods.exists(pod,
          objects['pods/' + pod].status.containerStatuses[0].state.waiting.reason == 'CreateContainerConfigError')
        say:
          en: The kubelet cannot find the Secret or the key you specified. They should be `db-login` and `password`.
          ko: >-
            지정한 Secret이나 키를 kubelet이 찾지 못했습니다. Secret 이름은 `db-login`, 키는 `password`로 적어야 합니다.
        example:
          - kubectl delete secret db-login
          - kubectl create secret generic db-login --from-literal=password=x
          - kubectl set env deployment/db --from=secret/db-login --prefix=POSTGRES_; kubectl delete secret db-login
          - kubectl rollout restart deployment/db
    then:
      en: The manifest refers to the Secret but does not contain the password, so you can share it safely.
      ko: 매니페스트에는 Secret의 이름만 있고 비밀번호는 없습니다. 그래서 안심하고 공유할 수 있습니다.
debrief:
  en: |
    - Settings belong in a ConfigMap, and passwords belong in a Secret.
    - Containers can receive them as environment variables or as files.
    - Environment variables are not updated until the container is replaced, so use `kubectl rollout restart` after a
      change.
    - Anyone who can read a Secret, or create Pods in its [[namespace|namespace]], can see its values.
  ko: |
    - 설정은 ConfigMap에, 비밀번호는 Secret에 넣습니다.
    - 컨테이너는 이를 환경 변수로 받습니다. 파일로 받을 수도 있습니다.
    - 바뀐 값은 새 컨테이너의 환경 변수에만 반영됩니다. `kubectl rollout restart`를 쓰세요.
    - Secret을 읽거나 같은 [[namespace]]에 Pod를 만들 수 있으면 누구나 값을 알아낼 수 있습니다.
