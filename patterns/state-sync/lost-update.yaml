id: lost-update
title: Lost update
status: stable
severity: critical
role: local
summary: An acknowledged write is missing, or was overwritten by a writer that had not seen it.
aliases: [lost write, overwritten update, data loss, missing acknowledged write]
symptoms:
  - acknowledged writes are missing
  - counter lower than the number of increments
  - two updates read the same old value
  - data rolled back after the failover
  - acknowledged writes are missing after failover
  - a client with an old copy overwrites newer data
  - changes made while the controller changes hands are missed
  - one of two increments vanished
  - committed transaction rolled back
  - a confirmed write is gone
  - acknowledged write disappears after failover
  - data lost after the primary changed
  - recent writes cannot be read any more
  - update is overwritten by an older one
  - two clients write and one change is lost
  - write returned ok but the data is not there
  - changes vanish after a restart
  - last write wins drops an update
  - counter is too low after concurrent increments
  - data rolled back to an older state
  - edits of a user disappear
  - writes vanish after failover
  - saved document is replaced by an old version
  - data loss after failover
  - entries gone after a node leaves
  - data vanished after restart of the cluster
  - committed entries are lost
  - update of one user overwrites that of another
  - an edit made offline is lost on merge
  - second writer overwrites the first
  - last writer drops what the others had written
  - old state is written back
  - write accepted during failover is missing
  - transaction reported as committed is not there
  - in-memory data lost when the node was stopped
  - value reverts to the earlier one
  - key disappears after rebalancing
  - table is empty after the upgrade of the cluster
  - unreplicated writes are lost with the primary
  - increments are lost
  - log truncated after a leader change
  - saved changes vanish
  - sum of balances is wrong after concurrent transfers
  - my changes are gone after a colleague saved
  - typed text vanishes when someone else edits the same paragraph
  - whoever saves last wins, the other changes are lost without a message
  - a counter is lower than the number of clicks
  - rows that were confirmed to the client cannot be found after the switch to the standby
  - the insert was successful, the next day the row is missing
  - confirmed changes are gone after a restart
  - settings jump back to what they were
  - after the merge one person's work is missing
  - both processes load the file, add something and store it, one addition is missing
  - the new master lacks the last minute of orders
  - stale browser tab wrote its old copy over everything
  - what I wrote offline was thrown away when I came back
  - acknowledged key does not exist any more after the crash
  - server state replaced the newer state of the client
  - read, modify, write without a lock loses increments
  - data of the old primary was discarded when it rejoined
  - document is empty after two people went online again
  - deletion came undone
  - acknowledged inserts are missing after the leader was killed
  - jepsen reports lost writes
  - patch by one controller wipes the field another had set
  - unsynced commits of the old master are gone after promotion
  - checkpoint was deleted and the job starts without its state
  - merge silently drops one side's edits
  - wrong total after many parallel withdrawals
  - second user's edit is thrown away
  - writes during the switchover are not on the new primary
  - saved and confirmed, after a reboot back to the old value
  - update is not in any replica although the client got ok
  - stale cache entry is written back to the database
