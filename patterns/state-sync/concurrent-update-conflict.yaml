id: concurrent-update-conflict
title: Concurrent update conflict
status: stable
severity: medium
summary: Two writers update the same item concurrently and one is rejected; frequent conflicts slow or stop the work.
aliases: [write conflict, optimistic locking failure, serialization failure, version conflict]
symptoms:
  - optimistic locking failure
  - could not serialize access
  - the object has been modified
  - version conflict
  - several controllers write the same object by turns
  - two clients overwrite each other
  - old copy overwrites newer content
  - resource version conflicts on every update
  - last write wins drops a change
  - certification failure in multi-primary writes
  - object was modified by somebody else
  - please apply your changes to the latest version and try again
  - update rejected because the version changed
  - two writers update the same row and one fails
  - transaction aborted because of a conflict
  - write conflicts under load
  - optimistic lock exception
  - concurrent edits conflict
  - simultaneous edits of the same text clash
  - revision mismatch
  - compare and swap fails
  - two servers write results of the same job
  - certification conflict aborts transactions
  - two editors change the same paragraph
  - edits of two users are interleaved
  - two requests claim the same item
  - both threads read the old version and write
  - lock version is outdated
  - transaction must be restarted because of a conflict
  - duplicate key because two nodes insert at once
  - registering the same name twice at once
  - race between two workers
  - concurrent transactions are rolled back
  - simultaneous updates collide
  - parallel migrations run on each node at start
  - merge conflict of concurrent edits
  - row changed between read and write
  - saving fails because somebody else changed the record in the meantime
  - two people edit the same thing and one gets an error
  - the object has been modified, please apply your changes to the latest version
  - transactions are aborted and must be restarted when many users write
  - both devices changed the document while offline and now there are two versions
  - duplicate key error when two requests create the same entry at once
  - optimistic lock exception under load
  - every sync creates a new conflict copy
  - two requests read, change and write the same row
  - could not serialize access due to concurrent update
  - write conflict, retry the transaction
  - controller cannot update the status as the version is outdated
  - merge produces conflicting revisions
  - many writers on one key slow each other down
  - two operators patch the same resource
  - simultaneous edits of one line collide
  - compare and swap fails over and over for a popular key
  - resource version conflict when two controllers write
  - update is refused as the revision is not the latest
  - write skew between two transactions
  - certification failed, transaction rolled back on the second node
  - too many conflicts, the transaction gives up after several attempts
  - two replicas created the same id
  - map under one key was created on both sides and only one survives
  - document update conflict 409
  - version mismatch when saving
  - two jobs modify the same partition metadata and one fails
