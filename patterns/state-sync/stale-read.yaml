id: stale-read
title: Stale read
status: stable
severity: medium
summary: A read returns a value older than one that was already acknowledged or read.
aliases: [old value, outdated read, read-your-writes violation, non-monotonic read]
symptoms:
  - reads return old data
  - write not visible right after it
  - value goes back to an earlier one
  - replica serves an old version
  - history is not linearizable
  - cache serves old data after an update
  - read after failover misses recent writes
  - reads from different servers disagree
  - client does not see its own write
  - old value is returned after an update
  - reads go to a lagging replica
  - read from follower returns old data
  - cache is not invalidated
  - stale data is shown
  - read after write misses the write
  - watch cache serves old objects
  - configuration of an hour ago is still served
  - value read is not the latest
  - list returns deleted objects
  - follower has not applied the write yet
  - deleted entry still shows up
  - list shows an old version after the change
  - two reads return the newer and then the older value
  - replica answers with outdated data
  - index is not refreshed after a write
  - reader gets an old snapshot
  - linearizable read is violated
  - history of a register is not linearizable
  - node that was partitioned serves old values
  - cache keeps the old value
  - read index is not confirmed with the majority
  - client reads from a follower that is behind
  - informer or watch cache is behind
  - discovery returns instances that are gone
  - revision lower than one seen before
  - older revision is returned after a newer one
  - write goes to the primary and the read to a replica that has not received it
  - reads have to go to the primary because replicas are behind
  - eventual consistency shows old values
  - record just created is not found by the next request
  - page shows the old value right after saving
  - after an update I sometimes get the previous version
  - reading from the second server gives yesterday's data
  - refreshing the page alternates between old and new
  - background job cannot find the user that was inserted a second ago
  - deleted item still appears in the list
  - removed entries come back in some queries
  - cached permissions are still used after they were changed
  - same query twice, different answer, nothing written in between
  - reads go to the read-only copy and miss my own insert
  - service uses an old address from its cache
  - the balance shown is from before the payment
  - search does not return the document I have just added
  - a client reads an older state than it has already seen
  - lookup after write returns nothing, a retry works
  - follower read returns a value that was replaced seconds ago
  - endpoint list still has addresses of pods that are gone
  - configuration client gets the previous revision
  - read after write inconsistency
  - query to the standby misses the row
  - the watch cache is behind the store
  - get returns the old object after a successful put
  - listing does not include the file I uploaded a moment ago
  - leader without a lease answers from its old state
  - client switched to another server and sees older data than before
  - stale entries in service discovery
