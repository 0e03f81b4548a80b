format: exercise/1
id: yaml
title: {en: YAML and desired state, ko: YAML과 원하는 상태}
task:
  en: Describe the shop in a file and let the cluster build it.
  ko: 쇼핑몰을 파일에 적어 두면 클러스터가 그대로 만들어 줍니다.
topic: workloads
level: 1
minutes: 14
show: nodes
start:
  cluster: small
  do:
    - run: |
        rm *.yaml; cat > shop.yaml <<EOF
        apiVersion: v1
        kind: Pod
        metadata:
          name: shop
        spec:
          containers:
          - name: web
            image: nginx:1.27
        EOF
steps:
  - id: file
    details: [image]
    say:
      en: |
        Typed commands are soon forgotten, so teams describe each object in a file that they can keep and share. Such a
        file is called a [[manifest|manifest]], and it is written in [[yaml]].

        Three rules are enough for now. A field is a line of the form `KEY: VALUE`, with a space after the colon.
        Indented lines belong to the key above them. A dash starts a list item. The dash may line up with the key above
        it instead of being indented.
      ko: |
        입력한 명령은 금방 잊힙니다. 그래서 팀에서는 오브젝트를 파일에 적어 보관하고 공유합니다. 이런 파일을
        [[manifest]]라고 하며 형식은 [[yaml]]입니다.

        지금은 규칙 세 가지만 알면 됩니다. `KEY: VALUE` 한 줄이 필드 하나이고, 콜론 뒤에는 공백이 있어야 합니다. 들여 쓴
        줄은 위에 있는 키에 속합니다. 대시는 목록의 항목을 시작하며, 키 바로 아래에 들여쓰기 없이 써도 됩니다.
    task: {en: Read the shop's manifest., ko: 쇼핑몰의 매니페스트를 읽어 보세요.}
    type: [cat shop.yaml]
    until: "printed.contains('kind: Pod')"
    accepts: [[less shop.yaml]]
    then:
      en: |
        - `kind` is the type of object, and `apiVersion` is the version of that type's format.
        - `metadata` contains the object's name.
        - [[spec]] describes what you want: in this case, a list with one container named `web`.
      ko: |
        - `kind`는 오브젝트의 종류이고, `apiVersion`은 그 종류의 필드 형식 중 어느 버전을 쓰는지 나타냅니다.
        - `metadata`에는 오브젝트의 이름이 있습니다.
        - [[spec]]에는 원하는 내용을 적습니다. 여기서는 `web`이라는 컨테이너 하나가 든 목록입니다.
  - id: apply
    say:
      en: >-
        The nodes are empty because the cluster has not seen the file yet. Send it with `kubectl apply`, putting the
        file name after `-f`.
      ko: >-
        클러스터는 아직 파일을 보지 못했으므로 노드가 비어 있습니다. `kubectl apply`로 파일을 보냅니다. `-f` 뒤에 파일
        이름을 씁니다.
    task: {en: Apply the manifest., ko: 매니페스트를 적용하세요.}
    type: [kubectl apply -f shop.yaml]
    until: objects['pods/shop'].status.containerStatuses[0].ready
    accepts: [[kubectl create -f shop.yaml], [cat shop.yaml | kubectl apply -f -]]
  - id: again
    say:
      en: >-
        The shop is running, just as it was after `kubectl run`. You will see the difference when you repeat the
        command.
      ko: "`kubectl run`을 썼을 때처럼 쇼핑몰이 실행됩니다. 차이는 명령을 반복할 때 드러납니다."
    question:
      ask: {en: "You apply the same file again. What happens?", ko: "같은 파일을 다시 적용하면 어떻게 될까요?"}
      options:
        - text: {en: A second Pod starts, ko: 두 번째 Pod가 시작된다}
          right: "!original['pods/shop']"
          why:
            en: The file does not say "start a Pod". It says that a Pod named `shop` should exist, and one already does.
            ko: 파일의 뜻은 "Pod를 시작하라"가 아니라 "`shop` Pod가 있어야 한다"이고, 그 Pod는 이미 있습니다.
        - text: {en: An error says that the Pod exists, ko: Pod가 이미 있다는 오류가 난다}
          right: "!last.ok"
          why:
            en: "`kubectl run` would fail like that. `kubectl apply` compares the file with the object instead."
            ko: "`kubectl run`이라면 그런 오류가 납니다. `kubectl apply`는 파일과 오브젝트를 비교합니다."
        - text: {en: Nothing changes at all, ko: 아무것도 바뀌지 않는다}
          right: last.ok && original['pods/shop']
    task: {en: Apply the manifest once more., ko: 매니페스트를 한 번 더 적용하세요.}
    type: [kubectl apply -f shop.yaml]
    until: last.ok && last.output.matches('pod/shop (unchanged|configured)')
    then:
      en: |
        A manifest describes a [[desired-state|desired state]]: how things should be, rather than the steps to get
        there. Kubernetes changes only what is different, so you can safely apply a file as often as you like.
      ko: |
        매니페스트에는 절차가 아니라 [[desired-state]], 곧 어떤 모습이어야 하는지를 적습니다. 쿠버네티스는 차이가 있는
        부분만 바꾸므로 같은 파일을 몇 번 적용해도 안전합니다.
  - id: status
    say:
      en: >-
        `-o yaml` shows an object as it is stored in the cluster. The output is long, so page through it with less.
        Scroll or press Space to move down, and press `q` or the **Quit** button to exit.
      ko: >-
        `-o yaml`은 클러스터에 저장된 그대로의 오브젝트를 보여 줍니다. 길기 때문에 less로 봅니다. 스크롤하거나 Space로
        넘기고, `q`나 **종료** 버튼으로 나옵니다.
    task:
      en: Look for the `status:` line.
      ko: "`status:` 줄을 찾아보세요."
    type: [kubectl get pod shop -o yaml | less]
    until: printed.contains('podIP')
    accepts: [[kubectl get pods -o yaml], [kubectl get pod shop -o json]]
    then:
      en: |
        The cluster has filled in default values in your spec and added the [[status|status]]. You write the spec, which
        is the desired state. Kubernetes writes the status, which is the current state, and keeps working to make the
        two match.
      ko: |
        클러스터가 spec에 기본값을 채우고 [[status]]를 덧붙였습니다. 어떠해야 하는지를 담은 spec은 사용자가 쓰고, 지금
        어떤지를 담은 status는 쿠버네티스가 씁니다. 쿠버네티스는 둘이 일치하도록 계속 일합니다.
  - id: edit
    say:
      en: |
        A newer version of nginx, 1.28, is available. To change a file, open it in the nano editor. Click or use the
        arrow keys to move the cursor. When you are done, use the **Save** and **Quit** buttons below the text.
      ko: |
        nginx의 새 버전 1.28이 나왔습니다. 파일은 nano 편집기로 수정합니다. 화살표 키나 클릭으로 이동해 고친 뒤, 아래의
        **저장** 버튼과 **종료** 버튼을 누르세요.
    question:
      ask:
        en: You change the tag in the file and save it. Which version does the Pod run now?
        ko: 파일에 새 태그를 쓰고 저장합니다. 그러면 Pod는 무엇을 실행할까요?
      options:
        - text: {en: "The old version, as before", ko: 여전히 이전 버전}
          right: objects['pods/shop'].spec.containers[0].image == 'nginx:1.27'
        - text: {en: "The new version, right away", ko: 곧바로 새 버전}
          right: objects['pods/shop'].spec.containers[0].image != 'nginx:1.27' && !printed.contains('pod/shop')
          why:
            en: The cluster does not watch your files. It only knows what you have sent to the API server.
            ko: 클러스터는 사용자의 파일을 지켜보지 않습니다. API 서버로 보낸 내용만 압니다.
    task:
      en: In the file, change `nginx:1.27` to `nginx:1.28`. Then save and quit the editor.
      ko: 파일에서 `nginx:1.27`을 `nginx:1.28`로 바꾸세요. 저장하고 편집기를 종료하세요.
    type: [nano shop.yaml]
    until: home['shop.yaml'].matches('image. +.?nginx:1\\.28.?\\s')
    solution: [sed -i s/1.27/1.28/ shop.yaml]
    mistakes:
      - when: objects['pods/shop'].spec.containers[0].image != 'nginx:1.27'
        say:
          en: That changed the Pod, not the file. Press **Undo** and change only the file.
          ko: 파일이 아니라 Pod를 바꿨습니다. **되돌리기**를 누르고 파일만 바꾸세요.
        example: [kubectl set image pod/shop web=nginx:1.28]
    then:
      en: The picture still shows 1.27. So far only the file has changed.
      ko: 그림에는 아직 1.27이 보입니다. 지금까지는 파일만 바뀌었습니다.
  - id: update
    say:
      en: The file and the cluster now differ in one field.
      ko: 이제 파일과 클러스터는 필드 하나가 다릅니다.
    task: {en: Update the cluster to match the file., ko: 클러스터가 파일을 따르게 하세요.}
    until: objects['pods/shop'].status.containerStatuses.all(each, each.ready && each.image.endsWith('nginx:1.28'))
    hints:
      - en: The command that created the Pod from the file also updates it.
        ko: 파일로 Pod를 만들 때 쓴 명령이 Pod를 갱신하기도 합니다.
    solution: [kubectl apply -f shop.yaml]
    accepts: [[kubectl delete -f shop.yaml, kubectl apply -f shop.yaml]]
    then:
      en: |
        kubectl printed `configured`, and the kubelet replaced the container. The image is one of the few fields you can
        change in an existing Pod. For most others, you have to delete the Pod and apply the file again.
      ko: |
        kubectl이 `configured`라고 답했고 kubelet이 컨테이너를 교체했습니다. 이미지는 이미 있는 Pod에서 바꿀 수 있는 몇
        안 되는 필드입니다. 다른 필드는 대부분 Pod를 삭제한 뒤 파일을 다시 적용해야 합니다.
  - id: generate
    say:
      en: |
        Nobody knows all the fields by heart, so let kubectl write the first draft of a manifest. `--dry-run=client`
        stops a command from creating anything, and `-o yaml` prints the object that would have been created.
      ko: |
        모든 필드를 외우는 사람은 없습니다. 매니페스트의 초안은 kubectl에게 맡기세요. `--dry-run=client`를 붙이면 명령이
        아무것도 만들지 않고, `-o yaml`을 붙이면 보내려던 오브젝트를 출력합니다.
    task: {en: Print a manifest for a Pod named `blog`., ko: "`blog` Pod의 매니페스트를 출력해 보세요."}
    type: [kubectl run blog --image=nginx:1.28 --dry-run=client -o yaml]
    until: >-
      (printed.contains('name: blog') || home['blog.yaml'].contains('name: blog')) && !('pods/blog' in objects)
    accepts: [[kubectl run blog --image=nginx:1.28 --dry-run=client -o yaml > blog.yaml]]
    mistakes:
      - when: "'pods/blog' in objects"
        say:
          en: Without `--dry-run=client`, the command actually created the Pod. Press **Undo** and add that option.
          ko: "`--dry-run=client`가 없어서 Pod가 실제로 만들어졌습니다. **되돌리기**를 누르고 이 옵션을 붙이세요."
        example: [kubectl run blog --image=nginx:1.28]
    then:
      en: |
        No Pod was created. The fields you have not seen before are set to their defaults. Add `> blog.yaml` to save the
        output to a file. To look up a field, use `kubectl explain`, as in `kubectl explain pod.spec.containers.image`.
      ko: |
        Pod는 만들어지지 않았습니다. 처음 보는 필드에는 기본값이 들어 있습니다. `> blog.yaml`을 덧붙이면 파일로
        저장됩니다. 필드의 뜻은 `kubectl explain pod.spec.containers.image`처럼 `kubectl explain`으로 찾아봅니다.
  - id: break
    say:
      en: >-
        `kubectl delete` also accepts a file. It deletes the objects that the file describes, but not the file itself.
      ko: "`kubectl delete`에도 파일을 줄 수 있습니다. 파일에 적힌 오브젝트를 삭제하고 파일은 그대로 둡니다."
    task: {en: Delete the shop using its manifest., ko: 매니페스트로 쇼핑몰을 삭제하세요.}
    type: [kubectl delete -f FILE]
    until: "!('pods/shop' in objects)"
    solution: [kubectl delete -f shop.yaml]
    accepts: [[kubectl delete pod shop]]
    then:
      en: As long as you have the file, you can easily bring the shop back.
      ko: 파일만 있으면 언제든 다시 만들 수 있습니다.
  - id: repair
    do:
      - run: |
          cat > shop.yaml <<EOF
          apiVersion: v1
          kind: Pod
          metadata:
            name: shop
          spec:
            containers:
            - name: web
              imgae: nginx:1.28
          EOF
    begins: home['shop.yaml'].contains('imgae')
    say:
      en: Unfortunately, a colleague has just edited `shop.yaml` and made a mistake.
      ko: 그런데 방금 동료가 `shop.yaml`을 편집하다가 실수를 했습니다.
    task:
      en: >-
        Bring the shop back from its manifest. The error message tells you what to fix (`[0]` means the first item in a
        list).
      ko: >-
        매니페스트로 쇼핑몰을 되살리세요. 무엇을 고쳐야 하는지는 오류 메시지에 나옵니다. 메시지의 `[0]`은 목록의 첫
        항목을 뜻합니다.
    until: objects['pods/shop'].status.containerStatuses[0].ready && !home['shop.yaml'].contains('imgae')
    hints:
      - en: Apply the file and read the end of the error message. It gives the path to a field, starting from `spec`.
        ko: 파일을 적용하고 오류의 끝부분을 읽으세요. `spec`부터 이어지는 경로로 필드를 알려 줍니다.
      - en: The key `imgae` should be `image`. Correct it with `nano shop.yaml` and apply the file again.
        ko: "`imgae` 키는 `image`여야 합니다. `nano shop.yaml`로 고친 뒤 파일을 다시 적용하세요."
    solution: [sed -i s/imgae/image/ shop.yaml, kubectl apply -f shop.yaml]
    mistakes:
      - when: "'pods/shop' in objects && home['shop.yaml'].contains('imgae')"
        say:
          en: The `shop` Pod exists, but the file is still broken for the next person who uses it. Fix the file too.
          ko: "`shop` Pod는 생겼지만 파일은 여전히 잘못되어 있습니다. 파일도 고치세요."
        example: [kubectl run shop --image=nginx:1.28]
    then:
      en: The API server validates a manifest's fields first. If it rejects the object, nothing is stored.
      ko: API 서버는 매니페스트를 저장하기 전에 필드를 검사합니다. 거부된 오브젝트는 저장되지 않습니다.
debrief:
  en: |
    - A manifest describes the desired state of an object in YAML.
    - `kubectl apply -f` creates or updates the object. It is safe to run more than once.
    - You write the spec, and Kubernetes reports the status.
    - `--dry-run=client -o yaml` writes a manifest for you.
  ko: |
    - 매니페스트는 오브젝트의 원하는 상태를 YAML로 적은 것입니다.
    - `kubectl apply -f`는 오브젝트를 만들거나 갱신합니다. 반복해도 문제가 없습니다.
    - spec은 사용자가 쓰고, status는 쿠버네티스가 보고합니다.
    - `--dry-run=client -o yaml`로 매니페스트의 초안을 얻을 수 있습니다.
