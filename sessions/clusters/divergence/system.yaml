services:
  store:
    replicas: 3
    ports: [http]
    run: exec node {{folder}}/store.mjs {{http.listen}} {{http}} {{each store}}{{http}}{{end}}
    ready: accepting writes
command: node scenario.mjs {{each store}}{{http}}{{end}}
