services:
  nats:
    replicas: 3
    ports: [client, route]
    run: exec nats-server --name {{name}} --jetstream --store_dir .
      --addr {{client.listen.host}} --port {{client.listen.port}} --client_advertise {{client}}
      --cluster_name shop --cluster nats://{{route.listen}} --cluster_advertise {{route}}
      --routes {{each nats}}nats://{{route}}{{end}}
    # A server that joins late logs no leader, so the scenario waits for JetStream.
    ready: Server is ready
command: node scenario.mjs {{each nats}}{{client}}{{end}}
