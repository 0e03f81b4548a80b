"""What the kernel of a machine shows about it in /proc, to its own programs and to all containers, and in /sys."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from orrery.kernel import MILLISECOND, SECOND
from orrery.node.containerd.machine_state import MachineState
from orrery.node.containerd.namespaces import IdRange
from orrery.userland.files.folders import LiveFolder
from orrery.userland.files.identity import FilePermissions
from orrery.userland.system.hardware import PAGE_SIZES, Hardware, list_text
from orrery.userland.system.kernel import CGROUPS, LINUX

CONTROLLERS = "cpuset cpu io memory hugetlb pids rdma misc\n"  # of control groups
_USUAL_PAGES = "hugepages-2Mi"  # which /proc/meminfo counts
_TICK_NS = 10 * MILLISECOND  # the unit of /proc/stat
_FLAGS = (
    "fpu vme de pse tsc msr pae mce cx8 apic sep mtrr pge mca cmov pat pse36 clflush mmx fxsr sse sse2 ss ht syscall "
    "nx pdpe1gb rdtscp lm constant_tsc rep_good nopl xtopology cpuid pni pclmulqdq ssse3 fma cx16 pcid sse4_1 sse4_2 "
    "x2apic movbe popcnt aes xsave avx f16c rdrand hypervisor lahf_lm abm bmi1 avx2 bmi2 erms invpcid"
)


def machine_files(machine: MachineState) -> LiveFolder:
    """By path below /proc: the text at the time when somebody reads it."""
    return LiveFolder({
        "/cpuinfo": lambda: "".join(_cpu(number, machine.hardware) for number in range(machine.hardware.cpus)),
        "/loadavg": lambda: _load(machine), "/meminfo": lambda: _memory(machine), "/stat": lambda: _stat(machine),
        "/uptime": lambda: _uptime(machine), "/version": lambda: LINUX.text, "/swaps": lambda: swap_table(machine),
    }, FilePermissions(mode=0o555))


def own_kernel_files(machine: MachineState) -> dict[str, Callable[[], str]]:
    """What the machine's own programs see in /proc and /sys, by path."""
    return {
        **{f"/proc{path}": read for path, read in machine.kernel_files.live.items()},
        **dict.fromkeys(("/proc/self/uid_map", "/proc/self/gid_map"), lambda: IdRange().map_text),
        **{f"/proc/self/ns/{kind}": partial(str, f"{kind}:[{number}]")
           for kind, number in machine.namespaces.host.numbers.items()},
        f"{CGROUPS}/cgroup.controllers": lambda: CONTROLLERS,
        f"{CGROUPS}/kubepods.slice/memory.current": lambda: f"{_memory_of_pods(machine)}\n",
        f"{CGROUPS}/kubepods.slice/memory.stat": lambda: memory_statistics(_memory_of_pods(machine)),
        "/sys/kernel/security/apparmor/profiles": lambda: "".join(
            f"{profile.title}\n" for profile in machine.profiles.values()
        ),
        "/sys/module/apparmor/parameters/enabled": lambda: "Y\n",
        **_layout(machine.hardware),
        **{f"/proc/sys{path}": partial(_parameter, machine, path) for path in parameter_files(machine)},
    }


def fixed_parameters(machine: MachineState) -> dict[str, str]:
    """The kernel parameters that the simulated network relies on, by path below /proc/sys."""
    return {
        **dict.fromkeys(("/net/ipv4/ip_forward", "/net/ipv4/conf/all/forwarding", "/net/bridge/bridge-nf-call-iptables",
                         "/net/bridge/bridge-nf-call-ip6tables"), "1\n"),
        "/net/netfilter/nf_conntrack_max": f"{32768 * max(4, machine.hardware.cpus)}\n",  # as kube-proxy sets it
    }


def parameter_files(machine: MachineState) -> dict[str, str]:
    """All kernel parameters, likewise."""
    network = {f"/net{path}": text for path, text in machine.namespaces.host.network.items()}
    found = {path: text for path, text in {**machine.namespaces.kernel, **network}.items() if text is not None}
    return found | fixed_parameters(machine)


def _parameter(machine: MachineState, path: str) -> str:
    return parameter_files(machine).get(path, "")


def _layout(hardware: Hardware) -> dict[str, Callable[[], str]]:
    """The files in /sys about CPUs, NUMA nodes and huge pages."""
    devices, nodes = "/sys/devices/system", range(hardware.numa_nodes)
    places = {"/sys/kernel/mm": None, **{f"{devices}/node/node{node}": node for node in nodes}}

    def cpus(node: int) -> str:
        return f"{list_text(hardware.cpus_of(node))}\n"

    def pages(name: str, node: int | None) -> str:
        return f"{hardware.pages(name, node)}\n"

    return {
        f"{devices}/cpu/online": lambda: f"{list_text(range(hardware.cpus))}\n",
        f"{devices}/node/online": lambda: f"{list_text(nodes)}\n",
        **{f"{devices}/node/node{node}/cpulist": partial(cpus, node) for node in nodes},
        **{f"{place}/hugepages/hugepages-{size >> 10}kB/nr_hugepages": partial(pages, name, node)
           for place, node in places.items() for name, size in PAGE_SIZES.items()},
    }


