"""Virtual time, timers, tasks and queues."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from orrery.kernel import (
    SECOND,
    Cancelled,
    Event,
    Kernel,
    Queue,
    QueueEmpty,
    Spinning,
    TaskGroup,
    TimeoutExpired,
    sleep,
    timeout,
)


def test_virtual_time_advances_only_while_tasks_wait() -> None:
    kernel = Kernel(1)
    seen = []

    async def walk() -> None:
        seen.append(kernel.now_ns)
        await sleep(5)
        seen.append(kernel.now_ns)

    kernel.run(walk())
    assert seen == [0, 5]


_DELAYS = st.one_of(st.integers(0, 3), st.integers(1, 1 << 18), st.integers(1, 1 << 40), st.just(1 << 17))


@given(st.lists(st.lists(_DELAYS, max_size=4), min_size=1, max_size=30), st.lists(st.integers(0, 1 << 30), max_size=5))
def test_callbacks_run_by_time_and_then_in_the_order_they_were_scheduled(
    asks: list[list[int]], pauses: list[int]
) -> None:
    """Compares the kernel's order with a sorted list of callbacks; each callback schedules more."""
    kernel = Kernel(1)
    ran: list[tuple[int, int]] = []
    waiting: list[tuple[int, bool, int]] = []  # time, whether it was scheduled at that same time, number
    numbers = iter(range(1 << 30))

    def ask() -> None:
        for delay_ns in asks.pop() if asks else ():
            number = next(numbers)
            waiting.append((kernel.now_ns + delay_ns, delay_ns == 0, number))
            kernel.push(delay_ns, run, number)

    def run(number: int) -> None:
        due = min(waiting)
        assert (due[0], due[2]) == (kernel.now_ns, number)
        waiting.remove(due)
        ran.append((kernel.now_ns, number))
        ask()

    for pause_ns in pauses:
        ask()
        kernel.run_until(kernel.now_ns + pause_ns, max_steps=kernel.steps + 3)
        assert kernel.next_time_ns() == (min(waiting)[0] if waiting else None)
    ask()
    kernel.run_until(1 << 50)
    assert not waiting and ran == sorted(ran, key=lambda entry: entry[0])


def test_callbacks_at_the_same_time_run_in_the_order_they_were_scheduled() -> None:
    kernel = Kernel(1)
    seen: list[str] = []
    kernel.call_at(10, seen.append, "first")
    kernel.call_at(10, lambda: kernel.call_soon(lambda _: seen.append("asked for at ten")))
    kernel.call_at(10, seen.append, "third")
    kernel.run_until(10)
    assert seen == ["first", "third", "asked for at ten"]


def test_run_until_leaves_the_clock_at_the_requested_time() -> None:
    kernel = Kernel(1)
    kernel.run_until(7 * SECOND)
    assert kernel.now_ns == 7 * SECOND


def test_stop_returns_after_the_current_callback_and_the_rest_runs_later() -> None:
    kernel = Kernel(1)
    seen: list[int] = []
    for number in range(4):
        kernel.call_at(10, lambda n=number: (seen.append(n), kernel.stop() if n == 1 else None))
    kernel.run_until(20)
    assert (seen, kernel.now_ns) == ([0, 1], 10)
    kernel.run_until(20)
    assert (seen, kernel.now_ns) == ([0, 1, 2, 3], 20)


def test_a_cancelled_timer_does_not_fire() -> None:
    kernel = Kernel(1)
    seen: list[int] = []
    kernel.call_at(10, seen.append, 1).cancel()
    kernel.run_until(20)
    assert seen == []


def test_a_timeout_interrupts_only_the_wait_inside_it() -> None:
    kernel = Kernel(1)

    async def work() -> int:
        with pytest.raises(TimeoutExpired), timeout(kernel, 10):
            await Event(kernel).wait()
        at_ns = kernel.now_ns
        with timeout(kernel, 10):
            await sleep(5)
        await sleep(100)
        return at_ns

    assert kernel.run(work()) == 10


def test_a_cancelled_task_stops_waiting_and_runs_its_finally_block() -> None:
    kernel = Kernel(1)
    seen: list[str] = []

    async def work() -> None:
        try:
            await sleep(SECOND)
            seen.append("woke")
        except Cancelled:
            seen.append("cancelled")
            raise
        finally:
            seen.append("finally")

    task = kernel.spawn(work(), name="work")
    kernel.call_at(5, task.cancel)
    kernel.run_until(2 * SECOND)
    assert seen == ["cancelled", "finally"] and task.done


def test_a_task_cancelled_before_it_starts_never_runs() -> None:
    kernel = Kernel(1)
    seen: list[str] = []

    async def work() -> None:
        seen.append("began")

    kernel.spawn(work(), name="work").cancel()
    kernel.run_until(1)
    assert seen == []


