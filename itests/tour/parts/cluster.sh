light_jvms
members() { api "$1" /peers | jq -rs 'map(.peername) | sort | join(" ")'; }
copies() { api "$1" "/pins/$2" | jq '[.peer_map[] | select(.status == "pinned")] | length'; }

cd "$dist"
block operating folder
block operating secrets
block operating functions
block operating start
block operating add
eventually gives 'peer1 peer2 peer3' members 3
eventually gives 3 copies 3 "$CID"
block operating status
for n in 1 2 3; do
  printed "^peer$n pinned$"
  gives 401 http_status --cacert cert.pem "https://127.0.0.1:9${n}94/pins"
  gives 'hello cluster' curl "http://127.0.0.1:8${n}81/ipfs/$CID"
done

block operating ctl
printed 'peer3 .*Sees 2 other peers'
old_password=$(cat password)
block operating password
for n in 1 2 3; do
  eventually api $n /id
  gives 401 http_status --cacert cert.pem -u "admin:$old_password" "https://127.0.0.1:9${n}94/pins"
done

block operating stuck
# A retry may hide the error for a moment, so the block is repeated.
shows_reason() { block operating find && grep "^$STUCK peer. pin_error .*no member has this content" "$work/out"; }
eventually shows_reason
printed '^  "pinned": 3'
block operating recover
eventually gives 3 copies 1 "$STUCK"

eventually test -f peer1/peerstore
block operating backup
gives $'identity.json\npeerstore\nservice.json' ls backups/000001-*/node/files
grep -q 'hello cluster' backups/blocks/*.car
