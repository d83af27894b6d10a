light_jvms
start_kubo
CID=$(echo migrated | ipfs add -Q)
export CLUSTER_SECRET=$(openssl rand -hex 32)

# machine N CONSENSUS: switches to a home folder and an address of its own, with the folder of an IPFS Cluster peer.
machine() {
  host=127.0.0.$1
  export HOME=$work/machine$1
  export HOLDFAST_PATH=$HOME/.holdfast CLUSTER_LISTENMULTIADDRESS=/ip4/$host/tcp/9096 CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS=/ip4/$host/tcp/9094 \
    CLUSTER_IPFSPROXY_LISTENMULTIADDRESS=/ip4/$host/tcp/9095 CLUSTER_PINSVCAPI_HTTPLISTENMULTIADDRESS=/ip4/$host/tcp/9097 \
    HOLDFAST_HTTP_GATEWAYLISTENMULTIADDRESS=/ip4/$host/tcp/8081
  mkdir "$HOME"
  ipfs-cluster-service --config ~/.ipfs-cluster init --consensus "$2" >>old.log 2>&1
}
has_pin() { curl "http://$host:9094/allocations/$CID"; }
pin_on_old_peer() {
  ipfs-cluster-service --config ~/.ipfs-cluster daemon >>old.log 2>&1 &
  eventually curl -X POST "http://$host:9094/pins/$CID"
  eventually has_pin
  kill $!
  wait $!
}

machine 1 raft
pin_on_old_peer
block migration dry-run
printed '1 pins, up to term'
block migration first
eventually curl "http://$host:9094/health/ready"
eventually has_pin

FIRST=/ip4/$host/tcp/9096/p2p/$(jq -r .id ~/.ipfs-cluster/identity.json)
machine 2 raft
block migration others
eventually has_pin

machine 3 crdt
pin_on_old_peer
block migration crdt
holdfast state export >exported.json
gives 1 jq -s length exported.json
grep -q "$CID" exported.json
