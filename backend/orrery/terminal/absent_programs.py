"""Programs that a real machine has, or that its administrators install, and that say here that they are not simulated.

A tool of the same name replaces its entry.
"""

from __future__ import annotations

from orrery.userland.shell.context import Io, Tool
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.applets import NOT_SIMULATED

_OF_ADMINISTRATORS = """
aa-complain aa-enforce at auditctl ausearch bridge bpftool buildah busctl calicoctl chronyc cilium containerd
containerd-shim-runc-v2 coredumpctl crio crun ctr dmidecode e2fsck ebtables ethtool falco findmnt firewall-cmd
getenforce git gpg growpart helm hostnamectl htop iftop iotop iptables-restore ip6tables-restore kube-bench kubectx
kubens kustomize localectl locate logrotate loginctl lsb_release lsblk lshw lsns lvdisplay lvextend lvs make mkfs
mkfs.ext4 mkfs.xfs ncdu nerdctl netplan networkctl nmcli nstat ntpdate ntpq parted perf podman pvs resize2fs resolvectl
rmmod rsync runc sar screen sestatus setenforce skopeo snap ssh-copy-id ssh-keygen strace systemd-analyze systemd-cgls
systemd-cgtop systemd-delta systemd-resolve systemd-run tc timedatectl tmux tracepath trivy udevadm ufw
update-alternatives update-ca-certificates vgs visudo vmstat whereis yq zip
""".split()  # noqa: SIM905


async def _not_simulated(shell: Shell, words: list[str], io: Io) -> int:
    io.err(f"{words[0]}: this command is not simulated; type help to list the available commands\n")
    return 1


ABSENT_PROGRAMS: dict[str, Tool] = dict.fromkeys((*NOT_SIMULATED, *_OF_ADMINISTRATORS), _not_simulated)
