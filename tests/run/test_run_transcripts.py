"""Each kind of story, as the transcript that a class reads."""

import pytest
from asking import workload
from telling import plain, shop

pytestmark = pytest.mark.integration

PRIORITY = "kubectl create priorityclass urgent --value=1000"
THREE_CPU = {"resources": {"requests": {"cpu": "3"}}}


def test_a_pod_is_created():
    cluster = shop()
    cluster.run("kubectl run nginx --image=nginx:1.27")
    cluster.assert_told("""
        Stored | The API server checks the request and stores the Pod in etcd. It has no node yet.
        Filter | The scheduler sees a Pod without a node. All 4 workers have room for it.
        Score | worker-N scores highest, because the smallest share of its CPU and memory is requested.
        Bind | The scheduler tells the API server its choice. It never contacts the worker.
        Start | The kubelet on worker-N sees its new Pod, and has the container runtime start it.
        Running | The kubelet reports back: nginx is running on worker-N, after TIME.
        done
    """)


def test_a_deployment_is_created_scaled_and_deleted():
    cluster = plain()
    cluster.simulation.actions.apply([workload("web", 2)])
    cluster.assert_told("""
        Stored | The API server checks the request and stores Deployment web in etcd. It has no Pods yet.
        Pods created | The Deployment controller creates a ReplicaSet, whose controller asks the API server for 2 Pods.
        Filter | The scheduler sees a Pod without a node. All 3 workers have room for it.
        Score | 2 workers tie for the highest score, so the scheduler picks one at random: worker-N.
        Bind | The scheduler tells the API server its choice. It never contacts the worker.
        Start | The kubelet on worker-N sees its new Pod, and has the container runtime start it.
        Running | web now has 2 Pods ready, on worker-N and others. That took TIME.
        done
    """)
    cluster.click("scale-up", "deployments/web", 0)
    cluster.assert_told("""
        Stored | The API server stores the new goal for web: 3 Pods instead of 2. No Pod has changed yet.
        Too few | The ReplicaSet controller wants 3 Pods and counts 2, so it asks the API server for 1 more.
        Placed | The scheduler picks worker-N, and leaves it to the kubelet there to start the containers.
        Done | web now has 3 Pods ready, on worker-N and others. That took TIME.
        done
    """)
    cluster.run("kubectl scale deployment web --replicas=1")
    cluster.assert_told("""
        Stored | The API server stores the new goal for web: 1 Pod instead of 3. No Pod has changed yet.
        Too many | The ReplicaSet controller counts 3 Pods and wants 1, so it deletes 2. Among Pods of a similar age the
            choice is random.
        Done | web now has 1 Pod ready, on worker-N. That took TIME.
        done
    """)
    cluster.type("kubectl delete pod --all")
    cluster.assert_told("""
        Deleted | The API server marks Pod web-xxxxx as Terminating, which tells the kubelet to stop it.
        Replaced | The ReplicaSet still wants 1 Pod, so its controller creates a new one: web-xxxxx.
        Placed | The scheduler picks worker-N, and leaves it to the kubelet there to start the containers.
        Done | web now has 1 Pod ready, on worker-N. That took TIME.
        done
    """)
    cluster.run("kubectl delete deployment web")
    cluster.assert_told("""
        Deleted | The API server deletes Deployment web. The Pods are separate objects, so they still exist.
        Collected | The garbage collector sees that the owner is gone, so it deletes its 1 Pod too.
        Gone | No Pod of web is left, and no controller will create a new one.
        done
    """)


def test_a_pod_does_not_fit_until_there_is_room():
    cluster = plain()
    cluster.simulation.actions.apply([workload("big", 4, container=THREE_CPU)])
    cluster.wait(5)
    assert cluster.transcript().endswith("because no worker has the requested 3 CPU left.\nblocked")
    cluster.click("add-worker", "cluster", 0)
    cluster.assert_told("""
        Machines | A new machine, worker-N, boots. The cluster does not know about it yet.
        Registered | Its kubelet registers with the API server, which stores a Node object for it.
        Room made | Now there is room, so the scheduler assigns big-xxxxx to worker-N.
        Ready | worker-N is Ready and can take Pods. Running Pods do not move there: the scheduler only places new ones.
        done
    """)
    cluster.wait(10)
    cluster.assert_told("""
        Stored | The API server checks the request and stores Deployment big in etcd. It has no Pods yet.
        Pods created | The Deployment controller creates a ReplicaSet, whose controller asks the API server for 4 Pods.
        Filter | The scheduler sees a Pod without a node. All 3 workers have room for it.
        Score | 2 workers tie for the highest score, so the scheduler picks one at random: worker-N.
        Bind | The scheduler tells the API server its choice. It never contacts the worker.
        Start | The kubelet on worker-N sees its new Pod, and has the container runtime start it.
        Blocked | big-xxxxx stays Pending until the cluster changes, because no worker has the requested 3 CPU left.
        Running | big now has 4 Pods ready, on worker-N and others. That took TIME.
        done
    """, at=-2)


