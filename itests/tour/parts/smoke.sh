cd "$root"
start_node
block README add
printed '"name":"hello.txt"'
block README pin
printed '"name":"greeting"'
printed '^hello holdfast$'
is_pinned() { curl "http://127.0.0.1:9094/pins/$CID" | grep '"status":"pinned"'; }
eventually is_pinned
block README console
printed greeting
printed PinTracker
[ -n "${keep_node:-}" ] || stop_node
