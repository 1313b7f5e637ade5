id: dirty-read
title: Dirty read
status: stable
severity: high
summary: A read returns data from a write that was not committed, or was rolled back later.
aliases: [read uncommitted, phantom value]
symptoms:
  - read returned a value that was rolled back
  - uncommitted data visible
  - aborted or intermediate data read
  - checker finds anomalies of isolation
  - transactions see parts of others
  - snapshot or repeatable read is violated
  - uncommitted value appears and vanishes
  - transaction reads data of another that was not committed
  - reader sees only part of a transaction
  - a read misses one of two writes of a transaction
  - fractured reads
  - read of uncommitted data
  - isolation level is violated
  - write skew or anomalies at repeatable read
  - snapshot shows half of a transaction
  - aborted write is visible
  - value read and later rolled back
  - read sees a value that was never committed
  - long fork
  - transactions observe each other halfway
  - a query returns rows of a transaction in progress
  - repeatable read is not repeatable
  - two reads in one transaction differ
  - phantom rows
  - a read-only transaction sees an impossible state
  - snapshot isolation anomaly
  - prefix of a transaction is visible
  - read committed is violated
  - sum of all balances is not constant
  - reads of several rows do not fit together
  - balance check gives another total
  - a rejected write becomes visible later
  - writes that failed on some replicas are not rolled back
  - query shows a row that was never committed
  - another session sees my changes before I commit
  - report contained an order that was rolled back a moment later
  - reading within a transaction gives values of an unfinished one
  - sum over two accounts is wrong while a transfer is in progress
  - data appeared and was gone again after the other side aborted
  - phantom rows from an aborted transaction
  - isolation is broken, half of a transaction is visible
  - second select in the same transaction returns something else
  - reader gets a value that the writer took back
  - snapshot contains part of a later transaction
  - consumer reads records of a transaction that was aborted
  - two selects in one transaction do not fit together
  - uncommitted insert can be seen by others
  - jepsen finds reads of aborted writes
  - read committed returns data of a running transaction
  - consumers see records before the transaction is finished
  - report counts rows that were never committed
  - fractured reads in the consistency test
  - read skew in a snapshot isolation test
  - an abandoned commit leaves its row visible
  - standby shows a change that was undone on the primary
  - intermediate state of a batch can be queried
accounts:
  - The report counts an order that was rolled back later.
  - I can see rows of a transaction that hasn't been committed.
  - 'The other session reads half of the transfer: money has left one account and isn''t on the other yet.'
  - The consumer gets records of an aborted transaction.
  - The file was read while it was being written, so only its first part was there.
  - The value I read never officially existed.
  - During the import users see incomplete data.
  - Read uncommitted was the default, and the sums were wrong.
  - The reader sees the new header and the old body.
  - The backup contains a state in the middle of a change.
  - The sum over all accounts is not constant while transfers are running.
  - The job started with a configuration which was only half written.
  - The other connection sees the row before I have committed.
  - With read uncommitted the dashboard shows payments that were never made.
  - The sum of both accounts is wrong for a moment in the middle of the transfer.
  - The consumer isn't set to read_committed and handles records of transactions that were aborted.
  - A reader opens the file while it's still being uploaded and gets half of it.
  - The first half of the query sees the state before the change, the second half the state after it.
  - The index shows documents of a batch which was then rolled back.
  - The backup has the order but not its items.
  - The exporter reads the table during the reload and writes an empty file.
  - 'Raft: a value was read that was later not committed, it had been only on the leader.'
  - Snapshot isolation is violated, the checker finds G1a.
  - 'Config reload in the middle of writing: it reads a truncated file.'
  - It read something that was taken back a moment later.
  - The report contains figures that were never final.
  - Others see my changes before I have finished.
  - A half-written file was processed.
  - It used data from an operation that failed in the end.
  - If the producer waits a little before it aborts, our consumer gets the message anyway, although it should only see committed ones.
  - By default our stream job also counts records that the sender had withdrawn in the end, so the totals are too high.
  - The Go service reads more records than the console tool with read-committed; the surplus all belongs to batches that the producer had cancelled.
  - Flink rolled back its checkpoint, and the records of that attempt still turned up in our reader.
  - Of three transactions the second was cancelled, but the reader hands us the records of all three.
  - A script picks up the exported JSON files as soon as they appear, and now and then it fails on one that ends in the middle of a line.
  - Under load a GET sometimes throws a JSON parse error. A few milliseconds later the same file is perfectly fine.
  - The test polls the log that the child process is appending to, and once in fifty runs it stumbles on half a line.
  - If I press save in the camera's web page just when the daemon starts, it complains that the settings file is broken; looking at it, it isn't.
  - Opening the trace while the program is still running crashes the viewer at the last record.
  - The worker began building a workspace whose creation had failed and been undone; there is no such row in the database.
  - Creating the user fails in the end and nobody is there in the list, but the person had already received the mail to set a password.
  - The terminal reported a paid ticket, so we handed out the goods, and a second later came the message that this payment had never gone through.
  - If I open my profile while my scores are still being imported, the page crashes because half of the things it refers to aren't there yet.
  - The import broke off with an error, yet the analysts were already working with the first few thousand events from it.
  - The export holds a session whose workspace is missing; somebody was just creating both when I pressed the button.
  - We restored last night's backup, and there are order lines that point to orders which aren't in the other table.
  - Backup ran while the load job was writing. In the restored database there are rows of a transaction that the system has never heard of.
  - Two accounts with 10 each and transfers between them all day. Once in a while a client reads a total of 17.
  - All accounts together always hold 50000, but while transfers are running my reader sometimes adds them up to 49160.
  - I count the rows twice within one transaction, and the second time there are exactly fifty more, the size of the batch that another connection is just storing.
  - We only move money from one account to another, nothing fails, and the dashboard's total is 97 one moment and 103 the next.
  - The same report asked for twice in one transaction gives two different turnovers when somebody is loading data at that time.
  - I drop a two-hour video into the watched folder, and the editing program imports it after ten seconds, as a clip that doesn't play.
  - A customer uploads 2 GB, and our sync copies the file to the other server as soon as its name is there, with a fraction of the content.
  - The notification of a new clip comes at the start of the render and not at its end; importing it then freezes the editor.
  - We refill the price table inside a transaction. Visitors of the shop see an empty list until it's done.
  - The queue's counter reports messages that nobody has sent in the end, and receivers wake up for them in vain.
  - To get rid of deadlocks we read without locks now, and the booking page showed a course as full whose last booking was cancelled in the same moment.
  - After I'd changed the remote view so that it doesn't wait for locks, the copied table has sales that don't exist in the original.
  - Our package mirror needs twenty minutes to publish. Machines that update in that time complain that the lists don't match their checksums.
  - I updated just as they were putting out a release, and the package list was four bytes longer than the index next to it said.
  - The measuring station takes a minute to export its data, and our uploader has stored the file after ten seconds, with the end missing.
  - On my slow laptop the stacking program grabs each new photo from the telescope too early and stumbles over a picture that's cut off.
  - I drop a big spreadsheet into the folder, and the annotator says that the info sheet is missing. It's in there, at the end of the file.
  - The printer shows a wrong file size, and so a wrong progress, when I put the model into the watched folder over the network.
  - One agent was asked to summarise a module while another was rewriting it, and the summary describes a file that ends in the middle of a function.
  - The name server reloaded its host list at the same second in which the list was being written, and knew only the first few hosts.
  - We replace all thousand documents in one statement, over and over. A search in between finds sometimes 0, 155 or 566 of them.
  - While the administrator rebuilds the index, our clerks see a form list with a third of the forms and think that the rest is lost.
  - The shop got its welcome mail, but its registration had failed at the last step and there's no such shop.
  - The producer took its batch back, and the reader on the other side has handled these records all the same.
  - A command failed and everything was undone, yet the message "customer created" went out to the other services.
