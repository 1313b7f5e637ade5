# yaml-language-server: $schema=calibration.schema.json
# Written by `npm run eval:calibration -- FOLDER... --write`; see docs/accuracy.md. Not edited by hand.
findings: 2044
systems: [activemq, alertmanager, app, bird, ceph-mon, chain, ctdb, ejabberd, etcd, frr, galera, gluster, keepalived, mosquitto, nameservers, nats, openldap, pacemaker, patroni, pgpool, postgres, rabbitmq, redis, redis-cluster, redis-sentinel, repmgr, serf, services, slurm, tarantool, web, zookeeper]
bias: -3.6
weights:
  score: 6
  margin: 1
  signals: 0.5
  observers: 0
  hasLog: 0
  consequence: -1.5
  support: 0.5