accounts:
  - Two people save the same record and one gets an error that it was changed meanwhile.
  - The object has been modified; please apply your changes to the latest version and try again.
  - '409 conflict whenever two workers update the same document.'
  - The transaction is refused since another one has written the same row first.
  - Could not serialize access due to concurrent update.
  - Optimistic lock exception in the night when both jobs run.
  - Two operators update the status of one resource, and half of the attempts are rejected.
  - Push rejected, because someone else pushed before me.
  - The version number does not match the stored one.
  - Both requests insert the same key; one of them fails with a duplicate key error.
  - Two agents edited one file and the second edit can't be applied.
  - Creating the same thing from two places at the same time gives an error in one of them.
  - The condition of the conditional write isn't met any more.
  - Terraform state is locked or changed by someone else.
  - When users work on the same form the later one is told to reload.
  - 'Operation cannot be fulfilled on deployments.apps: the object has been modified; please apply your changes to the latest version.'
  - 'StaleObjectStateException: Row was updated or deleted by another transaction.'
  - 'CouchDB: document update conflict.'
  - version_conflict_engine_exception when two processes index the same document.
  - 'TransactionRetryError: restart transaction, write too old.'
  - Two requests create the same user at once and one ends with a unique constraint violation.
  - 'Delta table: files were added by a concurrent update, please try again.'
  - 'Galera: deadlock found on commit, since the same row was changed on another node.'
  - The wiki tells me that someone else has changed the page while I was editing.
  - Compare-and-set on the key fails whenever more than one instance tries it.
  - Write conflict, the operation was aborted, retry.
  - 'WatchError: watched variable changed.'
  - The second agent's patch doesn't apply since the file has been changed by the first.
  - Two pipelines push to the same branch, and the later one is rejected as non-fast-forward.
  - ETag mismatch, 412.
  - Someone else was quicker and my save is refused.
  - Both write, one gets an error.
  - The record was changed by another process since I read it.
  - It says that I should reload and try again.
  - With many writers most of the attempts are rejected.
  - Version 4 expected, version 5 found.
  - While I was typing, the AI assistant saved the same page; my own save was turned down with a 409 and the editor loaded its version.
  - A colleague and I had the same page open in the CMS. She saved first, and since then each attempt of mine ends in an error until I refresh.
  - I spent an hour drawing a track on the map. On saving I get a red box since another member has edited the route description in between.
  - Right after creating the backup resource the log fills with "please apply your changes to the latest version"; it looks as if two controllers write to it.
  - The job itself runs through, but setting it to done fails with a serialization error, so it's executed over and over.
  - A job fetches a product picture for half a minute. If someone edits the product meanwhile, the job ends with a database error on saving.
  - It's always the last job of the parallel group that can't be marked as finished, with an error about concurrent access to the row of the follow-up job.
  - Creating the staging branch sometimes aborts because the pull request's row is just being updated by the status webhook.
  - Since we run the site on several servers, the log has a couple of serialization errors a second while they fetch from the jobs table.
  - 'Some profile edits fail on the server: the statement that saves the "about me" text was refused because of another update to that person.'
  - Students who double-click on submit get a 500 page; Sentry says the record isn't unique.
  - When several incidents for the same rule are reported together, the first is stored and the others fail since the key already exists.
  - We used to upload the records one by one. Now that we send them in parallel the server answers 409 to one every few seconds.
  - We create two short links in the same instant with a new tag in common. One works, the other returns a 500.
  - 'Three ingestion jobs of the same hour died: the table''s metadata file had moved on to another version before they could commit.'
  - How many Spark jobs may append to one table at a time? With more than a handful, some always fail saying that the metadata location has changed.
  - To make compaction faster I raised its parallelism, and now most file groups end with "cannot commit, stale table metadata".
  - Fifty of the rewrite's commits failed. One thread wins each round, all others have to retry, and new ones join in the meantime.
  - Two UPDATE queries on the same partition are started together; one finishes and the other fails at the very end with a validation exception.
  - On each release tag the docs job and the benchmark job both publish to the pages branch, and one of them ends with "rejected, fetch first".
  - Our test matrix uploads its reports to the website branch; one Python version gets through and the others fail at the push.
  - Merging a pull request shortly before a release makes the docs deployment fail, because the preview cleanup touched the site twenty seconds earlier.
  - Our chatbot's log is full of "the conditional request failed" from DynamoDB when a user sends messages quickly one after another.
  - Several visitors open a new form at once, each process finds that today's counter doesn't exist and creates it, and all but one get an exception.
  - The simulation thread dies on switching to the next timeslot if a broker happens to place an order for that slot.
  - If a user edits a document just as the search indexer marks it as done, the indexer throws and leaves the remaining documents unindexed.
  - Resolving a violation in the UI sometimes gives a 500; the log says the row had been changed by another transaction since it was loaded.
  - If two guests reserve for Saturday at eight in the same instant, one gets a table and the other an internal server error, with half the restaurant empty.
  - My test stores the same object from several clients. Most of the time one of them fails, told that somebody else is just updating it.
  - One agent wants to replace a line in the shared board file and is told that the exact text can't be found; another had edited it a second earlier.
  - Three times in a row the edit was refused because the file had been changed since it was read. A colleague's agent rewrites it every minute.
  - I fix a comment at the top while the assistant works at the bottom, and its edit fails and it has to read everything again.
  - In our stress test a share of the updates comes back with "conflicted with another operation, please retry". With few users it never happens.
  - When many things are published at once, some saves in the CMS fail with a write error, and a second click works.
  - I fire off a thousand creates in parallel, without any transaction of my own, and some are thrown back as a deadlock or write conflict.
  - Pressing "next week" sometimes ends in an error 500 and the player is stuck, if something else is changing the same studio just then.
  - Uploading six files to the same contact at once fails for some of them, as each upload also updates that contact.
  - Now and then the server says that the transaction doesn't exist any more; it seems to have been thrown out because of another writer.
  - Of 150 test requests about a tenth fail, always in the statement that raises the shared message number.
  - If the build of the pull request and that of the branch start together, one of them fails since the other has the state.