signals:
  - { signal: writes-discarded, from: any, weight: 2 }
  - { signal: stale-leader, from: any, weight: 1 }
expects:
  - a value is read that no committed write explains
  - the write that produced it was rolled back, rejected or discarded in a failover after the read
contradicts:
  - the write was committed before the read ended
  - the value was committed once and is only old
causes: [lost-update, state-divergence]
confusable:
  - { pattern: stale-read, tell: 'A stale value was committed once.' }
  - { pattern: split-brain, tell: 'Reads from the losing side of a split brain are dirty; the split brain is then the cause.' }
  - { pattern: lost-update, tell: 'If the write had been acknowledged as durable, the update was lost.' }
collect:
  - the history of the key with commits and rollbacks
  - isolation level of the reader
  - read and write concern, and the node that served the read
mitigations:
  - raise the isolation level or read with majority concern
  - check which decisions were based on the rolled-back values
  - read from the current leader only, confirmed by a lease or a quorum
verify:
  - a concurrent reader never sees the value of a write that is rolled back
  - 'more waiting or aborted transactions under a stricter isolation level'
provoke: |
  # Redis: a reader sees a write that the group discards.
  for port in 7001 7002; do
    redis-server --port $port --save '' --repl-diskless-sync-delay 0 --daemonize yes
  done; sleep 1
  a() { redis-cli -p 7001 "$@"; }; b() { redis-cli -p 7002 "$@"; }
  b REPLICAOF 127.0.0.1 7001; sleep 3
  b REPLICAOF NO ONE                     # b is promoted, a does not know
  a SET order:7 paid                     # will be discarded
  a GET order:7                          # 'paid': the reader ships the goods
  a REPLICAOF 127.0.0.1 7002; sleep 3    # a joins the new primary
  a GET order:7; b GET order:7           # (nil), (nil): no history holds the value that was read
  a SHUTDOWN NOSAVE; b SHUTDOWN NOSAVE
  # In one MySQL server: SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED, SELECT while
  # another session has updated the row, then let that session ROLLBACK.
metrics:
  - transactions rolled back at a failover, and reads served by that node since the last common position
  - reads below majority or below committed isolation, by client
  - reads from members that were demoted
alerts:
  - a node that served reads is rolled back; every such read is suspect and its users must be notified
incidents:
  - { title: 'VoltDB 6.3', url: "https://aphyr.com/posts/331-jepsen-voltdb-6-3", system: VoltDB }
  - { title: 'Jepsen, MongoDB stale reads: reads return data of writes that never should have occurred', url: "https://aphyr.com/posts/322-call-me-maybe-mongodb-stale-reads", system: MongoDB }
  - { title: 'Jepsen, Redis-Raft 1b3fbf6: aborted reads', url: "https://jepsen.io/analyses/redis-raft-1b3fbf6", system: Redis-Raft }
references:
  - { title: 'Log messages of a MongoDB member that rolls back its writes', url: "https://github.com/bitnami/charts/issues/18231" }
false_positives:
  - a session that reads its own write before it commits
cases:
  fires:
    - symptoms: A transaction read a value of another transaction that was later rolled back.
    - symptoms: 'The checker finds anomalies at repeatable read: a read sees only part of a committed transaction.'
  quiet:
    - symptoms: A read from the replica was two seconds old.
    - symptoms: The order of two messages was wrong.
  confusable:
    - symptoms: A client does not see its own write, because it reads from a replica that is behind.
      expect: stale-read