@pytest.mark.parametrize("making_room", ["kubectl uncordon worker-1", "kubectl delete deployment other"])
def test_only_the_action_that_has_made_room_says_so(making_room):
    cluster = plain()
    cluster.run("kubectl cordon worker-1")
    cluster.simulation.actions.apply([workload("other", 2, container=THREE_CPU)])
    cluster.wait(10)
    cluster.simulation.actions.apply([workload("big", 1, container=THREE_CPU)])
    cluster.wait(20)
    cluster.type(making_room)
    cluster.wait(5)
    assert "Room made | Now there is room, so the scheduler assigns big-xxxxx" in cluster.transcript()


def test_a_new_pod_takes_no_credit_for_room_that_appears_meanwhile():
    cluster = plain()
    cluster.simulation.actions.apply([workload("big", 4, container=THREE_CPU)])
    cluster.wait(20)
    cluster.click("add-worker", "cluster", 0)
    cluster.run("kubectl run slow --image=nginx:missing")
    cluster.wait(40)
    assert "Room made" not in cluster.transcript() and "Room made" in cluster.transcript(-2)


def test_a_pod_preempts_another():
    cluster = plain()
    cluster.run(PRIORITY)
    cluster.simulation.actions.apply([workload("low", 3, container=THREE_CPU)])
    cluster.wait(10)
    urgent = workload("high", container=THREE_CPU)
    urgent["spec"]["template"]["spec"]["priorityClassName"] = "urgent"
    cluster.simulation.actions.apply([urgent])
    cluster.assert_told("""
        Stored | The API server checks the request and stores Deployment high in etcd. It has no Pods yet.
        Pods created | The Deployment controller creates a ReplicaSet, whose controller asks the API server for 1 Pod.
        Filter | The scheduler looks for a node for high-xxxxx, but no worker has the requested 3 CPU left.
        Preemption | high-xxxxx has a higher priority, so the scheduler evicts low-xxxxx from worker-N to make room.
        Room made | Now there is room, so the scheduler assigns high-xxxxx to worker-N.
        Start | The kubelet on worker-N sees its new Pod, and has the container runtime start it.
        Running | high now has 1 Pod ready, on worker-N. That took TIME. The preemption leaves 1 Pod Pending.
        done
    """)


def test_a_new_version_is_rolled_out():
    cluster = shop()
    cluster.click("new-version", "deployments/frontend", 0)
    cluster.assert_told("""
        New image | frontend now asks for the image frontend:1.1. Its Pods still have the old one, so they must be
            replaced.
        New ReplicaSet | The Deployment controller adds a ReplicaSet for the new version, which creates its first Pod.
        First Pod ready | The first new Pod is ready on worker-N. It counts as available once it has stayed ready for 15
            s.
        One by one | No Pod may be missing, so an old one goes only when a new one is available: 3 of 3 so far.
        Done | The rollout is complete after TIME: frontend has 3 Pods ready, all on the wanted version.
        done
    """)


def test_a_broken_version_is_stuck_through_its_retries_and_rolled_back():
    cluster = shop()
    cluster.click("broken-version", "deployments/frontend", 45)
    cluster.assert_told("""
        New image | frontend now asks for the image frontend:broken. Its Pods still have the old one, so they must be
            replaced.
        New ReplicaSet | The Deployment controller adds a ReplicaSet for the new version, which creates its first Pod.
        Blocked | The rollout is stuck, because frontend-xxxxx keeps exiting with code 1. The old version keeps running,
            with 3 Pods.
        blocked
    """)
    cluster.click("roll-back", "deployments/frontend", 0)
    cluster.assert_told("""
        Rollback | frontend gets an earlier Pod template back. A rollback is just another rollout.
        Old ReplicaSet | The earlier ReplicaSet still has all its Pods, so the controller only removes the newer
            version.
        Done | The rollout is complete after TIME: frontend has 3 Pods ready, all on the wanted version.
        done
    """)


