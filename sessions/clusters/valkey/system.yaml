services:
  valkey:
    replicas: 3
    ports: [client]
    run: |
      [ {{index}} = 1 ] || primary="--replicaof {{valkey1.client.host}} {{valkey1.client.port}}"
      exec valkey-server --bind {{client.listen.host}} --port {{client.listen.port}} $primary \
        --replica-announce-ip {{client.host}} --replica-announce-port {{client.port}} \
        --save '' --repl-diskless-sync-delay 0
    ready: '/replica \S+ succeeded|sync: Finished with success/'
  sentinel:
    replicas: 3
    ports: [client]
    run: |
      cat > sentinel.conf <<END
      bind {{client.listen.host}}
      port {{client.listen.port}}
      sentinel announce-ip {{client.host}}
      sentinel announce-port {{client.port}}
      sentinel monitor shop {{valkey1.client.host}} {{valkey1.client.port}} 2
      sentinel down-after-milliseconds shop 2000
      sentinel failover-timeout shop 4000
      END
      exec valkey-server sentinel.conf --sentinel
    # It has met both other sentinels.
    ready: '/(?s)\+sentinel .*\+sentinel /'
command: node scenario.mjs {{each sentinel}}{{client}}{{end}}
