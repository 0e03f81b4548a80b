"""What the text of a typed line says about its effects."""

import re

# They change a machine otherwise than by writing a file in the shell.
_ACTING_PROGRAMS = frozenset((
    "apt", "apt-get", "apt-mark", "crictl", "ctr", "docker", "dpkg", "etcdctl", "etcdutl", "halt", "ip", "iptables",
    "kill", "killall", "kubeadm", "minikube", "modprobe", "mount", "pkill", "poweroff", "reboot", "scp", "service",
    "shutdown", "swapoff", "swapon", "sysctl", "systemctl", "timedatectl", "umount",
))
# What kubectl changes shows in the API server. Any command that is not listed may change a machine.
_READS = re.compile(
    r"(ssh +\S+)?|(ssh +\S+ +)?['\"]?(sudo +)?(\w+=\S+ +)*"
    r"(vim?|nano|k|kubectl|cat|cd|clear|curl|date|df|diff|dig|dropped|echo|exit|export|find"
    r"|free|grep|head|help|history|hostname|jq|journalctl|less|ls|netstat|nslookup|ping|ps|pwd|sleep|sort|ss|tail"
    r"|awk|base64|column|cut|dmesg|du|env|id|lsof|nc|printenv|seq|stat|tr|tree|true|uname|whoami|sed(?!.* -+\w*i)"
    r"|uniq|watch|wc|wget|which|crictl +(ps|pods|logs|inspect\w*|images)|systemctl +(status|cat|is-\w+|list-\S+)"
    r"|kubeadm +(version|upgrade +plan|certs +check-expiration|token +list|config +images +list)|openssl +x509"
    r"|apt-cache|apt +(list|policy|show)|apt-mark +showhold|dpkg +-l"
    r"|etcdctl .*\b(status|health|list|get))(\s.*|['\"]?)", re.DOTALL,
)
# Without its options, such a call only shows something.
_SHOWS = re.compile(
    r"\S+( (help|version|info|status|show|list|ls|stats)\b.*)?|ip \S+( (show|get|list)\b.*)?"
    r"|service \S+ status|etcd(ctl|utl) .*\b(hashkv|version)\b.*"
)
_ACT_BY_OPTIONS = {
    **dict.fromkeys(("halt", "poweroff", "reboot", "shutdown", "swapoff"), ""),
    "iptables": r"(^| )-[ADFINPRX]", "swapon": r"^(-a|/)", "sysctl": r"=|-p|--system",
}
_CHANGES_A_CONTAINER = re.compile(
    r"(k|kubectl) (.* )?exec (.* )?-- ((rm|mv|cp|touch|mkdir|kill|pkill|nginx -s) |(ba)?sh -c .*> */(?!dev/))"
)
_CHANGES_THE_KUBECONFIG = re.compile(r"(k|kubectl) config (set|unset|use|delete|rename)\b(?!.* (-h|--help)\b)")
_QUOTED = re.compile(r"'[^']*'|\"[^\"$`]*\"")
_WRITES_A_SYSTEM_FILE = re.compile(r">\s*/(etc|var|usr|lib)/")
_ONLY_LOOKS = re.compile(
    r"\s*(k|kubectl)( +-\S+( +[^-\s]\S*)?)* +(get|describe|logs|top|events)\b[^;&|>`]*"
    r"(\| *(grep|head|tail|less|wc|sort|jq)\b[^;&|>`]*)*"
)


def only_reads(line: str) -> bool:
    """Whether it changes no machine. It may change objects."""
    plain = line if "ssh" in line else _QUOTED.sub("''", line)  # ssh runs what is quoted
    commands = re.split(r"&&|\|\||[;|\n]", plain.rstrip("; "))
    return not _WRITES_A_SYSTEM_FILE.search(line) and all(_READS.fullmatch(each.strip()) for each in commands)


def has_acted(call: str) -> bool:
    """Whether a program that has succeeded with these arguments has changed a machine or a container."""
    if _CHANGES_A_CONTAINER.match(call[:2000]) or _CHANGES_THE_KUBECONFIG.match(call[:2000]):
        return True
    program, *arguments = call[:2000].split() or [""]
    options = [each for each in arguments if each.startswith("-")]
    if program not in _ACTING_PROGRAMS or "--help" in options or "--version" in options:
        return False
    if program in _ACT_BY_OPTIONS:
        return re.search(_ACT_BY_OPTIONS[program], " ".join(arguments)) is not None
    bare = " ".join((program, *(each for each in arguments if each not in options)))
    return not (only_reads(call) or only_reads(bare) or _SHOWS.fullmatch(bare))


def only_looks(line: str) -> bool:
    """Whether it is a kubectl that changes no object."""
    return _ONLY_LOOKS.fullmatch(line.removeprefix("watch ")) is not None
