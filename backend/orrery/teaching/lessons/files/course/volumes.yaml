format: exercise/1
id: volumes
title: {en: Volumes, ko: 볼륨}
task:
  en: Keep the shop's orders when its Pod is replaced.
  ko: Pod가 교체되어도 쇼핑몰의 주문이 남게 합니다.
topic: storage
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
        cp shop.yaml shop-with-volume.yaml; cat >> shop-with-volume.yaml <<EOF
                volumeMounts:
                - name: data
                  mountPath: /srv
              volumes:
              - name: data
                persistentVolumeClaim:
                  claimName: orders
        EOF
        cat > claim.yaml <<EOF
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: orders
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 1Gi
        EOF
        kubectl apply -f shop.yaml
    - wait: apps.shop.ready == 1
steps:
  - id: write
    say:
      en: |
        In this chapter the shop has a single Pod, and its first order has just come in. The shop stores orders as files
        in the `/srv` directory.

        `sh -c` runs the quoted text in a shell inside the container. Without it, your own shell would handle the `>`.
      ko: |
        이번 장의 쇼핑몰은 Pod가 하나이고, 첫 주문이 들어왔습니다. 주문은 `/srv` 디렉터리에 파일로 저장합니다.

        `sh -c`는 따옴표 안의 내용을 컨테이너 안의 셸에서 실행합니다. 이것이 없으면 `>`를 터미널의 셸이 처리합니다.
    task: {en: Save an order inside the container., ko: 컨테이너 안에 주문을 기록하세요.}
    type: &order ["kubectl exec deployment/shop -- sh -c 'echo tea > /srv/order'"]
    until: files.shop['/srv/order'] != ''
    mistakes:
      - when: last.ok && last.line.matches('-- echo .*>')
        say:
          en: >-
            Your own shell handled the `>`, so the file ended up on `cp-1`. Put the whole command inside
            `sh -c 'COMMAND'`.
          ko: "`>`를 터미널의 셸이 처리해서 파일이 `cp-1`에 생겼습니다. 명령 전체를 `sh -c 'COMMAND'` 안에 넣으세요."
        example: [kubectl exec deployment/shop -- echo tea > /tmp/order]
    then:
      en: You can read it with `kubectl exec deployment/shop -- cat /srv/order`.
      ko: "`kubectl exec deployment/shop -- cat /srv/order`로 읽어 볼 수 있습니다."
  - id: lose
    say: {en: Pods are replaced in every rollout., ko: Pod는 롤아웃 때마다 교체됩니다.}
    question:
      ask:
        en: A container writes a file, and then its Pod is replaced. Does the new Pod have the file?
        ko: 컨테이너가 파일을 쓴 뒤 Pod가 교체됩니다. 새 Pod에 그 파일이 있을까요?
      options:
        - text: {en: "Yes, the Deployment keeps it", ko: "네, Deployment가 보관한다"}
          right: files.shop['/srv/order'] != ''
          why:
            en: A Deployment keeps only the template. Each new container starts with just the files from its image.
            ko: Deployment는 템플릿만 보관합니다. 새 컨테이너는 이미지에 있는 파일만 가지고 시작합니다.
        - text: {en: "No, it starts fresh from the image", ko: "아니요, 이미지 그대로 시작한다"}
          right: files.shop['/srv/order'] == ''
    task:
      en: Delete the Pod, then list the directory in the new one.
      ko: Pod를 삭제하고 새 Pod에서 디렉터리를 조회하세요.
    type: [kubectl delete pods -l app=shop, kubectl exec deployment/shop -- ls -l /srv]
    until: >-
      apps.shop.ready == 1 && !original['pods/' + apps.shop.pods[0]] && last.line.contains('/srv')
      && (last.ok || last.output.contains('No such file'))
    solution: [kubectl delete pods -l app=shop, sleep 10, kubectl exec deployment/shop -- ls -l /srv]
    then:
      en: "The directory is empty, and the order is lost."
      ko: "디렉터리가 비어 있습니다. 주문이 사라졌습니다."
  - id: claim
    say:
      en: |
        Data that you want to keep needs storage outside the Pod. You request that storage with a [[claim]], or claim
        for short. kubectl cannot generate a claim's manifest, so people usually copy an example such as `claim.yaml`.
        You can find this example again from the course map.

        ```
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: orders
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 1Gi
        ```

        `1Gi` is about a gigabyte. The `ReadWriteOnce` access mode means that only one node at a time can use the
        storage. Square brackets are YAML's way of writing a list on one line.
      ko: |
        남아야 하는 데이터에는 Pod 밖의 저장 공간이 필요합니다. 저장 공간은 [[claim]], 줄여서 클레임으로 요청합니다.
        클레임의 매니페스트는 kubectl이 만들어 주지 않으므로 `claim.yaml` 같은 예를 복사해서 씁니다. 코스 지도에서
        언제든 이 장으로 돌아와 볼 수 있습니다.

        ```
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: orders
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 1Gi
        ```

        `1Gi`는 약 1기가바이트입니다. 접근 모드 `ReadWriteOnce`는 한 번에 노드 하나에서만 쓸 수 있다는 뜻입니다.
        대괄호는 YAML에서 목록을 한 줄로 쓰는 방법입니다.
    task: {en: Apply the claim., ko: 클레임을 적용하세요.}
    type: [kubectl apply -f claim.yaml]
    until: objects['persistentvolumeclaims/orders'].status.phase == 'Bound'
    then:
      en: |
        The cluster has created a disk for the claim. The disk is represented by a [[persistent-volume]] (`Volume` in
        the picture). `Bound` means that the claim and the disk are now linked.

        The type of disk depends on the claim's [[storage-class]]. This claim does not set the `storageClassName` field,
        so it got the cluster's default class. Not every cluster has a default, and some classes do not create the disk
        until a Pod uses the claim.
      ko: |
        클러스터가 디스크를 하나 만들었습니다. 이 디스크를 나타내는 오브젝트가 [[persistent-volume]]입니다(그림에서는
        `볼륨`). `Bound`는 클레임과 디스크가 서로 연결(바인딩)되었다는 뜻입니다.

        어떤 디스크를 받을지는 클레임의 [[storage-class]]가 정합니다. 이 클레임은 `storageClassName` 필드에 클래스를
        적지 않아 이 클러스터의 기본값을 받았습니다. 기본 클래스가 없는 클러스터도 있고, Pod가 클레임을 쓸 때에야
        디스크를 만드는 클래스도 있습니다.
  - id: list
    say:
      en: These kinds have long names, so kubectl lets you shorten them to `pvc` and `pv`.
      ko: 종류 이름이 길어서 kubectl에서는 `pvc`와 `pv`로 줄여 쓸 수 있습니다.
    task: {en: List the claim., ko: 클레임을 조회하세요.}
    type: [kubectl get pvc]
    until: printed.contains('Bound')
    then:
      en: >-
        The output shows the claim's disk along with its size, access mode and class. `kubectl get pv` shows the same
        details for every disk. `RWO` is short for `ReadWriteOnce`.
      ko: >-
        클레임이 받은 디스크와 그 크기, 접근 모드, 클래스가 나옵니다. 모든 디스크는 `kubectl get pv`로 봅니다. `RWO`는
        `ReadWriteOnce`의 줄임말입니다.
  - id: mount
    say:
      en: |
        A Pod accesses storage through a [[volume|volume]]. `volumes` specifies where the storage comes from.
        `volumeMounts` "mounts" the storage, which makes it appear as a directory in the container.
        `shop-with-volume.yaml` adds both fields to the template's `spec`:

        ```
        containers:
        - name: web
          image: nginx:1.27
          volumeMounts:
          - name: data
            mountPath: /srv
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: orders
        ```

        You may also see `emptyDir: {}` in place of the last two lines. That kind of volume is deleted along with its
        Pod. The keys within a list item can appear in any order.
      ko: |
        Pod는 저장 공간을 [[volume]]으로 씁니다. `volumes`에는 어디에서 가져올지를, `volumeMounts`에는 컨테이너의 어느
        디렉터리에 연결(마운트)할지를 적습니다. `shop-with-volume.yaml`의 템플릿 `spec`에 둘 다 추가해 두었습니다.

        ```
        containers:
        - name: web
          image: nginx:1.27
          volumeMounts:
          - name: data
            mountPath: /srv
        volumes:
        - name: data
          persistentVolumeClaim:
            claimName: orders
        ```

        마지막 두 줄 자리에 `emptyDir: {}`가 있는 경우도 있습니다. 그런 볼륨은 Pod와 함께 삭제됩니다. 항목 안에서 키의
        순서는 상관없습니다.
    task: {en: Apply the file., ko: 이 파일을 적용하세요.}
    type: [kubectl apply -f shop-with-volume.yaml]
    until: >-
      apps.shop.ready == 1 && size(apps.shop.pods) == 1
      && objects['pods/' + apps.shop.pods[0]].spec.volumes.exists(each, has(each.persistentVolumeClaim))
  - id: write-again
    say: {en: The customer places the order again., ko: 방문자가 다시 주문합니다.}
    task: {en: Save the order again., ko: 주문을 다시 기록하세요.}
    type: *order
    until: files.shop['/srv/order'] != ''
  - id: break
    say: {en: "This time, delete more than just the Pod.", ko: 이번에는 Pod보다 더 큰 것을 없애 봅시다.}
    question:
      ask:
        en: You delete an entire Deployment. What happens to the claim that its Pod was using?
        ko: Deployment 전체를 삭제하면 그 Pod가 쓰던 클레임은 어떻게 될까요?
      options:
        - text: {en: "It is kept, with its data", ko: 데이터와 함께 남는다}
          right: original['persistentvolumeclaims/orders']
        - text: {en: It is deleted with the Pod, ko: 함께 삭제된다}
          right: "!original['persistentvolumeclaims/orders']"
          why:
            en: You created the claim as a separate object. The Deployment refers to it but does not own it.
            ko: 클레임은 별개의 오브젝트로 만들었습니다. Deployment는 참조만 할 뿐 소유하지 않습니다.
    task: {en: Delete the Deployment., ko: Deployment를 삭제하세요.}
    type: [kubectl delete deployment shop]
    until: "!('deployments/shop' in objects) && size(apps.shop.pods) == 0"
    then:
      en: >-
        Be careful with the claim itself. With this cluster's default class, deleting the claim also deletes the disk
        and its data.
      ko: 클레임 자체는 조심해야 합니다. 이 클러스터의 기본 클래스에서는 클레임을 삭제하면 디스크와 데이터도 삭제됩니다.
  - id: return
    say: {en: "The shop is gone, but its disk is still there.", ko: 쇼핑몰은 사라졌지만 디스크는 남아 있습니다.}
    task:
      en: Bring the shop back and print the order from its new Pod.
      ko: 쇼핑몰을 되살리고 새 Pod에서 주문 내용을 출력하세요.
    until: files.shop['/srv/order'] != '' && printed.matches('(?m)^' + files.shop['/srv/order'].trim())
    hints:
      - en: Apply the manifest that includes the volume. Then use `kubectl exec` to run `cat /srv/order` in the Pod.
        ko: 볼륨이 있는 매니페스트를 적용하세요. 그리고 `kubectl exec`로 Pod에서 `cat /srv/order`를 실행하세요.
    solution: [kubectl apply -f shop-with-volume.yaml, sleep 10, kubectl exec deployment/shop -- cat /srv/order]
    mistakes:
      - when: "!has(objects['deployments/shop'].spec.template.spec.volumes)"
        say:
          en: That manifest has no volume, so its Pod does not see the disk. Apply `shop-with-volume.yaml`.
          ko: 그 매니페스트에는 볼륨이 없어서 Pod가 디스크를 보지 못합니다. `shop-with-volume.yaml`을 적용하세요.
        example: [kubectl apply -f shop.yaml]
    then: {en: The order has survived., ko: 주문이 그대로 남아 있습니다.}
  - id: repair
    details: [disks]
    do:
      - apply:
          apiVersion: v1
          kind: PersistentVolume
          metadata: {name: old-disk}
          spec:
            capacity: {storage: 2Gi}
            accessModes: [ReadWriteOnce]
            storageClassName: manual
            hostPath: {path: /mnt/old-disk}
      - run: >-
          sed 's/orders/archive/; s/1Gi/5Gi/; s/^spec:/&\n  storageClassName: manual/' claim.yaml > archive.yaml;
          kubectl apply -f archive.yaml
    begins: "'persistentvolumeclaims/archive' in objects"
    say:
      en: |
        Some disks are set up by hand, such as the PersistentVolume `old-disk`. It is `Available`, which means that it
        has not been claimed yet. A claim can bind only to a disk of the same class. The disk must also be large enough
        and support the requested access mode.

        A colleague wants to use that disk for old orders and has applied `archive.yaml`, but the claim is stuck in
        `Pending`. The claim's Event says that the class was `not found`. This just means that disks of this class are
        not created automatically. To change a pending claim's requirements, you have to delete the claim and create it
        again.
      ko: |
        `old-disk` PersistentVolume처럼 사람이 직접 준비해 둔 디스크도 있습니다. 아직 클레임이 없으면 상태가
        `Available`입니다. 클레임은 클래스가 같고, 디스크가 지원하는 접근 모드를 요청하고, 크기가 디스크보다 크지 않을
        때만 바인딩됩니다.

        동료가 이 디스크에 지난 주문을 보관하려고 `archive.yaml`을 적용했는데 클레임이 계속 `Pending`입니다. 이벤트에는
        클래스가 없다고(`not found`) 나오는데, 이 클래스로는 새 디스크가 만들어지지 않는다는 뜻일 뿐입니다. 대기 중인
        클레임의 요청 내용은 수정할 수 없으므로 삭제한 뒤 다시 만들어야 합니다.
    task:
      en: Get the `archive` claim bound to `old-disk` without changing the disk.
      ko: "`archive` 클레임이 `old-disk`에 바인딩되게 하세요. 디스크는 그대로 두세요."
    until: >-
      objects['persistentvolumeclaims/archive'].spec.volumeName == 'old-disk'
      && objects['persistentvolumes/old-disk'].spec.capacity.storage == '2Gi'
    hints:
      - en: Compare `kubectl get pv old-disk` with `cat archive.yaml`.
        ko: "`kubectl get pv old-disk` 출력과 `cat archive.yaml` 출력을 비교하세요."
      - en: >-
          The claim asks for too much space. Fix the file, delete the claim and apply the file again.
        ko: >-
          클레임이 너무 큰 용량을 요청합니다. 파일을 고치고, 클레임을 삭제한 뒤, 파일을 다시 적용하세요.
    solution: [sed -i s/5Gi/2Gi/ archive.yaml, kubectl delete pvc archive, kubectl apply -f archive.yaml]
    accepts: [[sed -i s/5Gi/1Gi/ archive.yaml, kubectl replace --force -f archive.yaml]]
    mistakes:
      - when: last.output.matches('immutable|only dynamically|less than')
        say:
          en: >-
            The API server does not allow this change to a claim. Delete the `archive` claim and apply the file again.
          ko: >-
            API 서버는 클레임을 이렇게 바꾸는 것을 허용하지 않습니다. `archive` 클레임을 삭제하고 파일을 다시
            적용하세요.
        example: [sed -i s/5Gi/2Gi/ archive.yaml, kubectl apply -f archive.yaml]
      - when: objects['persistentvolumes/old-disk'].spec.capacity.storage != '2Gi'
        say:
          en: >-
            Increasing the size in the PersistentVolume does not make the real disk any larger. Press **Undo** and
            change the claim.
          ko: 오브젝트의 숫자를 키워도 실제 디스크는 커지지 않습니다. **되돌리기**를 누르고 클레임을 바꾸세요.
        example: ["kubectl patch pv old-disk -p '{\"spec\":{\"capacity\":{\"storage\":\"5Gi\"}}}'"]
    then:
      en: A Pod that uses a pending claim stays `Pending` too. If a Pod is not being scheduled, check its claims.
      ko: 대기 중인 클레임을 쓰는 Pod도 `Pending`이 됩니다. Pod가 노드에 배정되지 못하면 클레임도 확인하세요.
debrief:
  en: |
    - When a container is replaced, its own files are lost.
    - A claim requests storage and is bound to a PersistentVolume. Both outlive Pods.
    - A Pod lists the claim under `volumes`, and its container mounts it with `volumeMounts`.
    - If a claim stays `Pending`, check its size, access mode and class against the available disks.

    Here is the claim's manifest for you to copy:

    ```
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ```
  ko: |
    - 컨테이너 자체의 파일은 컨테이너가 교체되면 사라집니다.
    - 클레임은 저장 공간을 요청하고 PersistentVolume에 바인딩됩니다. 둘 다 Pod보다 오래 남습니다.
    - Pod는 `volumes`에 클레임을 적고, 컨테이너는 `volumeMounts`로 이를 연결합니다.
    - 클레임이 계속 `Pending`이면 크기, 접근 모드, 클래스를 디스크와 비교하세요.

    복사해서 쓸 수 있는 클레임의 매니페스트입니다.

    ```
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ```
