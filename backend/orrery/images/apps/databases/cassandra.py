"""Cassandra, as in Kubernetes' tutorial: it accepts connections, and nodetool lists the ring."""

from __future__ import annotations

from orrery.images.building import server_image
from orrery.kernel import MILLISECOND

_NODETOOL = r"""
case $1 in
  status)
    echo "Datacenter: ${CASSANDRA_DC:-datacenter1}"; echo "======================"
    echo "Status=Up/Down"; echo "|/ State=Normal/Leaving/Joining/Moving"
    row='%-3s %-13s %-10s %-7s %-17s %-37s %s\n'
    printf "$row" -- Address Load Tokens 'Owns (effective)' 'Host ID' Rack
    ring=$([ -z "$CASSANDRA_SEEDS" ] || getent hosts ${CASSANDRA_SEEDS#*.} | awk '{print $1}')
    ring=${ring:-$(hostname -i)}
    share=$((1000 / $(echo $ring | wc -w)))
    for ip in $ring; do
      id=$(echo $ip | md5sum); id=${id:0:8}-${id:8:4}-${id:12:4}-${id:16:4}-${id:20:12}
      printf "$row" UN $ip '83.57 KiB' 32 $((share / 10)).$((share % 10))% $id ${CASSANDRA_RACK:-rack1}
    done ;;
  drain)
    note() { echo "INFO  $(date +%Y-%m-%dT%H:%M:%SZ) $1" > /proc/1/fd/1; }
    note "DRAINING: starting drain process"; sleep 1; note DRAINED ;;
  *) echo "nodetool: only status and drain are simulated" >&2; exit 1 ;;
esac
"""

IMAGES = (
    server_image(
        "gcr.io/google-samples/cassandra", 150, "java CassandraDaemon", (7000, 7199, 9042), 12_000,
        stop_ns=1500 * MILLISECOND, tools=("ps", "nc", "java"),
        own_files={"/usr/bin/nodetool": _NODETOOL, "/ready-probe.sh": "nc -w 2 localhost 9042\n"},
        log=(
            "INFO  {time} Hostname: {pod}", "INFO  {time} Loading persisted ring state",
            "INFO  {time} Starting Messaging Service on port 7000", "INFO  {time} JOINING: Finish joining ring",
            "INFO  {time} Starting listening for CQL clients on /0.0.0.0:9042 (unencrypted)...",
        ),
    ),
)