def test_a_rollback_removes_unavailable_pods_before_a_new_one_is_ready():
    cluster = plain()
    cluster.run("kubectl create deployment web --image=nginx:1.27 --replicas=4")
    cluster.finish()
    cluster.run("kubectl set image deployment/web nginx=nginx:missing")
    cluster.finish()
    cluster.run("kubectl rollout undo deployment/web")
    cluster.assert_told("""
        Rollback | web gets an earlier Pod template back. A rollback is just another rollout.
        Removed | Removing the other version's Pods stays within maxUnavailable, so they go without waiting for a new
            one.
        Scaled up | That template's ReplicaSet still exists, so the Deployment controller scales it up again.
        Done | The rollout is complete after TIME: web has 4 Pods ready, all on the wanted version.
        done
    """)


def test_a_rollout_does_not_take_credit_for_an_old_pod_that_somebody_deletes():
    cluster = plain()
    cluster.run("kubectl create deployment web --image=nginx:1.27")
    cluster.finish()
    old = cluster.pod("web")["metadata"]["name"]
    cluster.run("kubectl set image deployment/web nginx=nginx:missing")
    cluster.finish()
    cluster.run(f"kubectl delete pod {old}")
    cluster.wait(5)
    assert cluster.transcript(1).startswith("New image") and "Removed" not in cluster.transcript(1)


def test_a_drain_says_that_it_is_over_although_a_replacement_does_not_fit():
    cluster = plain()
    cluster.simulation.actions.apply([workload("web", 3, container=THREE_CPU)])
    cluster.wait(10)
    cluster.type("kubectl drain worker-1 --ignore-daemonsets")
    cluster.wait(10)
    assert "Blocked | worker-N is drained. web-xxxxx stays Pending" in cluster.transcript()


def test_a_stateful_set_does_not_wait_for_a_node_that_has_been_deleted():
    cluster = plain()
    cluster.simulation.actions.apply([workload("db") | {"kind": "StatefulSet"}])
    cluster.wait(10)
    node = cluster.node_of("db")
    cluster.fault("crash-host", 70, host=node)
    cluster.run(f"kubectl delete node {node}")
    cluster.wait(70)
    assert "Blocked" not in cluster.transcript(-2) and "All replacements are ready" in cluster.transcript(-2)


def test_a_budget_blocks_a_drain_which_goes_on_in_the_history():
    cluster = shop()
    cluster.click("budget", "deployments/cart", 3)
    cluster.click("drain", f"host:{cluster.node_of('cart')}", 20)
    cluster.assert_told("""
        Cordoned | worker-N accepts no new Pods. To drain it, kubectl has to evict 2 Pods there.
        Refused | The API server refuses to evict cart-xxxxx, because a disruption budget protects it.
        Evicted | kubectl has evicted 1 of 2. A Pod never moves, so its controller starts a new one, on worker-N.
        Blocked | The budget cart requires 1 Pod to stay ready, and there is none to spare. Add a replica to continue.
        blocked
    """)
    cluster.click("scale-up", "deployments/cart", 15)
    assert cluster.transcript(-2).endswith("is drained, and all replacements are ready.\ndone")


def test_a_worker_crashes_and_returns():
    cluster = shop()
    worker = cluster.node_of("cart")
    cluster.fault("crash-host", 0, host=worker)
    cluster.assert_told("""
        Power lost | The shop application is down: worker-N is off, and the only cart Pod runs there.
        Not noticed yet | Kubernetes waits 50 s for a heartbeat, so requests still go to the dead Pods.
        NotReady | The node controller marks worker-N NotReady, so Services stop sending requests to the Pods there.
        Waiting | A lost node might come back, so its Pods are not evicted for another 5 min.
        Replaced | The Pods are marked for deletion, so their controllers create replacements for other workers.
        Recovered | The shop application came back after TIME. The old Pods stay Terminating until worker-N is back.
        done
    """)
    cluster.fault("restart-host", 0, host=worker)
    cluster.assert_told("""
        Power on | worker-N has power again and boots. No container has survived.
        Ready | The API server hears from worker-N again, and the status that it gets is Ready.
        Clean-up | The kubelet finds 2 Pods marked for deletion in the meantime, and finishes the removal.
        Recovered | worker-N is back, but no running Pod moves there: the scheduler only places new Pods.
        done
    """)


def test_only_a_worker_that_was_off_boots_when_all_is_repaired():
    cluster = shop()
    others = [name for name in cluster.simulation.kernel.hosts if name != "worker-1"]
    cluster.fault("partition", 5, groups=[["worker-1"], others])
    cluster.fault("crash-host", 5, host="worker-2")
    cluster.fault("heal-all", 10)
    assert "Power on | worker-N has power again and boots." in cluster.transcript()


