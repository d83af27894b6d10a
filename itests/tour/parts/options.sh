light_jvms
A=http://127.0.0.1:9094
holdfast --config spare init >/dev/null
ID=$(jq -r .id spare/identity.json)
mkdir -m 700 "$HOLDFAST_PATH"
jq '{cluster: {}, ipfs_connector: {ipfshttp: {}}, holdfast: {ipfs_http: {allow_nocopy: true}},
  api: {ipfsproxy: {}, restapi: {libp2p_listen_multiaddress: "/ip4/0.0.0.0/tcp/9100", id, private_key}}}' spare/identity.json >"$HOLDFAST_PATH/service.json"
filestore=true start_kubo
start_node

eventually grep 'listens on.*/tcp/9100' node.log
block configuration libp2p
printed "^$(jq -r .id "$HOLDFAST_PATH/identity.json")"

head -c 1000000 /dev/urandom >film.mkv
eventually curl -X POST http://127.0.0.1:9095/api/v0/version
block compatibility-rest nocopy
printed '"name":"film.mkv"'
gives 4 grep -c '^ok' <(ipfs filestore verify)
