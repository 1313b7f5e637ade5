id: version-skew
title: Version skew
status: stable
severity: high
summary: Nodes of different versions run side by side (a rolling upgrade, a rollback, a forgotten node) and do not understand each other's messages or stored data.
sign: old and new versions cannot read each other's data
aliases: [mixed-version cluster, incompatible versions, broken rolling upgrade, protocol mismatch]
signals:
  - { signal: version-mismatch, from: any, weight: 3 }
  - { signal: schema-mismatch, from: any, weight: 2 }
stated:
  - signals: [version-mismatch, schema-mismatch]
    culprit: none
    title: <node> reported a version or schema that does not fit
expects:
  - the nodes' startup banners show different versions
  - errors begin with the first upgraded (or rolled back) node and only between old and new
  - errors name a version, a format, a feature or an unknown field
contradicts:
  - all nodes run the same build
  - nodes of the same version fail among themselves in the same way
causes: [network-partition, state-divergence, crash-loop, replication-lag, cascading-failure]
confusable:
  - { pattern: faulty-release, tell: 'If the new version also fails on its own, it is broken; skew needs two versions that interact.' }
  - { pattern: network-partition, tell: 'In a partition connections fail; here they succeed and the content is rejected.' }
  - { pattern: certificate-rotation, tell: 'If the error names a certificate or a CA, the rotation is the cause.' }
  - { pattern: state-divergence, tell: 'If old and new nodes accept each other but compute different results, they diverge; the versions are then the cause.' }
collect:
  - version and build of each node, and when each was started
  - the first error between an old and a new node, with both logs
  - feature flags, protocol and schema versions in effect
mitigations:
  - halt the upgrade; bring all nodes to one version, forward if data was already written in the new format
  - upgrade in the order and in the steps that the release notes allow, without skipping a version
  - enable new formats and features only when every node runs the new version
  - test each pair of adjacent versions side by side, with a rollback in the middle
advice:
  lasting: halt the upgrade at <node>; bring all nodes to one version, forward if data was already written in the new format
  over:
    - check that all nodes run one version now, and find what <node> wrote in another format from <time> on
    - upgrade in the order and in the steps that the release notes allow, without skipping a version
    - test each pair of adjacent versions side by side, with a rollback in the middle
reasons:
  - signal: declared-otherwise
    mostly: true
    title: '<node> reports a queue or exchange redeclared with different arguments'
    advice:
      - find the client that declares it with the arguments in the error of <node>, and make them match the existing ones; the servers need no upgrade
      - 'to change it, use a policy or move to a new name: deleting it loses its messages'
verify:
  - all nodes report one version, and no message is rejected for its version
  - after a rollback, data written by the newer version that the older one cannot read
provoke: |
  # Two versions in one cluster, and a rollback after the new one has written (docker compose, N and N-1).
  docker compose up -d n1 n2 n3                                   # all on N-1
  docker compose run -d --name n3-new new-version ...             # n3 on N: the rolling upgrade, one node
  ./workload --seconds 60                                         # writes through old and new nodes
  docker compose stop n3-new && docker compose up -d n3           # back to N-1 on the same data
  # A simpler case: give an older Redis the data file of a newer one.
  docker run --rm -v "$PWD/data:/data" redis:7.2 sh -c 'redis-server --daemonize yes --dir /data; sleep 1; redis-cli set a b; redis-cli save'
  docker run --rm -v "$PWD/data:/data" redis:6.2 redis-server --dir /data
  # Expected: "Can't handle RDB format version" and an exit; in a cluster: rejected joins or undecodable
  # messages that begin with the first node of the other version.
metrics: [nodes per version, age of the oldest version since the upgrade began, messages rejected for their version, feature or protocol level in effect]
alerts:
  - two versions run side by side for longer than an upgrade takes. A node was forgotten or the upgrade has stopped.
  - messages are rejected for their version. Healthy nodes on adjacent versions reject none.
incidents:
  - { title: 'After a partial rollback two nodes break each other with protocol violations', url: "https://github.com/redpanda-data/redpanda/issues/5506", system: Redpanda }
  - { title: 'Old nodes trip over manifests written by new ones in a rolling upgrade', url: "https://github.com/redpanda-data/redpanda/issues/6837", system: Redpanda }
  - { title: 'A downgraded node cannot join because a new feature is active', url: "https://github.com/scylladb/scylladb/issues/2635", system: ScyllaDB }
references:
  - { title: 'Two releases in a row that break rolling upgrades, and the wire changes behind it', url: "https://github.com/pathosDev/actor-ts/issues/1304" }
false_positives:
  - a client library that is a version behind and supported
cases:
  fires:
    - symptoms: In the rolling upgrade old and new nodes run together and do not understand each other; messages of the new version are refused.
    - logs: |-
        10:00:00 n1 WARN transport: java.lang.IllegalStateException: Received message from unsupported version: [6.8.0] minimal compatible version is: [7.10.0]
        10:00:05 n1 WARN transport: java.lang.IllegalStateException: Received message from unsupported version: [6.8.0] minimal compatible version is: [7.10.0]
  quiet:
    - symptoms: The network between the racks is down.
    - symptoms: The queue grows because the consumer is slow.
  confusable:
    - symptoms: A process fails at every start with the same error and is restarted again and again.
      expect: crash-loop