def test_a_zone_is_cut_off_and_returns_in_time():
    cluster = shop()
    cluster.fault("isolate-zone", 60, zone="zone-b")
    cluster.fault("heal-isolate-zone", 0, zone="zone-b")
    cluster.assert_told("""
        Reconnected | zone-b is reconnected. Heartbeats from zone-b can arrive again.
        Ready | The API server hears from worker-N and others again, and the status that it gets is Ready.
        Recovered | Nothing was evicted, so zone-b has its 3 Pods ready again.
        done
    """)
    cluster.assert_told("""
        Contact lost | zone-b is cut off: its machines can only reach each other. The Pods on worker-N and others keep
            running, but no heartbeat arrives.
        Not noticed yet | Kubernetes waits 50 s for a heartbeat, so it still lists worker-N and others as Ready.
        NotReady | The node controller marks worker-N and others NotReady, so Services stop sending requests to the Pods
            there.
        Waiting | A lost node might come back, so its Pods are not evicted for another 5 min.
        Back | zone-b is back after 1 min, before any Pod was evicted.
        done
    """, at=-2)


def test_etcd_elects_a_leader_and_then_loses_its_quorum():
    cluster = shop()
    cluster.fault("crash-process", 0, component=cluster.leader("etcd"))
    cluster.assert_told("""
        Leader lost | etcd has lost its leader on cp-N. Until there is a new one, writes and consistent reads must wait.
        Timeout | Each follower waits a random time for a heartbeat from the leader. cp-N times out first.
        Pre-vote | cp-N asks whether it could win. cp-N hears no leader either, so it says yes.
        Vote | cp-N starts term 3 and votes for itself. cp-N agrees, because cp-N's log is not behind its own.
        New leader | 2 votes out of 3 are a majority, so cp-N leads. No committed write was lost.
        done
    """)
    cluster.fault("crash-process", 0, component=cluster.leader("etcd"))
    cluster.assert_told("""
        Leader lost | etcd has lost its leader on cp-N. Until there is a new one, writes and consistent reads must wait.
        No quorum | A majority takes 2 of 3 members, and only 1 can work together. Nothing can be changed until more are
            back.
        blocked
    """)
    cluster.type("kubectl scale -n shop deployment api --replicas=4")
    cluster.wait(3)
    cluster.assert_told("""
        Waiting | The request cannot be stored, because etcd has no leader with a majority.
        blocked
    """)


def test_an_outage_after_the_result_ends_with_the_recovery():
    cluster = shop()
    cluster.fault("crash-host", 70, host=cluster.leader("etcd").partition("/")[0])
    titles = [line.partition(" | ")[0] for line in cluster.transcript().splitlines()]
    assert titles[4:] == ["New leader", "Outage", "Recovered", "done"]


def test_a_standby_scheduler_takes_over():
    cluster = shop()
    cluster.fault("crash-process", 0, component=cluster.leader("kube-scheduler"))
    cluster.assert_told("""
        Leader lost | kube-scheduler on cp-N has crashed. The only active scheduler has stopped.
        Waiting | A standby may take over only when the Lease has not been renewed for 15 s. Meanwhile, new Pods get no
            node.
        New leader | The scheduler on cp-N holds the Lease after TIME, and catches up on what was left undone.
        done
    """)


def test_containers_crash_hang_and_leak():
    cluster = shop()
    cluster.break_program("crash-container", "frontend")
    cluster.assert_told("""
        Crashed | The program in frontend-xxxxx has crashed.
        Restarted | The kubelet restarts the container in the same Pod. It needs no scheduler or controller for that.
        Recovered | frontend-xxxxx is ready again after TIME.
        done
    """)
    cluster.break_program("hang-container", "api")
    cluster.assert_told("""
        Hung | The program in api-xxxxx is hung. Its process still exists, so Kubernetes notices nothing yet.
        Not ready | The readiness probe gets no answer, so the Pod stops receiving requests. That does not restart it.
        Not alive | The liveness probe gets no answer, so the kubelet stops the container, by force after its grace
            period.
        Restarted | The kubelet restarts the container in the same Pod. It needs no scheduler or controller for that.
        Recovered | api-xxxxx is ready again after TIME.
        done
    """)
    cluster.break_program("leak-memory", "cart")
    cluster.assert_told("""
        Leaking | The program in cart-xxxxx is leaking memory.
        Growing | Unless the node runs short, nothing steps in below the container's memory limit of 2Gi.
        OOMKilled | The container has used up the memory that it may have, so the Linux kernel kills it.
        Restarted | The kubelet restarts the container in the same Pod. It needs no scheduler or controller for that.
        Recovered | cart-xxxxx is ready again after TIME. The shop application came back after TIME.
        done
    """)


