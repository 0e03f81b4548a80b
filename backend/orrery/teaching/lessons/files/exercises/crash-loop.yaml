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
variants: {fault: [password, args, probe]}
task:
  en: >-
    The Deployment `${{ saved.app }}` is supposed to run PostgreSQL, but its Pod keeps restarting. Find out why and get
    it running.


    Applications connect to the Service `${{ saved.app }}` and log in as `postgres` with the password stored in the
    Secret `${{ saved.app }}-login`. The database must not accept any other password. You can test it with `psql`, the
    PostgreSQL client, in the Pod `client`. Do not delete that Pod.
  ko: >-
    `${{ saved.app }}` Deployment는 PostgreSQL을 실행해야 하는데 Pod가 계속 재시작됩니다. 원인을 찾아 실행되게 하세요.


    애플리케이션은 `${{ saved.app }}` Service에 `postgres` 사용자로 접속하며 `${{ saved.app }}-login` Secret에 있는
    비밀번호를 씁니다. 이 비밀번호로만 로그인할 수 있어야 합니다. `client` Pod에서 PostgreSQL의
    접속 프로그램인 `psql`로 확인할 수 있습니다. 이 Pod는 삭제하지 마세요.
start:
  cluster: small
  do:
    - run: >-
        kubectl create secret generic ${{ saved.app }}-login --from-literal=password=${{ saved.password }} && kubectl
        run client --image=postgres:17 -- sleep infinity
problem:
  - run: >-
      kubectl create deployment ${{ saved.app }} --image=postgres:17 --port=5432${{ saved.fault == 'password' ? '' :
      ' --dry-run=client -o json | jq \'.spec.template.spec.containers[0] += {' + (saved.fault == 'probe' ?
      '"livenessProbe": {"tcpSocket": {"port": 3306}, "periodSeconds": 2}' : '"args": ["postgress"]') +
      ', "env": [{"name": "POSTGRES_PASSWORD", "valueFrom": {"secretKeyRef": {"name": "' + saved.app + '-login", ' +
      '"key": "password"} } }]}\' | kubectl create -f -' }} && kubectl expose deployment ${{ saved.app }} --port=5432
  - wait: apps[saved.app].restarts > 0 && apps.client.ready == 1
