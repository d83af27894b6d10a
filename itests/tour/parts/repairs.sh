. "$root/itests/tour/parts/cluster.sh"

# healthy MEMBERS COUNT: these are the members, all hold the first file, and all get a new one.
healthy() {
  local added
  eventually gives "$1" members 1
  eventually gives "$2" copies 1 "$CID"
  added=$(echo "$current" | api 1 /add -F file=@- | jq -r .cid)
  eventually gives "$2" copies 1 "$added"
}
pinset() { api "$1" /allocations | jq -r .cid; }

block operating restart
healthy 'peer1 peer2 peer3' 3

# The new version is a copy of this one. UpgradeIT begins with the released version.
NEW=$work/new
cp -rL "$dist" "$NEW"
block operating upgrade
for n in 1 2 3; do grep -qF "holdfast.home=$NEW" "/proc/$(cat "peer$n/cluster.lock")/cmdline"; done
healthy 'peer1 peer2 peer3' 3

block operating join
healthy 'peer1 peer2 peer3 peer4' 4
block operating leave
healthy 'peer1 peer2 peer3' 3

block operating kill
block operating members
DEAD=$(jq -r .id peer3/identity.json)
printed "^$DEAD [a-z0-9]* .+"
block operating replace
healthy 'peer1 peer2 peer5' 3

before=$(pinset 1)
stop 2
HOLDFAST_PATH=peer2 block recovery refetch
start 2
eventually gives "$before" pinset 2

block operating lose
eventually gives 503 http_status --cacert cert.pem https://127.0.0.1:9194/health/ready
gives "$before" pinset 1
gives 'hello cluster' curl "http://127.0.0.1:8181/ipfs/$CID"
block operating refound
eventually gives "$before" pinset 7
healthy 'peer1 peer6 peer7' 3

block operating restore
healthy 'peer1 peer8 peer9' 3
eventually gives 3 copies 1 "$STUCK"
gives 'hello cluster' curl "http://127.0.0.1:8981/ipfs/$CID"
stop 1; stop 8; stop 9
