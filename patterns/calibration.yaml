# yaml-language-server: $schema=calibration.schema.json
# Written by `npm run eval:calibration -- FOLDER... --write`; see docs/accuracy.md. Not edited by hand.
findings: 2333
systems: [activemq, agent-services, airflow, alertmanager, allotments, babeld, bikes, bird, boat-hire, booth, buildbot, bullmq, caddy, celery, ceph, cephfs, cheese-shop, chimney-sweeps, classifieds, clickhouse, cockroach, consul, coredns, couchdb, csync2, customs, dirsrv, django, django-q, dotnet-services, dovecot, ecflow, elixir, etcd, exim, fact-desk, fastd, festival, flask-mongo, freeradius, frontdoor, galera, garage, gateway, gluster, go-services, graphql-services, gridengine, grpc-services, hdfs, heartbeat, helpdesk, icinga, insurer, isc-dhcp, java-services, jupyterhub, kafka, keeper, kubernetes, kvrocks, laravel, locksmiths, lsyncd, lxd, mailman, mariadb, meals, memcached, minio, mit-kerberos, mlflow, mongodb, mongoose-services, monit, mosquitto, munin, mysql, nats, nebula, netdata, nginx, nomad, nut, openbgpd, openldap, opensearch, opensmtpd, orthanc, ovsdb, pacemaker, patroni, pg-auto-failover, pgbackrest, pgbouncer, pgpool, php-fpm, pika-services, postgres, powerdns, prometheus, pysyncobj, ra, rabbitmq, rails, redis, replicas, repmgr, restate, ros, rspamd, samba-ad, seaweedfs, sentinel-services, serf, services, sharedb, skip-hire, sks, slurm, solr, sphinx, squid, subtitles, swift, syncthing, tarantool, taskvine, temporal, tenders, tomcat, torchrun, trafficserver, ucarp, uwsgi, vault, victoriametrics, warehouse, yadifa, yrmcds, zookeeper]
bias: -3.868
weights:
  score: 4.07
  margin: 1.396
  signals: 1.126
  observers: 0.89
  preceded: -1.035
  consequence: -1.683
  support: 0.704