def test_a_pod_whose_status_is_outdated_is_not_called_ready():
    cluster = plain()
    cluster.run("kubectl create deployment web --image=nginx:1.27 --replicas=2")
    cluster.finish()
    cluster.fault("crash-host", 1, host=cluster.node_of("web"))
    cluster.run("kubectl scale deployment web --replicas=3")
    cluster.finish()
    assert cluster.transcript().endswith("Blocked | web is stuck, because worker-N is off.\nblocked")
    cluster.fault("heal-all", 0)
    assert cluster.transcript(-2).endswith("blocked"), "the machine has power, but its containers are gone"
    cluster.wait(20)
    assert "web now has 3 Pods ready" in cluster.transcript(-2)

    cluster.fault("crash-process", 1, component=f"{cluster.node_of('web')}/kubelet")
    cluster.break_program("crash-container", "web")
    cluster.finish()
    assert cluster.transcript().endswith("Blocked | web is stuck, because kubelet is not running on worker-N.\nblocked")


def test_a_crash_loop_keeps_its_sentence():
    cluster = shop()
    cluster.break_program("crash-loop", "cart")
    cluster.wait(45)
    cluster.assert_told("""
        Crashed | The program in cart-xxxxx crashes every time it starts. The shop application is down.
        Restarted | The kubelet restarts the container in the same Pod. It needs no scheduler or controller for that.
        CrashLoopBackOff | It crashes again and again, so the kubelet waits twice as long before each restart, up to 5
            minutes.
        blocked
    """)


def test_an_autoscaler_follows_the_load():
    cluster = shop()
    cluster.click("autoscale", "deployments/frontend", 20)
    cluster.run("kubectl scale -n shop deployment visitors --replicas=10")
    cluster.assert_told("""
        More load | The number of visitors Pods, which send the requests, goes from 2 to 10.
        Measuring | Every 15 s, the autoscaler compares what the Pods of frontend use with its target.
        Scale up | The last reading is N % of the requested CPU; the target is 50 %. So the autoscaler goes from 3 to
            6 Pods.
        Again | The last reading is N % of the requested CPU; the target is 50 %. So the autoscaler goes from 6 to
            7 Pods.
        Settled | The last reading is N % of the requested CPU; the target is 50 %. frontend stays at 7 Pods, the
            autoscaler's maxReplicas.
        done
    """)
    cluster.run("kubectl scale -n shop deployment frontend --replicas=6")
    cluster.finish()
    assert cluster.transcript().endswith("Its autoscaler may change that number again.\ndone")


@pytest.mark.parametrize(("seconds", "time", "ending"), [
    (40, "40 s", "All Pods of web are ready.\ndone"), (900, "15 min", "is evicted after that.\nblocked"),
])
def test_a_new_taint_waits_for_the_pods_that_tolerate_it_for_a_while(seconds, time, ending):
    cluster, web = plain(), workload("web", 3)
    toleration = {"key": "repair", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds}
    web["spec"]["template"]["spec"]["tolerations"] = [toleration]
    cluster.simulation.actions.apply([web])
    cluster.wait(10)
    cluster.run(f"kubectl taint node {cluster.node_of('web')} repair=now:NoExecute")
    cluster.finish()
    assert f"Waiting | web-xxxxx tolerates the taint for only {time}," in cluster.transcript()
    assert cluster.transcript().endswith(ending)


def test_anything_else_gets_a_general_story():
    cluster = shop()
    cluster.run("kubectl set selector -n shop service cart app=nothing")
    cluster.assert_told("""
        Stored | The API server stores a change to Service cart: spec.selector.
        EndpointSlice controller | The EndpointSlice controller updated Service cart: 0 ready.
        Outage | The shop application is down: no Pod matches the selector of cart.
        blocked
    """)
    cluster.fault("slow-disk", 0, host="worker-1", extra_ns=5_000_000)
    cluster.assert_told("""
        Fault | The disk on worker-N is slow.
        Result | So far, this has taken no further Service down.
        done
    """)
    cluster.run("kubectl create namespace shop")
    cluster.assert_told("""
        Refused | The API server refuses to store the change, because it conflicts with what is already stored.
        done
    """)
    cluster.run("etcdctl put greeting hello")
    cluster.assert_told("""
        Replicated | The write goes straight to etcd. Its leader adds it to its log and sends it to any followers.
        Committed | A majority, at least 2 of 3, has the write on disk, so it is committed and applied.
        done
    """)
