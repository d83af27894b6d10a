keep_node=yes
. "$root/itests/tour/parts/smoke.sh"
TMPDIR=$work block README export
printed '"ok":true'
block README openapi
jq -e '.openapi | startswith("3.1")' /tmp/holdfast-openapi.json >/dev/null
block README swap
printed 'tracker: map serves'

# The README gives a deployed jar two seconds; a busy machine may need longer.
is_deployed() { holdfast exec parts | grep tracker-example; }
sleep() { eventually is_deployed; }
block README deploy
printed 'tracker: example serves'
eventually grep 'tracker: durable .* serves instead of example' "$work/node.log"

start_kubo
is_copied() { holdfast exec transfers | grep "^$1 *done"; }
sleep() { eventually is_copied embedded; }
block README kubo
printed '^embedded +done'
printed '^hello holdfast$'
gives "$CID recursive" ipfs pin ls --type=recursive "$CID"
added=$(sed -n 's/^added \(Qm.*\) kubo.txt$/\1/p' "$work/out")
gives 'hello kubo' ipfs cat "$added"
eventually is_copied http
gives 'hello kubo' curl "http://127.0.0.1:8081/ipfs/$added"
is_pinned() { curl "http://127.0.0.1:9094/pins/$1" | grep '"status":"pinned"'; }
eventually is_pinned "$CID"
eventually is_pinned "$added"
transferred="$CID|$added" stop_node