accounts:
  - We both edited the page. I saved first, she saved later, and my changes are gone.
  - The counter is at 95 after a hundred increments from several threads.
  - The form writes all fields back, including those that somebody else had changed meanwhile.
  - Both read the balance, both add ten, and only one ten is there in the end.
  - My setting is reverted each time when the other tool saves its copy.
  - Old state is written over the new one by a process that had loaded it earlier.
  - The agent wrote the whole file from its memory, and what a colleague had added was gone.
  - An edit vanished without an error after another user pressed save.
  - Two uploads at the same time, and one of them isn't there any longer.
  - Stock went wrong as two sales at the same moment subtracted from the same number.
  - Last one wins, the other one loses his work.
  - The nightly sync overwrites what people entered during the day.
  - Labels added by one controller are removed by the next update of another.
  - Two tabs open, and the older tab overwrote what I did in the newer one.
  - The JSON column is saved as a whole, so parallel changes to other keys in it disappear.
  - Two admins edit the same settings page, and whoever saves last wipes the other's change.
  - 'Read, modify, write without a lock: of 1000 increments 870 are left.'
  - I change field A, my colleague field B; after he saves, my A is back to its old value.
  - PUT replaces the entire object, so a field that was added meanwhile is gone.
  - The controller updates from its cached copy and thereby removes an annotation that someone had just set.
  - Two processes append to the same JSON file and only one entry is left.
  - Inventory shows 5 although two people have bought the last 6.
  - My comment was there, then somebody saved the page and it was gone.
  - The sync tool writes its old copy back to the server.
  - Two browser tabs, the second save silently throws away the first.
  - With last-write-wins one of the two writes is dropped without notice.
  - 'Session data: parallel AJAX requests overwrite each other''s values.'
  - Both agents rewrote the same module and only the work of the later one survived.
  - The record is loaded at the beginning of a long job and saved at its end, with everything that was changed in between reverted.
  - The write was confirmed and after the failover it's gone.
  - We had an ok from the server; since the crash of the primary the record doesn't exist.
  - An acknowledged order isn't in the database any more.
  - I added a line, he added a line, only his is there.
  - After the restart the last changes are missing though they had been committed.
  - Saving puts everything back to how it was when I opened the page.
  - Parallel updates of the same number, and some of them don't count.
  - The last writer wins and doesn't even know that there was someone else.
  - My change was undone by a process that had read the record before me.
  - Confirmed writes vanish when a node is replaced.
  - The new leader doesn't have the last entries that clients had been told were safe.
  - The document has lost the paragraph that I wrote while someone else had it open.
  - Our wiki doesn't say a word when someone else has been editing the same page in the background, it just puts my version over hers.
  - Grading rules that I set yesterday evening are gone this morning. My teaching assistant still had the question open in a tab.
  - Marketing keep their tab open for days, and with their next save everything that others have done to the article since then is undone.
  - Two of us had the mind map open. After both had saved, only the branches of the one who was slower are in it.
  - The history shows my paragraph added at 10:02 and removed at 10:05 by a colleague who swears that he never touched it.
  - I took over editing of a post and finished it. Later the first editor's window became usable again, he pressed update, and it was as before me.
  - I edit the API description on my work laptop and on the train with another one. Git shows that each of them keeps deleting what the other had added.
  - Under load we add 50 to each counter, every single request is answered with ok, and now and then one of the counters says 49.
  - Twenty transactions of 100 units were accepted at once and the spending plan shows that 100 have been used.
  - Five scripts each count up 200 times in the cache; I'd expect 1000 and get something around 220.
  - The account should be locked after five wrong passwords. If an attacker sends fifty guesses at once, it reports two failures and stays open.
  - I count requests up when they start and down when they end. After a burst the display stays at 14 for ever though nothing is running.
  - We inserted almost 30000 records, each one was confirmed, and after some nodes had crashed and come back a single one was left.
  - The VM froze for half a minute, another node took over, and about a tenth of the documents that had been accepted can't be found any more.
  - We kill and restart nodes at random; a value that had been stored successfully was replaced by a transaction that read the key before it.
  - I switch to metric units in one tab, go back to the other tab, and next time I open the site it's in feet again.
  - I add a format in one window and close it, then I close the second window, and at the next start my new format isn't there.
  - After I changed the pin names in one tab and the timer in another, the device had its old pin names again.
  - Replicas were all in agreement after the primary died, but the last few orders for which customers had received a receipt exist nowhere.
  - The page fires two requests as it loads, one stores the chosen language and the other the cart; afterwards only one of the two is in the session.
  - Our app sends the shipping address and the payment method at the same time. In checkout one of them is always empty.
  - 'A whole day of debugging: each background call puts its value into the visitor''s session properly, and in the end just the slowest call''s value is there.'
  - A long report request is running while I log in. When it finishes I'm logged out again.
  - After login the browser makes a dozen calls; an attribute set by one of them can't be read on the next page.
  - I have an agent in the terminal and one in the chat on the same repository. Functions written by the first are gone as soon as the second finishes its turn.
  - Both sessions were asked to add a note to notes.md and both said done. The file has one note.
  - Two tools changed the document, both ended with exit code 0, and only the heading from the second is in it.
  - After fifteen successful refactoring steps one more subagent renamed some keys, and the translation file was back to how it looked that morning.
  - I fixed a typo by hand in my editor while the assistant was thinking; its next change brought the typo back and removed my new helper function.
  - One piece left in stock, two people press "place order" in the same second, both get a confirmation and the quantity shows -1.
  - The farm had 50 bundles of asparagus on offer and the order sheet says 53 were sold; a few customers have an invoice with quantity zero.
  - Whenever the warehouse feed runs while people are buying, the stock figure of some products ends up far from what's on the shelf.
  - I only changed the due date of a to-do through the integration, and the person that a colleague had just assigned to it was removed.
  - I had the article open over lunch and published it afterwards. The corrections our proofreader made at noon aren't on the site.
  - During the workshop ten people wrote into the same wiki page and by the evening it had the notes of just one of them.
  - Two editors in the same page, no message for either of them, and the text of the faster one is missing from the published version.
  - Our certificate tool writes an annotation on the service, the federation controller's next sync wipes it, and so on all day.
  - The sidecar's own annotation on the service is gone after each pass of the operator.
  - A few million events are counted on all cores; the final number is always some hundreds too small.
  - With several sessions open the usage counter grows more slowly than the number of requests in the log.
signals:
  - { signal: writes-discarded, from: any, weight: 3 }
  - { signal: conflict, from: any, weight: 1 }
  - { signal: replication-diverged, from: any, weight: 1 }
  - { signal: role-primary, from: any, weight: 1 }
