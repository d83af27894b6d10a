# The shell in which a part of the tour runs, inside its network namespace. Blocks run in this shell too, so they share variables.
set -euo pipefail
shopt -s expand_aliases
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
dist=$root/distribution/target/holdfast
work=$(mktemp -d)
# The real ipfs-cluster-service comes before the distribution's script of that name.
export PATH=${HOLDFAST_PEERS:-${HOLDFAST_CACHE:-$HOME/.cache/holdfast}/peers}:$dist/bin:$PATH
export HOME=$work HOLDFAST_PATH=$work/.holdfast XDG_CACHE_HOME=$work/caches CLUSTER_MDNSINTERVAL=0s
unset IPFS_PATH IPFS_CLUSTER_PATH http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
ip link set lo up
# A network card that leads nowhere, with the address that the docs use.
ip link add card type veth peer name wire
ip address add 192.0.2.1/32 dev card
ip link set card up
ip link set wire up
cd "$work"
touch out
exec 9>&2

finish() {
  local status=$? pid
  set +e
  [ $status = 0 ] || { tail -n 25 "$work"/*.log "$work"/cluster/*.log "$work/out"; echo "tour: failed at or after ${current:-the start}"; } >&9 2>/dev/null
  # Peers that a block started in a subshell are no jobs. A lock may be stale, so its process must be in this namespace.
  for pid in $(jobs -p) $(awk 1 "$work"/cluster/*/cluster.lock 2>/dev/null); do
    [ "/proc/$pid/ns/net" -ef /proc/$$/ns/net ] && kill -9 "$pid" && wait "$pid"
  done 2>/dev/null
  rm -rf "$work"
  exit $status
}
trap finish EXIT
trap 'exit 1' INT TERM

fail() { echo "tour: $1" >&9; exit 1; }

# An HTTP error fails the block.
curl() { command curl --fail-with-body --no-progress-meter --max-time 120 "$@"; }

# block PAGE NAME: runs the block marked "sh tour NAME", and keeps its output for "printed".
block() {
  local page=$root/docs/$1.md
  [ "$1" != README ] || page=$root/README.md
  current="$1.md, block $2"
  echo "-- $current"
  awk -v name="$2" '$1 ~ /^```/ { on = $2 == "tour" && $3 == name; next } on' "$page" >"$work/block.sh"
  [ -s "$work/block.sh" ] || fail "found no $current"
  rm "$work/out" # a daemon of an earlier block may still write to it
  . "$work/block.sh" >"$work/out" 2>&1
}

printed() { grep -qE -- "$1" "$work/out" || fail "expected '$1' in the output of $current"; }

# gives TEXT COMMAND…: succeeds if the command prints exactly this text.
gives() {
  local found
  found=$("${@:2}") || return 1
  [ "$found" = "$1" ] || { echo "tour: ${*:2}: found '$found', expected '$1'" >&2; return 1; }
}

eventually() {
  local deadline=$((SECONDS + 180))
  until "$@" >"$work/wait.log" 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "not within 180 s: $*"
    command sleep 0.3
  done
}

http_status() { command curl -s -o /dev/null -w '%{http_code}' --max-time 120 "$@"; }

# Saves processor time in parts that start many JVMs.
light_jvms() { export HOLDFAST_CDS=off HOLDFAST_JAVA_OPTS=-XX:TieredStopAtLevel=1; }

start_node() {
  holdfast daemon >"$work/node.log" 2>&1 &
  node=$!
  eventually curl http://127.0.0.1:9094/health/ready
}

stop_node() {
  # The README deletes the jar of the serving tracker, which deserves its warning.
  # After its switch of connectors, a pin may fail until the transfer has brought its content (docs/transfers.md).
  if grep -E ' (WARN|ERROR) ' "$work/node.log" |
    grep -Ev -e 'tracker: durable .* serves instead of example' ${transferred:+-e "FailedPins: the pin of ($transferred) failed: .*not found"}; then
    fail "the log has warnings"
  fi
  kill "$node"
  wait "$node" || fail "the node ended with $?"
}

start_kubo() {
  ipfs init --profile=test >/dev/null
  ipfs config Addresses.API /ip4/127.0.0.1/tcp/5001
  ipfs config --json Experimental.FilestoreEnabled "${filestore:-false}"
  IPFS_TELEMETRY=off ipfs daemon --offline >"$work/kubo.log" 2>&1 &
  eventually curl -X POST http://127.0.0.1:5001/api/v0/id
}
