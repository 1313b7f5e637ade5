# yaml-language-server: $schema=calibration.schema.json
# Written by `npm run eval:calibration -- FOLDER... --write`; see docs/accuracy.md. Not edited by hand.
findings: 2044
systems: [activemq, alertmanager, app, bird, ceph-mon, chain, ctdb, ejabberd, etcd, frr, galera, gluster, keepalived, mosquitto, nameservers, nats, openldap, pacemaker, patroni, pgpool, postgres, rabbitmq, redis, redis-cluster, redis-sentinel, repmgr, serf, services, slurm, tarantool, web, zookeeper]
bias: -3.567
weights:
  score: 4.374
  margin: 1.535
  signals: 0.644
  observers: 0.752
  consequence: -2.219
  preceded: -1.046
  support: 0.856
