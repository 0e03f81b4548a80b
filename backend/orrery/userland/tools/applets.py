"""Which programs an image contains, and programs of busybox that say that the simulation does not have them."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.userland.image import ImageProfile
from orrery.userland.shell.context import Io
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.servers import SERVERS
from orrery.userland.tools.tool import Tool

# Programs of busybox 1.37 that do nothing here: those that Debian's images have too, and the others.
_COMMON = frozenset("""
blkid chattr chrt cksum dpkg dpkg-deb expand factor flock fsck fstrim getopt hostid
install last link logger login logname losetup lsattr mesg mkfifo mknod mkswap nologin nsenter
passwd patch pivot_root renice run-parts script setarch shred start-stop-daemon sum
swapoff swapon tsort unexpand unlink unshare wall who
""".split())  # noqa: SIM905
_RARE = frozenset("""
acpid adjtimex arp arping ascii bc beep blkdiscard blockdev bootchartd brctl bunzip2 bzcat bzip2 cal chat chpasswd
chpst chvt conspy cpio crc32 crond crontab cryptpw cttyhack dc deallocvt depmod devmem dhcprelay dnsd
dos2unix dumpkmap dumpleases ed eject envdir envuidgid ether-wake fakeidentd fatattr fbset fbsplash fdflush
fdformat fdisk fgconsole findfs freeramdisk fsck.minix fsfreeze fsync ftpd ftpget ftpput fuser getty halt hdparm
hexedit hwclock i2cdetect i2cdump i2cget i2cset i2ctransfer ifdown ifenslave ifplugd ifup inetd init inotifyd
insmod iostat ipaddr ipcalc iplink ipneigh iproute iprule iptunnel kbd_mode klogd linux32 linux64 loadfont
loadkmap logread lpd lpq lpr lsmod lspci lsscsi lsusb lzcat lzma lzop makedevs makemime man mdev microcom mkdosfs
mke2fs mkfs.ext2 mkfs.minix mkfs.vfat mkpasswd modinfo modprobe mpstat mt nameif nanddump nandwrite nbd-client nmeter
ntpd openvt partprobe pipe_progress pmap popmaildir poweroff powertop pscan pstree pwdx raidautorun rdate rdev
readahead readprofile reboot reformime resize resume rpm rpm2cpio rtcwake run-init runlevel runsv runsvdir rx
scriptreplay seedrng sendmail setconsole setfattr setfont setkeycodes setlogcons setpriv setserial setuidgid sha3sum
slattach smemcap softlimit ssl_client sulogin sv svc svlogd svok switch_root syslogd tcpsvd telnet telnetd
tftp tftpd traceroute traceroute6 ts ttysize tunctl ubiattach ubidetach ubimkvol ubirename ubirmvol ubirsvol
ubiupdatevol udhcpc udhcpc6 udhcpd udpsvd uevent uncompress unit unix2dos unlzma unlzop unxz unzip uudecode uuencode
vconfig vlock volname w watchdog whois xz xzcat zcip
""".split())  # noqa: SIM905
_ANALYSERS = ("tshark", "mtr", "nmap", "iperf3", "socat")  # they do nothing here either
_ONLY_BUSYBOX = frozenset((
    "ash", "ps", "top", "free", "vi", "ip", "ifconfig", "route", "netstat", "nc", "killall", "pidof", "pgrep", "pkill",
    "watch", "httpd", "uptime", "rev", "apk", "usleep", "less", "hexdump", "strings", "tree", "lsof", "xxd",
)) | _RARE
_ONLY_DEBIAN = frozenset((
    "ipcmk", "bash", "dash", "perl", "tac", "vim", "nano", "lscpu", "runuser", "useradd", "usermod",
    "userdel", "groupadd", "groupdel", "join", "stdbuf",
))
# In no image, unless its contents are unknown.
_EXTRA = (
    "vim", "nano", "systemctl", "journalctl", "crictl", "apparmor_parser", "aa-status", "gosu", "su-exec", "ss", "jq",
    "column", "envsubst",
)


_MANAGERS = {
    "apk": ("alpine",), "dnf": ("fedora",), "yum": ("fedora",), "apt": ("debian", "ubuntu"),
    "apt-get": ("debian", "ubuntu"),
}  # by the package manager: where it is


def runs_in(image: ImageProfile, name: str) -> bool:
    """Whether the image contains the program."""
    if name in ("curl", "wget", "nslookup", "dig", "host", "getent", "ping", "tcpdump"):
        return image.has_client(name)
    if image.base == "scratch":
        return name in image.programs or name in image.tools
    if name in _MANAGERS:
        return image.distribution in _MANAGERS[name]
    if name in _ANALYSERS:
        return name in image.tools
    if name in _EXTRA:
        return not image.described or name in image.tools
    if name in SERVERS:
        return name in image.programs or name in image.tools or (image.base == "busybox" and name in _ONLY_BUSYBOX)
    missing = _ONLY_DEBIAN if image.base == "busybox" else _ONLY_BUSYBOX
    return name not in missing or name in image.tools or not image.described


async def _not_simulated(shell: Shell, words: list[str], io: Io) -> int:
    io.err(f"{words[0]}: this command is not simulated\n")
    return 1


NOT_SIMULATED = tuple(sorted({*_COMMON, *_RARE, *_ANALYSERS}))
APPLETS: Mapping[str, Tool] = dict.fromkeys(NOT_SIMULATED, _not_simulated)
