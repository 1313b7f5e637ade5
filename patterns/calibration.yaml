# yaml-language-server: $schema=calibration.schema.json
# Written by `npm run eval:calibration -- FOLDER... --write`; see docs/accuracy.md. Not edited by hand.
findings: 2044
systems: [activemq, alertmanager, app, bird, ceph-mon, chain, ctdb, ejabberd, etcd, frr, galera, gluster, keepalived, mosquitto, nameservers, nats, openldap, pacemaker, patroni, pgpool, postgres, rabbitmq, redis, redis-cluster, redis-sentinel, repmgr, serf, services, slurm, tarantool, web, zookeeper]
bias: -4.304
weights:
  strength: 3.864
  kinds: 1.388
  structural: 0.681
  complete: 0.246
  margin: 2.192
  consequence: -2.475
  support: 0.933
