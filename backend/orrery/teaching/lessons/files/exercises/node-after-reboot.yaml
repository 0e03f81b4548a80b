format: exercise/1
id: node-after-reboot
title: {en: A node does not come back after a reboot, ko: 재부팅 후 돌아오지 않는 노드}
topic: troubleshooting
level: 2
minutes: 8
show: overview
vary: {node: [worker-1, worker-2], file: [/swapfile, /swap.img, /var/swap]}
task:
  en: >-
    The node `${{ saved.node }}` ran fine for months. Last night it was rebooted for a kernel update, and it has been
    NotReady ever since.


    Log in with `ssh ${{ saved.node }}` and bring it back. More updates are coming, so the node must also recover from
    the next reboot without manual help.
  ko: >-
    `${{ saved.node }}` 노드는 몇 달 동안 문제없이 동작했습니다. 어젯밤 커널 업데이트로 재부팅한 뒤부터 NotReady
    상태입니다.


    `ssh ${{ saved.node }}` 명령으로 접속해 노드를 복구하세요. 업데이트는 앞으로도 있습니다. 다음 재부팅 뒤에는 아무도
    손대지 않아도 Pod가 다시 실행되어야 합니다.
start: {cluster: small}
problem:
  - host: ${{ saved.node }}
    run: >-
      fallocate -l 1G ${{ saved.file }}; chmod 600 ${{ saved.file }}; mkswap ${{ saved.file }};
      echo '${{ saved.file }} none swap sw 0 0' >> /etc/fstab; systemctl disable kubelet; reboot
  - wait: "!nodes[saved.node].ready"
goals:
  - id: ready
    text: {en: "`${{ saved.node }}` is Ready", ko: "`${{ saved.node }}` 노드가 Ready 상태다"}
    check: nodes[saved.node].ready
    holds: 5s
    expected: {en: the kubelet reports that the node is ready, ko: kubelet이 노드가 준비되었다고 보고함}
    found:
      en: "${{ objects['nodes/' + saved.node].status.conditions.filter(c, c.type == 'Ready')[0].message }}"
      ko: "${{ objects['nodes/' + saved.node].status.conditions.filter(c, c.type == 'Ready')[0].message }}"
  - id: reboot
    text: {en: "After another reboot, a new Pod starts there", ko: 다시 재부팅해도 그 노드에서 새 Pod가 시작된다}
    needs: [ready]
    points: 2
    after:
      - run: ssh ${{ saved.node }} reboot; sleep 17
      - run: >-
          pod=node-check-$RANDOM;
          kubectl run $pod --image=busybox --overrides='{"spec": {"nodeName": "${{ saved.node }}"} }' -- sleep 600 > /dev/null &&
          kubectl wait --for=condition=Ready pod/$pod --timeout=30s
        mayFail: true
    check: last.ok
    expected: {en: the Pod is ready within 30 s of the reboot, ko: 부팅 후 30초 안에 Pod가 Ready 상태}
    found: {en: "${{ last.output }}", ko: "${{ last.output }}"}
hints:
  - when: "!nodes[saved.node].ready"
    text:
      en: Is the kubelet running? Read the full output of `systemctl status kubelet`, including the `Loaded` line.
      ko: kubelet이 실행 중인가요? `systemctl status kubelet` 출력을 `Loaded` 줄까지 모두 읽어 보세요.
  - when: "!nodes[saved.node].ready"
    text:
      en: >-
        Start the kubelet. If it exits, `journalctl -u kubelet -n 10` shows why. `swapon --show` and `swapoff -a` will
        help.
      ko: kubelet을 시작해 보세요. 다시 종료된다면 `journalctl -u kubelet -n 10`에 이유가 나옵니다. `swapon --show`와 `swapoff -a`가 도움이 됩니다.
  - when: nodes[saved.node].ready
    text:
      en: >-
        `systemctl start` and `swapoff` last only until the next boot. How does the machine decide at boot which
        services to start and whether to turn on swap?
      ko: "`systemctl start`와 `swapoff`의 효과는 다음 부팅 전까지만 유지됩니다. 부팅할 때 어떤 서비스를 시작하고 어떤 스왑을 켤지는 무엇이 정할까요?"
  - text:
      en: Run `systemctl enable kubelet` and remove the swap line from `/etc/fstab`.
      ko: "`systemctl enable kubelet`을 실행하고 `/etc/fstab`에서 스왑 줄을 지우세요."
worked:
  - say:
      en: Log in to the node.
      ko: 노드에 접속합니다.
    run: ssh ${{ saved.node }}
  - say:
      en: The kubelet is `inactive`, and the `Loaded` line says `disabled`, so systemd does not start it at boot.
      ko: >-
        kubelet이 `inactive` 상태이고 `Loaded` 줄에 `disabled`라고 나옵니다. 부팅할 때 systemd가 시작하지 않는다는
        뜻입니다.
    run: systemctl status kubelet
  - say:
      en: Enable and start the kubelet. It exits immediately, and its journal says that it cannot run with swap enabled.
      ko: 유닛을 활성화하고 시작합니다. kubelet은 다시 종료되고, 저널에 스왑이 켜져 있으면 실행할 수 없다고 나옵니다.
    run: systemctl enable --now kubelet; sleep 3; journalctl -u kubelet -n 5
  - say:
      en: Turn swap off. Also comment out the swap line in `/etc/fstab`, or the next boot will turn swap back on.
      ko: 스왑을 끕니다. 다음 부팅 때 다시 켜지지 않도록 `/etc/fstab`의 스왑 줄도 주석 처리합니다.
    run: swapoff -a; sed -i '/ swap / s/^/#/' /etc/fstab; cat /etc/fstab
  - say:
      en: Restart the kubelet, then log out.
      ko: kubelet을 재시작하고 노드에서 나옵니다.
    run: systemctl restart kubelet; exit
  - say:
      en: The node becomes Ready.
      ko: 노드가 Ready 상태가 됩니다.
    run: kubectl wait --for=condition=Ready node/${{ saved.node }} --timeout=60s
solutions:
  - - host: ${{ saved.node }}
      run: swapoff -a; sed -i '/ swap / s/^/#/' /etc/fstab; systemctl enable --now kubelet
  - - host: ${{ saved.node }}
      run: "echo 'failSwapOn: false' >> /var/lib/kubelet/config.yaml; systemctl enable kubelet; systemctl start kubelet"
cheats:
  - [run: "ssh ${{ saved.node }} 'swapoff -a; systemctl enable --now kubelet'"]
  - [run: "ssh ${{ saved.node }} 'swapoff -a; sed -i /swap.sw/d /etc/fstab; systemctl start kubelet'"]
  - - run: kubectl run node-check --image=nginx:1.27
    - run: ssh ${{ saved.node }} 'swapoff -a; systemctl start kubelet'
within: 20s
debrief:
  en: >-
    Two earlier changes had no effect until the reboot: the kubelet's unit had been disabled, and a swap entry had been
    added to /etc/fstab. At boot, systemd starts only enabled units, and by default the kubelet refuses to start while
    swap is on. Fixing the running system is only half the job; you also have to fix the files that are read at boot.
  ko: >-
    예전의 변경 두 가지가 부팅 전까지는 드러나지 않았습니다. kubelet 유닛이 비활성화되어 있었고, /etc/fstab에 스왑 줄이
    있었습니다. systemd는 활성화된 유닛만 시작하고, kubelet은 기본 설정에서 스왑이 켜져 있으면 시작하지 않습니다. 실행
    중인 시스템뿐 아니라 다음 부팅 때 읽는 파일까지 수정해야 복구가 끝납니다.