signals:
  - { signal: conflict, from: any, weight: 3 }
  - { signal: retry, from: any, weight: 1 }
  - { signal: write-failed, from: any, weight: 1 }
expects:
  - the errors name the same key, row or object
  - the rejected writer reads again and retries
contradicts:
  - both writes were accepted
  - the rejected writer was the only writer of the key; its version was old for another reason, such as a stale cache
causes: [latency-spike, throughput-collapse, livelock, distributed-deadlock]
confusable:
  - { pattern: lost-update, tell: 'If nothing is rejected and a value disappears, the update was lost.' }
  - { pattern: distributed-deadlock, tell: 'A deadlock involves waiting.' }
  - { pattern: livelock, tell: 'If the same writers keep conflicting and none succeeds, it is a livelock.' }
  - { pattern: hot-spot, tell: 'If one key gets most of the traffic, including reads, it is a hot spot.' }
  - { pattern: stale-read, tell: 'If the write is rejected although there is no other writer, it was based on a stale read.' }
collect:
  - keys and writers that conflict
  - rate of conflicts versus writes
  - time between the read and the write of each rejected transaction
mitigations:
  - let one writer own the key, or queue the updates
  - shorten transactions and retry with backoff
  - split the hot object
  - write only the field that changed (patch, increment) instead of the whole object
advice:
  lasting: let one writer own the contended key at <node>, or queue the updates
  over:
    - find which writers conflicted on one key at <node> from <time> on, and whether the rejected updates were retried
    - let one writer own the key, or queue the updates
    - write only the field that changed (patch, increment) instead of the whole object
findings:
  reported:
    score: { base: 0.42, repeats: 0.25, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.3, duringMaintenance: -0.3 }
    title: concurrent updates conflict on <node>
    summary: <lines>.
verify:
  - the conflict rate is back to normal with the same writers
  - 'higher write latency and lock waits from added retries and locks'
provoke: |
  # PostgreSQL: eight clients change one row under serializable isolation.
  psql -c 'CREATE TABLE counter (id int PRIMARY KEY, v int); INSERT INTO counter VALUES (1, 0)'
  echo 'UPDATE counter SET v = v + 1 WHERE id = 1;' >conflict.sql
  export PGOPTIONS='-c default_transaction_isolation=serializable'
  pgbench -n -f conflict.sql -c 8 -T 5 --failures-detailed    # most fail: serialization failures
  pgbench -n -f conflict.sql -c 1 -T 5 --failures-detailed    # one writer: none fails
  pgbench -n -f conflict.sql -c 8 -T 5 --max-tries=20 --failures-detailed
  # Expected in the server log: 'could not serialize access due to concurrent update'. With retries fewer
  # fail and each takes longer; more clients do not give more commits.
metrics:
  - conflicts per write and key
  - retries per transaction
  - wsrep_local_cert_failures and wsrep_local_bf_aborts (Galera)
  - writers per key
alerts:
  - more than 5 percent of writes to one key rejected for 10 minutes; retries then cost more than an owner or a queue would
  - a writer exhausts its retries; its update is not applied
incidents:
  - { title: 'Operator retries at once after a 409 conflict, which may loop while its reads are stale', url: "https://github.com/lightbend/cloudflow/issues/424", system: Cloudflow on Kubernetes }
  - { title: 'Controllers edit the same object; conflicts drop them out of the reconciliation', url: "https://github.com/elastic/cloud-on-k8s/issues/477", system: Elastic Cloud on Kubernetes }
  - { title: 'Cluster conflict due to certification failure with few writes per minute', url: "https://forums.percona.com/t/wsrep-cluster-conflict-due-to-certification-failure/8218", system: Percona XtraDB Cluster }
references:
  - { title: 'Galera, multi-master conflicts: error messages and status variables', url: "https://galeracluster.com/library/kb/multi-master-conflicts.html" }
false_positives:
  - occasional conflicts that a controller retries are normal
cases:
  fires:
    - symptoms: Two controllers update the same object and one is refused with a version conflict.
    - logs: |-
        10:00:00 ERROR Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again
        10:00:01 ERROR could not serialize access due to concurrent update
  quiet:
    - symptoms: A write was acknowledged and later gone.
    - symptoms: The server is out of disk space.
  confusable:
    - symptoms: Two transactions lock rows in different order and wait for each other until one is aborted.
      expect: distributed-deadlock