def swap_table(machine: MachineState) -> str:
    """``/proc/swaps``."""
    return "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n" + "".join(
        f"{path:<39} file\t\t{size >> 10}\t\t0\t\t{-at}\n" for at, (path, size) in enumerate(machine.swaps.items(), 2)
    )


def _memory_of_pods(machine: MachineState) -> int:
    return sum(each.meter.memory_bytes(machine.host.kernel.now_ns) for each in machine.every())


def memory_statistics(used_bytes: int) -> str:
    """``memory.stat`` of a control group."""
    return f"anon {used_bytes}\nfile 0\ninactive_file 0\nactive_file 0\n"


def _cpu(number: int, hardware: Hardware) -> str:
    cores = hardware.cores // hardware.numa_nodes  # of a socket
    values = {
        "processor": number, "vendor_id": "GenuineIntel", "cpu family": 6, "model": 85,
        "model name": "Intel Xeon Processor (Skylake, IBRS)", "stepping": 4, "cpu MHz": "2593.906",
        "cache size": "16384 KB", "physical id": hardware.node_of(number), "siblings": cores * hardware.threads,
        "core id": hardware.core_of(number) % cores, "cpu cores": cores,
        "apicid": number, "fpu": "yes", "cpuid level": 13, "flags": _FLAGS, "bogomips": "5187.81",
        "address sizes": "46 bits physical, 48 bits virtual",
    }
    tabs = {name: "\t\t" if len(name) < 8 else "\t" for name in values}
    return "".join(f"{name}{tabs[name]}: {value}\n" for name, value in values.items()) + "\n"


def _load(machine: MachineState) -> str:
    (one, five, fifteen), count = machine.load_averages(), machine.process_count()
    return f"{one:.2f} {five:.2f} {fifteen:.2f} {max(1, round(one))}/{count} {count}\n"


def _memory(machine: MachineState) -> str:
    total, used = machine.hardware.memory_bytes, machine.memory_bytes()
    free, swap = max(0, total - used), sum(machine.swaps.values())
    sizes = {
        "MemTotal": total, "MemFree": free, "MemAvailable": free, "Buffers": 0, "Cached": 0, "SwapCached": 0,
        "Active": used, "Inactive": 0, "SwapTotal": swap, "SwapFree": swap, "Dirty": 0, "AnonPages": used, "Shmem": 0,
    }
    page, pages = PAGE_SIZES[_USUAL_PAGES], machine.hardware.pages(_USUAL_PAGES)
    taken = sum(folder.size_bytes for folder in machine.folders.values() if folder.page_bytes == page) // page
    counts = {"Total": pages, "Free": max(0, pages - taken), "Rsvd": 0, "Surp": 0}

    def lines(amounts: dict[str, int]) -> str:
        return "".join(f"{f'{name}:':<15} {size >> 10:>8} kB\n" for name, size in amounts.items())

    return (
        lines(sizes) + "".join(f"{f'HugePages_{name}:':<16} {count:>7}\n" for name, count in counts.items())
        + lines({"Hugepagesize": page, "Hugetlb": machine.hardware.huge_bytes})
    )


def _uptime(machine: MachineState) -> str:
    up_ns = _up_ns(machine)
    return f"{up_ns / SECOND:.2f} {_idle_ns(machine) / SECOND:.2f}\n"


def _up_ns(machine: MachineState) -> int:
    return machine.host.kernel.now_ns - machine.host.booted_ns


def _idle_ns(machine: MachineState) -> int:
    return max(0, _up_ns(machine) * machine.hardware.cpus - machine.cpu_ns())


def _stat(machine: MachineState) -> str:
    """The CPU time is spread evenly over the cores; the time in the kernel counts as the programs' own."""
    cpus, used, idle = machine.hardware.cpus, machine.cpu_ns() // _TICK_NS, _idle_ns(machine) // _TICK_NS
    rows = [("cpu ", 1), *((f"cpu{number}", cpus) for number in range(cpus))]
    return "".join(f"{name} {used // part} 0 0 {idle // part} 0 0 0 0 0 0\n" for name, part in rows) + (
        f"btime {(machine.host.wall_ns() - _up_ns(machine)) // SECOND}\nprocesses {machine.process_count()}\n"
        f"procs_running {max(1, round(machine.load_averages()[0]))}\nprocs_blocked 0\n"
    )
