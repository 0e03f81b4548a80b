format: exercise/1
id: crash-loop
title:
  en: A database that keeps restarting
  ko: 계속 재시작되는 데이터베이스
topic: troubleshooting
level: 1
minutes: 6
allow: [pictures]
vary: {app: [orders-db, users-db, stock-db], password: [maple-41, river-73, cedar-28, stone-96]}
task:
  en: >-
    The Deployment `${{ saved.app }}` should run PostgreSQL, but its Pod restarts again and again. Find out why, and
    make it run.


    Applications log in at the Service `${{ saved.app }}` as the user `postgres`, with the password in the Secret
    `${{ saved.app }}-login`. That password must work, and no other. You can try it with `psql` in the Pod `client`; do
    not delete that Pod.
  ko: >-
    `${{ saved.app }}` Deployment는 PostgreSQL을 실행해야 하는데 Pod가 계속 재시작됩니다. 원인을 찾아 실행되게 하세요.


    애플리케이션은 `${{ saved.app }}` Service에 `postgres` 사용자로 접속하며 `${{ saved.app }}-login` Secret에 있는
    비밀번호를 씁니다. 이 비밀번호로만 로그인할 수 있어야 합니다. `client` Pod에서 `psql` 명령으로 확인할 수 있습니다. 이 Pod는 삭제하지 마세요.
start:
  cluster: small
  do:
    - run: >-
        kubectl create secret generic ${{ saved.app }}-login --from-literal=password=${{ saved.password }} && kubectl
        run client --image=postgres:17 -- sleep infinity
problem:
  - run: >-
      kubectl create deployment ${{ saved.app }} --image=postgres:17 --port=5432 && kubectl expose deployment
      ${{ saved.app }} --port=5432
  - wait: apps[saved.app].restarts > 0 && apps.client.ready == 1
goals:
  - id: runs
    text:
      en: The database keeps running
      ko: 데이터베이스가 계속 실행된다
    check: apps[saved.app].ready > 0 && apps[saved.app].running == size(apps[saved.app].pods)
    holds: 15s
    expected:
      en: a Pod that runs for 15 s without a crash
      ko: Pod가 15초 동안 종료되지 않고 실행
    found:
      en: ${{ apps[saved.app].ready }} ready, ${{ apps[saved.app].restarts }} restarts
      ko: Ready ${{ apps[saved.app].ready }}개, 재시작 ${{ apps[saved.app].restarts }}회
  - id: login
    text:
      en: The Secret's password works, and no other
      ko: Secret의 비밀번호로만 로그인할 수 있다
    needs: [runs]
    points: 2
    after:
      - run: >-
          kubectl exec client -- env PGPASSWORD=${{ saved.password }} psql -h ${{ saved.app }} -U postgres -tAc 'SELECT
          1'
        within: 20s
      - run: >-
          kubectl exec client -- env PGPASSWORD=guess psql -h ${{ saved.app }} -U postgres -tAc 'SELECT 1' > /dev/null
          && echo 'PGPASSWORD=guess: OK'
        mayFail: true
    check: "!last.ok"
    expected:
      en: a login with that password succeeds, and one with another fails
      ko: 그 비밀번호로는 로그인 성공, 다른 비밀번호로는 실패
    found:
      en: "last login: ${{ last.output }}"
      ko: "마지막 로그인: ${{ last.output }}"
never:
  - check: "!original['pods/client']"
    text:
      en: Do not delete the Pod `client`
      ko: "`client` Pod를 삭제하지 않는다"
hints:
  - text:
      en: >-
        The container starts, and then ends by itself. What does it print before? Try `kubectl logs
        deployment/${{ saved.app }}`.
      ko: 컨테이너가 시작된 뒤 스스로 종료됩니다. 그 전에 무엇을 출력하나요? `kubectl logs deployment/${{ saved.app }}` 명령을 써 보세요.
  - when: apps[saved.app].ready == 0
    text:
      en: >-
        The image wants an environment variable. A variable can take its value from a Secret; `kubectl describe secret
        ${{ saved.app }}-login` shows the key.
      ko: >-
        이 이미지에는 환경 변수가 필요합니다. 환경 변수의 값은 Secret에서 가져올 수 있고, 키는 `kubectl describe secret
        ${{ saved.app }}-login` 명령으로 확인합니다.
  - text:
      en: >-
        In `kubectl edit deployment ${{ saved.app }}`, give the container the variable `POSTGRES_PASSWORD` with
        `valueFrom.secretKeyRef`: name `${{ saved.app }}-login`, key `password`.
      ko: >-
        `kubectl edit deployment ${{ saved.app }}` 명령으로 컨테이너에 `POSTGRES_PASSWORD` 변수를 추가하고,
        `valueFrom.secretKeyRef` 항목에 name은 `${{ saved.app }}-login`, key는 `password` 값을 쓰세요.
solutions:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
        "env":[{"name":"POSTGRES_PASSWORD","valueFrom":{"secretKeyRef":
        {"name":"${{ saved.app }}-login","key":"password"}}}]}]}}}}'
  - - run: kubectl set env deployment/${{ saved.app }} --from=secret/${{ saved.app }}-login --prefix=POSTGRES_
cheats:
  - - run: kubectl set env deployment/${{ saved.app }} POSTGRES_HOST_AUTH_METHOD=trust
  - - run: kubectl set env deployment/${{ saved.app }} POSTGRES_PASSWORD=secret
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
        "command":["sleep","infinity"]}]}}}}'
within: 50s
debrief:
  en: >-
    PostgreSQL refuses to create a database without a password, and exits. The kubelet restarts the container with
    longer and longer pauses: CrashLoopBackOff names that waiting, and only the log names the cause. A Secret does
    nothing until a Pod refers to it.
  ko: >-
    PostgreSQL은 비밀번호가 없으면 데이터베이스를 만들지 않고 종료합니다. kubelet은 간격을 늘려 가며 컨테이너를 재시작합니다. CrashLoopBackOff는 이
    대기 상태를 뜻할 뿐이고 원인은 로그에만 나옵니다. Secret은 Pod가 참조해야 효과가 있습니다.