def test_a_queue_delivers_each_item_once_even_if_a_reader_times_out() -> None:
    kernel = Kernel(1)
    queue: Queue[int] = Queue(kernel)
    taken: list[int] = []

    async def impatient() -> None:
        try:
            with timeout(kernel, 10):
                taken.append(await queue.get())
        except TimeoutExpired:
            pass

    async def patient() -> None:
        while True:
            taken.append(await queue.get())

    kernel.spawn(impatient(), name="impatient")
    kernel.spawn(patient(), name="patient")
    kernel.call_at(10, lambda: [queue.put(n) for n in range(5)])
    kernel.run_until(100)
    assert sorted(taken) == [0, 1, 2, 3, 4]
    with pytest.raises(QueueEmpty):
        queue.get_nowait()


def test_a_task_group_waits_for_its_tasks_and_cancels_the_rest_on_an_error() -> None:
    kernel = Kernel(1)
    seen: list[str] = []

    async def child(name: str, wait_ns: int, error: Exception | None = None) -> None:
        try:
            await sleep(wait_ns)
            if error is not None:
                raise error
            seen.append(name)
        except Cancelled:
            seen.append(f"{name} cancelled")
            raise

    async def good() -> int:
        async with TaskGroup(kernel) as group:
            group.spawn(child("slow", 20), name="slow")
            group.spawn(child("quick", 10), name="quick")
        return kernel.now_ns

    async def bad() -> None:
        async with TaskGroup(kernel) as group:
            group.spawn(child("long", 50), name="long")
            group.spawn(child("", 10, ValueError("no")), name="bad")
            await sleep(1000)

    assert kernel.run(good()) == 20 and seen == ["quick", "slow"]
    with pytest.raises(ValueError, match="no"):
        kernel.run(bad())
    assert seen == ["quick", "slow", "long cancelled"] and kernel.now_ns == 30


def test_joining_a_finished_task_returns_its_result() -> None:
    kernel = Kernel(1)

    async def answer() -> int:
        return 42

    async def work() -> tuple[int, int]:
        task = kernel.spawn(answer(), name="answer")
        first = await task.join()
        await sleep(5)
        return first, await task.join()

    assert kernel.run(work()) == (42, 42)


def test_a_task_that_loops_without_advancing_time_is_detected() -> None:
    kernel = Kernel(1)

    async def spin() -> None:
        while True:
            await sleep(0)

    kernel.spawn(spin(), name="spin")
    with pytest.raises(Spinning):
        kernel.run_until(1)


def test_a_process_that_loops_without_advancing_time_is_stopped() -> None:
    kernel = Kernel(1)
    host = kernel.add_host("a", ip="10.0.0.1")

    async def spin(process: object) -> None:
        while True:
            await sleep(0)

    process = host.add_process("spinner", spin)
    kernel.run_until(SECOND // 2)
    assert process.state == "stopped" and isinstance(kernel.faults.bugs[0][1], Spinning)


def test_random_streams_depend_only_on_seed_and_name() -> None:
    one, same, other = Kernel(7), Kernel(7), Kernel(8)
    assert [one.stream("x").bits(64) for _ in range(3)] == [same.stream("x").bits(64) for _ in range(3)]
    assert one.stream("y").bits(64) != one.stream("z").bits(64)
    assert Kernel(7).stream("x").bits(64) != other.stream("x").bits(64)
    # This must never change: every recorded run depends on it.
    assert Kernel(7).stream("x").uuid() == "4662d152-8ac7-4211-9e50-9d2c21f982f6"


def test_random_numbers_stay_within_their_bounds() -> None:
    stream = Kernel(3).stream("bounds")
    assert {stream.below(3) for _ in range(200)} == {0, 1, 2}
    assert {stream.between(5, 6) for _ in range(100)} == {5, 6}
    assert all(0 <= stream.unit() < 1 for _ in range(100))
    assert not stream.chance(0) and stream.chance(1)
    with pytest.raises(ValueError, match="positive"):
        stream.below(0)


def test_a_task_without_a_result_ends_fails_and_is_cancelled_like_any_other() -> None:
    kernel = Kernel(1)
    errors: list[BaseException] = []

    async def work(fails: bool) -> int:
        await sleep(5)
        if fails:
            raise KeyError
        return 1

    ending, failing, cancelled = [
        kernel.start_task(work(fails), "work", None, lambda _, error: errors.append(error)).drop_result()
        for fails in (False, True, False)
    ]
    kernel.call_at(1, cancelled.cancel)
    assert kernel.run(ending.join()) is None and kernel.now_ns == 5
    assert failing.done and errors == [failing.error] and isinstance(failing.error, KeyError)
    assert cancelled.done and cancelled.error is None


def test_ctrl_c_inside_a_process_stops_the_simulation():
    async def interrupted(process):
        raise KeyboardInterrupt

    kernel = Kernel(1)
    kernel.add_host("a", ip="10.0.0.1").add_process("program", interrupted)
    with pytest.raises(KeyboardInterrupt):
        kernel.run_for(SECOND)
