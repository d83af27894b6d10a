light_jvms
A=http://127.0.0.1:9094
pins() { curl "$A/allocations?${1:-}" | jq -s length; }
mkdir -m 700 "$HOLDFAST_PATH"
cat >"$HOLDFAST_PATH/service.json" <<END
{"cluster": {}, "observations": {"metrics": {"enable_stats": true}},
 "ipfs_connector": {"ipfshttp": {}}, "api": {"restapi": {}, "pinsvcapi": {}, $(grep '^"ipfsproxy"' "$root/docs/proxy.md")}}
END
start_kubo
start_node
# Like the files of IPFS Cluster, this one has no section holdfast.http.
eventually curl http://127.0.0.1:8888/metrics

echo 'hello proxy' >file.txt
eventually curl -X POST http://127.0.0.1:9095/api/v0/version
block proxy use
printed "^$CID recursive"
printed '^hello proxy$'
gives 1 pins

CID=$(echo photos | ipfs add -Q)
eventually curl http://127.0.0.1:9097/pins
block pinning-service use
printed "^$CID\spinned\sphotos"
gives 1 pins
block pinning-service openapi
jq -e '.openapi | startswith("3.1")' pinning-openapi.json >/dev/null
jq '.api.pinsvcapi.basic_auth_credentials = {name: "password"}' "$HOLDFAST_PATH/service.json" >edited.json
mv edited.json "$HOLDFAST_PATH/service.json"
eventually gives 401 http_status http://127.0.0.1:9097/pins
block pinning-service token
gives 200 http_status -H "Authorization: Bearer $(jq -r .token out)" http://127.0.0.1:9097/pins

mkdir site
echo 'hello gateway' >site/hello.txt
head -c 3000000 /dev/urandom >site/film.mp4
CID=$(ipfs-cluster-ctl add -r -Q --name site site)
block gateway get
printed '^hello gateway$'
diff -r site "$CID"
gives 2 expr "$(wc -c <content.car)" / 1048576
gives 1 expr "$(wc -c <start.car)" / 1048576

curl -X POST "$A/pins/$CID?name=backup/2026-01&meta-owner=ann" >/dev/null
block queries find
gives 1 grep -c '"name"' out
printed '"name":"backup/2026-01"'
block queries count
printed '"pins":2,'
block queries pages
gives 2 jq -s length out

block bulk pins
gives 2 grep -c '"ok":true' out
printed '"done":2,"failed":0'
gives 0 pins
block bulk state
gives 2 jq -s length copy.ndjson

cp site/film.mp4 film.mkv
block sharding add
printed '"status":"(sharded|pinning|pin_queued)"'
cmp film.mkv copy.mkv
gives 0 pins prefix=film
