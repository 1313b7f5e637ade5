id: version-skew
title: Version skew
status: stable
severity: high
summary: Nodes of different versions run side by side (a rolling upgrade, a rollback, a forgotten node) and do not understand each other's messages or stored data.
aliases: [mixed-version cluster, incompatible versions, broken rolling upgrade, protocol mismatch]
symptoms:
  - nodes of different versions do not understand each other
  - rolling upgrade breaks the cluster while old and new nodes run together
  - old release cannot read the format that the new release writes
  - unsupported version of a message from an upgraded node
  - node with the older release cannot join after the upgrade
  - rollback fails because data was written in the new format
  - downgrade is refused by the cluster
  - one node was forgotten in the upgrade
  - mixed version cluster
  - new nodes use a feature that the old ones do not know
  - errors began with the first upgraded node and ended with the last one
  - after upgrading one server it is refused by the others
  - server versions do not match
  - old and new release do not understand each other during the upgrade
  - half of the nodes run the previous version and reject the new messages
  - new version wrote data that the old one cannot read
  - client is too old for the server's protocol
  - rollback fails since the storage format has changed
accounts:
  - Half of the cluster is on the new release and the two halves do not understand each other.
  - After upgrading the first node the old ones log that they can't decode its messages.
  - The new client sends a field which the old server does not know.
  - We rolled back, and the old version can't read the files that the new one has written.
  - 'The rolling update got stuck in the middle: unknown message type.'
  - Old workers still run yesterday's code and fail on the new jobs.
  - The driver is too new for this database.
  - Nodes with different versions see different results for the same call.
  - An agent with the former prompt works beside one with the new one, and they contradict each other.
  - 'It can''t join: the other members speak an older protocol.'
  - During the deployment some requests hit the old pods, which do not have the new route.
  - The schema was migrated, but one server still uses the old columns.
  - The standby refuses to start since its major version is not that of the primary.
  - Serialization error between the two services since only one of them was rebuilt.
  - One node applies the hard fork and the other one does not.
  - During the rolling upgrade the old nodes drop messages of the new ones as they can't be parsed.
  - Rollback isn't possible, the data files are in the new format.
  - The client library is two versions behind the server, and the call is answered with "unsupported version".
  - 'I updated only the master. Now the agents can''t register: protocol mismatch.'
  - 'InvalidClassException: local class incompatible, since one job manager has the new jar and the task managers the old one.'
  - 'Mixed cluster of 1.4 and 1.5: reads between them fail.'
  - CRD was updated before the operator and it doesn't know the new fields.
  - The consumer was deployed later than the producer and fails on the new schema.
  - 'The server says: unknown command, it''s older than the client expects.'
  - Elasticsearch node with a lower version can't hold replicas of shards created on a newer one.
  - 'Python 3.8 on the scheduler and 3.11 on the workers: pickled tasks can''t be loaded.'
  - The chain forked as some operators hadn't installed the update.
  - Old browser tabs call endpoints that have been removed by the deployment.
  - The two agents use different revisions of the tool description and misunderstand one another's output.
  - One machine was forgotten in the upgrade and has been making trouble since.
  - The new nodes write records that the old ones can't read.
  - Some pods have the new image, some the old one, and requests fail depending on where they go.
  - After the downgrade it doesn't understand its own data.
  - The agent is newer than the server and is turned away with "unsupported protocol".
  - Only one of the two services was deployed, and the field has another name now.
  - In the middle of the rolling update the leader was new, the followers were old, and nothing could be replicated.
  - The plugin was built for an earlier release of the API.
  - It can't decode what it gets from a peer since I updated that one.
  - The library on the client is from last year.
  - A mixed cluster for a day, and afterwards some tables were unreadable.
  - The worker doesn't know this kind of task, it's an older build.
  - The message format changed between 3.1 and 3.2.
  - Three of the five search servers were already updated when the other two lost contact for a moment. They have not been let back in since and the update hangs.
  - In the middle of the update I had to restart a machine that hadn't had its turn yet, and now it refuses to start.
  - After only the first of three test nodes got the new build, the health check never came back and everything answered 503.
  - We tried the new release in production for a day and had to go back. The old program can't open its own file any more.
  - 'I can''t restore the backup from the head office on the branch server: it says the file is 904 and it only supports up to 852.'
  - My laptop only has the older package, and it refuses the household accounts file that I saved on the desktop.
  - My coin collection opens only on the PC where I installed the update; on the other one it says that the file is newer and I should update.
  - The phone updated itself overnight and since then it refuses to link with the program on my PC, which still has last month's release.
  - During the one and a half hours that the deployment took, pushes of apps timed out. Jobs created by updated API machines failed on workers that hadn't had their turn.
  - Setting a run's state fails with "Unknown field" on metadata; the server was installed two weeks before the client.
  - I test against an old shared cluster with the latest client, and the masters there refuse every job because of one additional property.
  - Since we deployed the new build, the jobs that had been scheduled last month can't be read and the dashboard shows an exception.
  - I tried the beta on my tablet, went back to the store version and it can't open my dive log any more; it only tells me to download the latest.
  - 'I wanted to restore my backup on another phone, which says: expected 90, backup has 93.'
  - I updated the scheduler on one of the machines; asking that one for the list of servers gives a JSON error, while the other machines answer as before.
  - The clipboard program on my Windows PC updated to 3.0 and now only shows an error when connecting; the box at home that it talks to wasn't touched.
  - I finally updated the remote support server after a long time, and every customer PC shows as offline since.
  - Uploads go through the wrong door since I installed the latest command line tool; colleagues with last year's tool and the same site are fine.
  - The budget on my phone won't sync any more. The app is from this month, the container at home hasn't been pulled since winter.
  - We bring up the next release beside the running one to avoid downtime. As both use the same database, each makes the other quit and users get 500s.
  - I rebuilt the server program. The machines with the earlier client appear online, drop off after a few seconds and most functions do nothing.
  - On the third game server every berry bush and pond looked like a sheep. I later read that there had been an update the day before.
  - The statistics pane gave a loading error in a tab I'd had open since yesterday. After a refresh I couldn't reproduce it.
  - Now and then, going from one page to the next, I get "unexpected error" and a 404 for some script; reloading cures it.
  - 'Right after the release I couldn''t leave the skills page: clicking on any other menu item did nothing, until I pressed a hard refresh.'
  - While I was entering a product, the settings button went dead. A colleague who opened the site five minutes later had no problem.
  - Three weeks ago the gateway got its update, and our web interface hasn't been able to start a single agent session since.
  - The sidebar shows all my sessions on the Linux box with the right status, but opening any one says that my side speaks 19 and the server 20.
  - I ran a package upgrade in another tab while the agents were working. From then on their wait command came back as "not implemented yet".
  - We renewed the servers first. A few of the thousand clients were experimentally newer still, and now members complain that level 2 isn't within 0 to 1.
  - Our technician updated the server but not the box at the customer's. Both log in at the broker without an error and still never find each other.
  - All the agents are displayed as active after the server update, yet none does any work; on the machines the log says that fetching jobs failed.
  - My friend can enter the game server and I only get "server not responding". He had installed the patch.
  - We were a day late with installing the May release on our wallet machine, and it now marks everybody else's blocks as invalid.
  - The node I set up three months ago ran fine until the 15th. It hasn't got a block since, and peers stall or send a "wrong block".
  - Some peers download the same blocks from me over and over, gigabytes of it; all of them identify themselves with a 0.9 client.
  - My storage wallet stopped at height 135088 on the day of the network change, while a machine with a recent build goes on.
  - The admin console won't log in to one of our interface servers and doesn't say why; with the console from the other site it works.
