services:
  etcd:
    replicas: 3
    ports: [client, peer]
    run: exec etcd --name {{name}} --data-dir data
      --listen-peer-urls http://{{peer.listen}} --initial-advertise-peer-urls http://{{peer}}
      --listen-client-urls http://{{client.listen}} --advertise-client-urls http://{{client}}
      --initial-cluster {{each etcd}}{{name}}=http://{{peer}}{{end}}
    ready: ready to serve client requests
command: node scenario.mjs {{run}}/history.jsonl {{each etcd}}{{client}}{{end}}
check: dsdebug check-history {{run}}/history.jsonl --model register --fail-on-invalid
