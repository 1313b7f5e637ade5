setup: sh {{folder}}/unprivileged.sh initdb --pgdata seed --username shop --auth trust --no-locale --no-sync
services:
  primary:
    ports: [sql]
    run: |
      [ "$SAFE" = 1 ] && standbys='*'
      cp -Rp {{shared}}/seed data
      exec sh {{folder}}/unprivileged.sh postgres -D data -k '' -h {{sql.listen.host}} -p {{sql.listen.port}} \
        -c synchronous_standby_names="$standbys"
    ready: ready to accept connections
  standby:
    ports: [sql]
    run: |
      cp -Rp {{shared}}/seed data
      sh {{folder}}/unprivileged.sh touch data/standby.signal
      exec sh {{folder}}/unprivileged.sh postgres -D data -k '' -h {{sql.listen.host}} -p {{sql.listen.port}} \
        -c primary_conninfo=postgresql://shop@{{primary.sql}}
    ready: started streaming WAL
command: node scenario.mjs {{primary.sql}} {{standby.sql}}