signals:
  - { signal: version-mismatch, from: any, weight: 3 }
  - { signal: schema-mismatch, from: any, weight: 2 }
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
findings:
  incompatible-version:
    score:
      base: 0.42
      repeats: 0.25
      sustained: 0.1
      severalObservers: 0.03
      errorLevel: 0.1
      infoOnly: -0.15
      duringMaintenance: -0.2
    title: incompatible version reported by <observers>
    summary:
      - <lines>.
  schema-mismatch:
    score:
      base: 0.3
      repeats: 0.2
      sustained: 0.12
      severalObservers: 0
      errorLevel: 0.06
      infoOnly: -0.1
      duringMaintenance: -0.25
    title: queries on <node> do not match the schema
    summary:
      - <lines>.
  since-change:
    score:
      base: 0.32
      failures: 0.1
      specificError: 0.17
      ownErrors: 0.12
      newVersion: 0.08
      rolledBack: 0.08
      outlastsRollout: 0.15
    title: incompatible data or versions since a <change> of <node>
    summary:
      - Since a <change> of <node> at <time>, <writers> logged <count:count:failure> of a kind that was rare or absent before.
      - The version changed from <from> to <to>.
      - The errors suggest that the code or configuration after the <change> is incompatible with the data, the schema or another service.
    advice:
      lasting: compare the first error with what the <change> of <node> changed (messages, queries, stored data), and roll back if they match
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