accounts:
  - I save, the page reloads, and the old text is there.
  - The record that I have just created isn't found.
  - After the password change the old one still works on some servers.
  - The cache still has the old price.
  - Press F5 and sometimes it's the new one, sometimes the old one.
  - The list still contains what I deleted.
  - The follower answers from before the update.
  - Discovery hands out addresses of instances that no longer exist.
  - The controller decides on an old copy of the object.
  - Get after put gives 404.
  - The agent works with a version of the file which has been replaced since.
  - Reading from the secondary gives yesterday's figures.
  - The config was changed an hour ago and one server still uses the previous one.
  - The user has paid and still sees the invoice as open.
  - 'Read from the replica right after the insert: nothing there. Half a second later it''s there.'
  - The API returns the old status for a few seconds after I have changed it.
  - ZooKeeper client on another server doesn't see the node that was just created.
  - kubectl shows the deleted pod, the informer's cache is behind.
  - After the failover the new master has an older value.
  - The CDN delivers yesterday's version.
  - Follower reads are not linearizable, one client saw 2 and afterwards another one saw 1.
  - The profile picture changes back and forth when I reload.
  - After logging out I'm still logged in on the other server.
  - Our service caches the feature flags and needs an hour until it sees a change.
  - The list endpoint does not have the object that the create endpoint has just confirmed.
  - Queries with secondaryPreferred miss what we have just saved.
  - Consul DNS returns services that were deregistered a while ago.
  - The agent answered from a summary written before the last changes.
  - The search finds documents that I've removed.
  - I've just changed it and still see the old one.
  - The second server hasn't heard of the change yet and answers as before.
  - What I created a moment ago doesn't exist according to the next request.
  - One of the nodes serves last week's configuration.
  - The cache wasn't told.
  - A deleted file can still be opened by others.
  - The API says the balance is 100, the receipt says 80.
  - The value was 7, then 8, and now a reader gets 7 again.
  - The page after saving shows what was there before saving.
  - A lookup directly after registration says that the user is unknown.
  - The replica that answers is behind the one I wrote to.
  - The permission was taken away and it still works.
  - The old address is handed out long after the move.
  - Creating a course works, opening it from the link in the answer says 404, and pressing reload brings it up.
  - Our admins in Australia change a policy, and the form jumps back to what was there before. Colleagues next to the database don't have that.
  - Updating a payment returns the record as it was before the update every now and then.
  - I've met all the criteria since yesterday and the project page says so, but the badge in our readme still shows 92%.
  - The script that you deliver for the web isn't the one from the release of last month; a hard refresh doesn't help.
  - After I correct an article, the first visitor gets the text with the mistake and only the one after him the new one.
  - I replaced the video a minute after uploading it, and for some viewers the first version plays to this day.
  - I pressed "clear cache" and the page is right. I press F5 and the old one is there, F5 again and it's right.
  - A redirect that I add in the back office works there and gives "page not found" on the public servers until I log in to each of them.
  - Editors change where a link leads, but visitors are sent to the former page until we restart the web app.
  - With one server everything is fine. Since we have two, what I publish is only visible on the one where I published it.
  - After its restart the operator didn't see the namespace that it had made itself, made a second one, then deleted one of them with the whole datacenter in it.
  - I ask for three workers, it starts five, and a moment later removes two at random, sometimes one that had my data.
  - I create the child resources, the next pass lists them and finds none, and so it creates them again.
  - A volume that has just been given to one claim is offered to the next as if it were free.
  - A sandbox that I've deleted is listed again some seconds later, and asking for its details gives its state from before.
  - I took the intern out of the "editors" group, and he could go on publishing all afternoon.
  - She's no longer in the admin group, her laptop was rebooted twice, and she's still its administrator.
  - We deleted the whole contractors' group on Friday. On Monday they could still sign in to the dashboards.
  - I give a colleague the right to see the folder; for him nothing changes until some minutes later.
  - A new team member got his groups in the directory, logged out and in, and isn't allowed to deploy yet.
  - I switched the feature off and the service still answered "on" for a quarter of an hour.
  - Whenever one of the name servers is replaced, one lookup in three fails for exactly five minutes as it still goes to the pod that's gone.
  - Scaled down from three containers to one, and the name still resolves to three addresses, two of which nobody answers at.
  - I killed a whole machine an hour ago. Its containers are still in the service's list, and every few requests one is sent there.
  - 'During each rollout some calls end in a 503: the proxy sends them to the address which the pod had before its restart.'
  - The second container has been removed, but the public name goes on pointing visitors at its host.
  - I insert a thousand rows, count them at once, and get 0, then 1000, then 0 again. A few seconds later it's always 1000.
  - The number of logins in the last minute but four is 58 in one call and 63 in the next, although that minute is long over; later it stays at 63.
  - After a burst of writing the same report goes up and down with every refresh for a while, and then it calms down by itself.
  - I deleted six entries, two of them are still among the results, and clicking on them says that they don't exist.
  - The restored table has two rows fewer than the original; the export must have looked at the data as it was before them.
  - We released a new field in the course list, and for the rest of the day some pages came without it.
  - I pushed a fix for the script, and the page that loads it through your network still runs with the error.
  - The user group was dissolved, and its former members can still open the projects.
  - The annotation was written at 55:16, and our check at 55:19 found that it wasn't there.
  - We changed the prices at noon, and customers went on seeing the ones from the morning.
  - The two servers gave different numbers of rows for Thursday, and a minute later the same number.
  - In our largest cluster the controllers decide on what was true a minute ago, and start pods that nobody needs.
  - The merchant publishes her shop, opens it, sees the previous design, and publishes it again.
signals:
  - { signal: stale-read, from: any, weight: 3 }
  - { signal: replication-lag, from: any, weight: 2 }
  - { signal: stale-leader, from: any, weight: 1 }
expects:
  - the value read existed before, and a newer one was acknowledged before the read began
  - the node or cache that served the read was behind at that time
contradicts:
  - the read began before the write was acknowledged
  - the value read was never committed