goals:
  - id: runs
    text:
      en: The database keeps running
      ko: 데이터베이스가 계속 실행된다
    check: apps[saved.app].ready > 0 && apps[saved.app].running == size(apps[saved.app].pods)
    holds: 15s
    expected:
      en: a Pod that runs for 15 s without crashing
      ko: Pod가 15초 동안 종료되지 않고 실행
    found:
      en: ${{ apps[saved.app].ready }} ready, ${{ apps[saved.app].restarts }} restarts
      ko: Ready ${{ apps[saved.app].ready }}개, 재시작 ${{ apps[saved.app].restarts }}회
  - id: login
    text:
      en: Only the password in the Secret works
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
      en: the Secret's password is accepted and a different one is rejected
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
  - when: saved.fault == 'password'
    text:
      en: >-
        The container starts, then exits on its own. What does it print before it exits? Try `kubectl logs
        deployment/${{ saved.app }}`.
      ko: 컨테이너가 시작된 뒤 스스로 종료됩니다. 그 전에 무엇을 출력하나요? `kubectl logs deployment/${{ saved.app }}` 명령을 써 보세요.
  - when: saved.fault == 'password' && apps[saved.app].ready == 0
    text:
      en: >-
        The image requires an environment variable. A variable can take its value from a Secret; `kubectl describe
        secret ${{ saved.app }}-login` shows the key.
      ko: >-
        이 이미지에는 환경 변수가 필요합니다. 환경 변수의 값은 Secret에서 가져올 수 있고, 키는 `kubectl describe secret
        ${{ saved.app }}-login` 명령으로 확인합니다.
  - when: saved.fault == 'password'
    text:
      en: >-
        Run `kubectl edit deployment ${{ saved.app }}` and add the variable `POSTGRES_PASSWORD` to the container. Use
        `valueFrom.secretKeyRef` with the name `${{ saved.app }}-login` and the key `password`.
      ko: >-
        `kubectl edit deployment ${{ saved.app }}` 명령으로 컨테이너에 `POSTGRES_PASSWORD` 변수를 추가하고,
        `valueFrom.secretKeyRef` 항목에 name은 `${{ saved.app }}-login`, key는 `password` 값을 쓰세요.
  - when: saved.fault != 'password'
    text:
      en: >-
        The log shows no errors, so see what the kubelet reports. Read the events in `kubectl describe pods -l
        app=${{ saved.app }}`.
      ko: >-
        로그에는 오류가 없으니 kubelet의 보고를 확인하세요. `kubectl describe pods -l app=${{ saved.app }}` 출력의
        이벤트를 읽어 보세요.
  - when: saved.fault == 'args'
    text:
      en: >-
        The container's `args` refer to a program that does not exist. Remove the `args` with `kubectl edit deployment
        ${{ saved.app }}`. The image starts PostgreSQL by default.
      ko: >-
        컨테이너의 `args`에 없는 프로그램이 적혀 있습니다. `kubectl edit deployment ${{ saved.app }}` 명령으로 지우세요.
        이미지가 알아서 PostgreSQL을 시작합니다.
  - when: saved.fault == 'probe'
    text:
      en: >-
        The liveness probe checks port 3306, but PostgreSQL listens on 5432. Correct it with `kubectl edit deployment
        ${{ saved.app }}`.
      ko: >-
        활성 프로브는 3306번 포트를 검사하는데 PostgreSQL의 포트는 5432번입니다. `kubectl edit deployment
        ${{ saved.app }}` 명령으로 수정하세요.
worked:
  - say:
      en: "The database Pod keeps restarting: its container starts, exits and is started again."
      ko: 데이터베이스 Pod의 재시작 횟수를 확인합니다. 컨테이너가 시작과 종료를 반복하고 있습니다.
    run: kubectl get pods
  - when: saved.fault == 'password'
    say:
      en: "The log shows why it exits: PostgreSQL needs a password in the variable `POSTGRES_PASSWORD`."
      ko: 종료되는 이유는 로그에 나옵니다. PostgreSQL에는 `POSTGRES_PASSWORD` 변수로 비밀번호를 주어야 합니다.
    run: kubectl logs deployment/${{ saved.app }}
  - when: saved.fault == 'password'
    say:
      en: The Secret stores the password under the key `password`.
      ko: 비밀번호는 Secret의 `password` 키에 들어 있습니다.
    run: kubectl describe secret ${{ saved.app }}-login
  - when: saved.fault == 'password'
    say:
      en: >-
        Give the container a variable that refers to the Secret. kubectl converts the key to uppercase and adds the
        prefix, so the variable is named `POSTGRES_PASSWORD`.
      ko: >-
        Secret을 참조하는 환경 변수를 컨테이너에 추가합니다. 접두사 뒤에 키가 대문자로 붙어 `POSTGRES_PASSWORD`라는
        이름이 됩니다.
    run: kubectl set env deployment/${{ saved.app }} --from=secret/${{ saved.app }}-login --prefix=POSTGRES_
  - when: saved.fault == 'args'
    say:
      en: >-
        The log is empty because the program never started. The events at the bottom say that `postgress` was not found.
      ko: 프로그램이 시작되지도 못해서 로그는 비어 있습니다. 맨 아래 이벤트에 `postgress`를 찾을 수 없다고 나옵니다.
    run: kubectl logs deployment/${{ saved.app }}; kubectl describe pods -l app=${{ saved.app }}
  - when: saved.fault == 'args'
    say:
      en: >-
        That misspelled name comes from the container's `args`. Remove the `args`, since the image starts PostgreSQL by
        default. You can make the same change with `kubectl edit`.
      ko: >-
        그 단어가 적힌 컨테이너의 `args`를 지웁니다. 이미지가 알아서 PostgreSQL을 시작합니다. `kubectl edit` 명령으로
        지워도 됩니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} --type=json -p
      '[{"op":"remove","path":"/spec/template/spec/containers/0/args"}]'
  - when: saved.fault == 'probe'
    say:
      en: The log shows no errors, so PostgreSQL is not exiting on its own.
      ko: 로그에는 오류가 없습니다. PostgreSQL이 스스로 종료하는 것이 아닙니다.
    run: kubectl logs deployment/${{ saved.app }}
  - when: saved.fault == 'probe'
    say:
      en: >-
        The events show that the liveness probe (the kubelet's health check) is failing on port 3306. As a result, the
        kubelet keeps restarting a healthy container.
      ko: >-
        이벤트를 보면 kubelet의 헬스 체크인 활성 프로브가 3306번 포트에서 실패합니다. 그래서 kubelet이 정상인
        컨테이너를 재시작합니다.
    run: kubectl describe pods -l app=${{ saved.app }}
  - when: saved.fault == 'probe'
    say:
      en: >-
        Point the probe at PostgreSQL's port, 5432, and give the database time to start. You can make the same change
        with `kubectl edit`.
      ko: >-
        프로브가 PostgreSQL의 포트인 5432번을 검사하게 하고, 데이터베이스가 시작할 시간도 줍니다. `kubectl edit`
        명령으로 바꿔도 됩니다.
    run: >-
      kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
      "livenessProbe":{"tcpSocket":{"port":5432},"initialDelaySeconds":15}}]}}}}'
  - say:
      en: The Deployment replaces the Pod. Wait for the new one, then give PostgreSQL a moment to start.
      ko: Deployment가 Pod를 교체합니다. 새 Pod에서 PostgreSQL이 시작될 때까지 잠시 기다립니다.
    run: kubectl rollout status deployment/${{ saved.app }}; sleep 10
  - say:
      en: Log in with the password from the Secret. The query succeeds.
      ko: Secret의 비밀번호로 로그인해 봅니다. 쿼리 결과가 나옵니다.
    run: kubectl exec client -- env PGPASSWORD=${{ saved.password }} psql -h ${{ saved.app }} -U postgres -c 'SELECT 1'
solutions:
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
        "env":[{"name":"POSTGRES_PASSWORD","valueFrom":{"secretKeyRef":
        {"name":"${{ saved.app }}-login","key":"password"}}}],"args":null,"livenessProbe":null}]}}}}'
  - - run: >-
        ${{ saved.fault == 'password' ?
        'kubectl set env deployment/' + saved.app + ' --from=secret/' + saved.app + '-login --prefix=POSTGRES_' :
        'kubectl get deployment ' + saved.app + ' -o yaml | sed "s/postgress/postgres/; s/port: 3306/port: 5432/"' +
        ' | kubectl replace -f -' }}
cheats:
  - - run: kubectl set env deployment/${{ saved.app }} POSTGRES_HOST_AUTH_METHOD=trust
  - - run: kubectl set env deployment/${{ saved.app }} POSTGRES_PASSWORD=secret
  - - run: >-
        kubectl patch deployment ${{ saved.app }} -p '{"spec":{"template":{"spec":{"containers":[{"name":"postgres",
        "command":["sleep","infinity"]}]}}}}'
within: 50s
debrief:
  en: >-
    ${{ {'password': 'PostgreSQL refuses to create a database without a password, so it exits. A Secret does nothing
    until a Pod refers to it.', 'args': 'The container arguments referred to a program that does not exist, so the
    container could never start.', 'probe': 'PostgreSQL was healthy, but the liveness probe checked the wrong port, so
    the kubelet stopped it.' }[saved.fault] }} The kubelet waits longer and longer between restarts. CrashLoopBackOff
    only tells you that the kubelet is waiting. To find the cause, read the log or the events.
  ko: >-
    ${{ {'password': 'PostgreSQL은 비밀번호가 없으면 데이터베이스를 만들지 않고 종료합니다. Secret은 Pod가 참조해야
    효과가 있습니다.', 'args': '컨테이너의 인자에 없는 프로그램이 적혀 있어 시작할 때마다 실패했습니다.', 'probe':
    'PostgreSQL은 정상이었지만 활성 프로브가 엉뚱한 포트를 검사해서 kubelet이 컨테이너를 중지했습니다.'
    }[saved.fault] }} kubelet은 간격을 늘려 가며 컨테이너를 재시작합니다. CrashLoopBackOff는 이 대기 상태를 뜻할 뿐이고
    원인은 로그나 이벤트에 나옵니다.