expects:
  - two writers read the same value before each writes, or a primary that held unreplicated writes was replaced
  - the write was acknowledged, and no later write explains why its value is gone
contradicts:
  - the missing write was never acknowledged
  - the value is still there on another replica and comes back
causes: [state-divergence, stale-read]
confusable:
  - { pattern: stale-read, tell: 'If the write is found later or on another replica, the read was stale.' }
  - { pattern: message-loss, tell: 'If the update was a message that never arrived, the message was lost.' }
  - { pattern: concurrent-update-conflict, tell: 'A conflicting write is rejected; a lost update goes unnoticed.' }
  - { pattern: split-brain, tell: 'If two primaries accepted writes and one side was discarded, split brain is the cause.' }
  - { pattern: clock-skew, tell: "If the latest timestamp wins and one writer's clock runs ahead, the clock is the cause." }
collect:
  - the values before and after each of the two writes, with their times
  - isolation level, write concern and durability settings
  - failovers at that time
mitigations:
  - disable the code path that loses updates, or make it take a lock
  - restore the lost values from logs or the copy of the old primary
  - use compare-and-set, versions or atomic updates instead of read-modify-write
  - acknowledge writes only after a majority has them
advice:
  lasting: disable the code path at <node> that loses updates, or make it take a lock
  over:
    - 'restore the values that were overwritten at <node> from <time> on: they are still wrong'
    - use compare-and-set, versions or atomic updates instead of read-modify-write
    - acknowledge writes only after a majority has them
findings:
  racing-updates:
    score: { base: 0.8, many: 0.13, rolledBack: -0.65, redelivered: -0.65, acrossRestart: -0.75 }
    title: updates on <node> overwrite each other
    summary:
      - In <conflicts:count:case>, two updates started from the same value, so one probably overwrote the other.
      - The value is in the field "<field>".
      - Each pair has the same "<key>".
    against:
      rolledBack: many requests failed at the time, so their updates may have been rolled back
      redelivered: the same message was logged twice
      acrossRestart: a restart separates the two updates, and a restart resets state in memory
  writes-discarded:
    score: { base: 0.35, repeats: 0.05, sustained: 0.05, severalObservers: 0, errorLevel: 0.1, infoOnly: -0.1, duringMaintenance: -0.3 }
    title: <node> discarded writes
    summary:
      - <lines>.
      - Clients that did not wait for a majority may have seen these writes succeed.
verify:
  - 'in a test with the original concurrency, the stored result matches the number of acknowledged updates'
  - 'occasional rejected conditional writes, which callers must retry'
provoke: |
  # PostgreSQL at its default isolation: read-modify-write by eight clients.
  psql -c 'CREATE TABLE counter (id int PRIMARY KEY, v int); INSERT INTO counter VALUES (1, 0)'
  cat >lost.sql <<'END'
  SELECT v AS seen FROM counter WHERE id = 1 \gset
  UPDATE counter SET v = :seen + 1 WHERE id = 1;
  END
  pgbench -n -f lost.sql -c 8 -t 100                # 800 transactions, no error
  psql -c 'SELECT 800 AS acknowledged, v AS stored FROM counter'
  # Expected: far fewer than 800 are stored. With the guarded write none is lost; a writer whose update
  # changes no row must read again:
  #   UPDATE counter SET v = :seen + 1 WHERE id = 1 AND v = :seen;
metrics:
  - acknowledged versus stored writes, from a checker that counts both
  - transactions rolled back at a failover
  - failovers, and the replication lag of the promoted node at each
alerts:
  - the checker finds fewer stored than acknowledged writes; the safe number is zero
  - a failover to a node with any replication lag; the writes it lacked are lost
incidents:
  - { title: 'Jepsen, MariaDB Galera Cluster 12.1.2: lost updates even without faults', url: "https://jepsen.io/blog/2026-03-16-mariadb-galera-cluster-12.1.2", system: MariaDB Galera }
  - { title: 'VoltDB 6.3', url: "https://aphyr.com/posts/331-jepsen-voltdb-6-3", system: VoltDB }
  - { title: 'Asynchronous replication with failover: acknowledged writes lost in Redis Sentinel', url: "https://aphyr.com/posts/287-asynchronous-replication-with-failover", system: Redis Sentinel }
references:
  - { title: 'Log messages of a MongoDB member that rolls back its writes', url: "https://github.com/bitnami/charts/issues/18231" }
false_positives:
  - a field where last-writer-wins is intended
cases:
  fires:
    - symptoms: After the failover acknowledged writes are missing.
    - symptoms: Users save a record and get the confirmation, but after a restart of the cluster their changes have vanished.
  quiet:
    - symptoms: A write was refused because the version had changed.
    - symptoms: The replica is behind, but complete.
  confusable:
    - symptoms: The write is there, but reads from a replica still return the old value.
      expect: stale-read
