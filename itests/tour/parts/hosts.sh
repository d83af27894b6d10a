light_jvms
block operating hosts
# The three hosts share this namespace, so each peer listens on its own address instead of 0.0.0.0.
for host in 10.0.0.{1,2,3}; do
  ip address add "$host/32" dev lo
  CLUSTER_LISTENMULTIADDRESS=/ip4/$host/tcp/9096 CLUSTER_RESTAPI_HTTPLISTENMULTIADDRESS=/ip4/$host/tcp/9094 \
    HOLDFAST_HTTP_GATEWAYLISTENMULTIADDRESS=/ip4/$host/tcp/8081 HOLDFAST_PATH=hosts/$host holdfast daemon >"$host.log" 2>&1 &
done
for host in 10.0.0.{1,2,3}; do
  eventually curl --cacert cert.pem "https://$host:9094/health/ready"
  gives 401 http_status --cacert cert.pem "https://$host:9094/pins"
done
lists_all() { block operating hosts-peers && gives $'10.0.0.1\n10.0.0.2\n10.0.0.3' sort "$work/out"; }
eventually lists_all