causes: [lost-update, causal-order-violation]
confusable:
  - { pattern: dirty-read, tell: 'A dirty read returns a value that was never committed.' }
  - { pattern: lost-update, tell: 'If the newer value never comes back, it is lost.' }
  - { pattern: replication-lag, tell: 'If every read from one replica is stale, its replication lag is the cause.' }
  - { pattern: stale-leader, tell: 'If the node that served the read still believed it was the leader, it is a stale leader.' }
  - { pattern: causal-order-violation, tell: 'If an effect is visible without its cause, it is a causal order violation, not just staleness.' }
collect:
  - times of write acknowledgement and read, and the nodes that served them
  - replication state of the node that served the read
  - caches between the reader and the store, with their time to live
mitigations:
  - read from the leader or with a quorum where it matters
  - stop sending reads to the lagging replica
  - pass a token of the last seen position with each read
advice:
  lasting: where it matters, read from the leader or with a quorum instead of from <node>
  over:
    - find which decisions were based on stale values read at <node> from <time> on
    - read from the leader or with a quorum where it matters
    - pass a token of the last seen position with each read
reasons:
  - signal: recovery-conflict
    mostly: true
    title: 'queries at <node> are canceled so that a standby can replay'
    advice:
      - find the long queries at <node>; run them where replay can wait (max_standby_streaming_delay), or turn on hot_standby_feedback at the cost of bloat
  - signal: revision-compacted
    mostly: true
    title: 'a reader at <node> requests history that was compacted'
    advice:
      - make the reader at <node> relist and watch from the current revision; its data is stale until then
      - find why it fell behind, or keep a longer history (--auto-compaction-retention)
findings:
  reported:
    score: { base: 0.4, repeats: 0.2, sustained: 0.15, severalObservers: 0.05, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: reads on <node> are stale
    summary: <lines>.
  older-versions:
    score: { base: 0.7, repeats: 0.2 }
    title: <node> returns stale versions
    summary: <during>, <stale> of <among:count:line> on <node> showed an older version than an earlier line with the same "<field>".
verify:
  - a checker that reads immediately after writing always sees its own write
  - extra load and latency from reads sent to the leader or a quorum
provoke: |
  # PostgreSQL: a primary on port 5432 with a streaming standby on 5433
  # (pg_basebackup -D standby -R -X stream, then start it with port=5433).
  psql -p 5432 -c 'CREATE TABLE price (id int PRIMARY KEY, v int); INSERT INTO price VALUES (1, 10)'; sleep 2
  psql -p 5433 -c "ALTER SYSTEM SET recovery_min_apply_delay = '5s'" -c 'SELECT pg_reload_conf()'; sleep 1
  psql -p 5432 -qAt -c 'UPDATE price SET v = 12 WHERE id = 1' -c 'SELECT v FROM price'    # 12
  psql -p 5433 -qAt -c 'SELECT v FROM price'                                              # 10, stale
  sleep 6; psql -p 5433 -qAt -c 'SELECT v FROM price'                                     # 12
  # Prevention: take the position after the write (pg_current_wal_insert_lsn() on the primary) and read
  # from the standby only once pg_last_wal_replay_lsn() has reached it.
metrics:
  - age of the value read, from a probe that writes a time and reads it on each replica
  - replication lag of every node that serves reads
  - share of reads from replicas and caches
alerts:
  - the probe reads a value older than the promised bound on any node that serves reads
  - a node serves reads while its replication connection is down; its staleness has no bound
incidents:
  - { title: 'Jepsen, MariaDB Galera Cluster 12.1.2: stale reads as a rule', url: "https://jepsen.io/blog/2026-03-16-mariadb-galera-cluster-12.1.2", system: MariaDB Galera }
  - { title: 'The operator reads stale data from the API server on restart', url: "https://github.com/elastic/cloud-on-k8s/issues/4956", system: Elastic Cloud on Kubernetes }
  - { title: 'VoltDB 6.3', url: "https://aphyr.com/posts/331-jepsen-voltdb-6-3", system: VoltDB }
references:
  - { title: 'What wsrep_sync_wait makes a Galera node wait for', url: "https://github.com/mariadb-corporation/mysql-wsrep/issues/339" }
false_positives:
  - a read inside a snapshot or transaction that began before the write
cases:
  fires:
    - symptoms: Right after an update the read returns the old value.
    - symptoms: The cache still serves the old version an hour after the change.
  quiet:
    - symptoms: A confirmed write is gone for good.
    - symptoms: Two nodes are primary.
  confusable:
    - symptoms: An acknowledged write disappeared after the failover and never came back.
      expect: lost-update
