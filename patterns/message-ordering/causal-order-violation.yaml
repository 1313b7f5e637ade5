id: causal-order-violation
title: Causal order violation
status: stable
severity: high
summary: An effect is seen before its cause, such as a reply before its request or a reference to something that does not exist yet.
aliases: [causality violation, happened-before violation, effect before cause]
symptoms:
  - reply seen before the request
  - reference to an entity that does not exist yet
  - session reads go back in time
  - readers disagree on the order of two writes
  - long fork
  - a session no longer sees what it had seen before
  - reply visible before the message it answers
  - writes seen in different order on different nodes
  - effect seen before the cause
  - a later read returns an older value than the one before
  - two readers see two writes in opposite order
  - no causal order explains what the sessions read
  - child record arrives before its parent
  - update refers to something not yet known
  - delete arrives before the create
  - events applied before those they depend on
  - pending updates wait for a missing dependency
  - history violates causal consistency
  - comment shown before the post
  - dependencies of a change are missing
  - change arrives before the one it depends on
  - a reader sees the reply and not the question
  - changes are pending since their predecessor is missing
  - writes of one session appear in another order elsewhere
  - session guarantees are violated
  - monotonic reads are violated
  - snapshot misses an earlier write but has a later one
  - delete is applied before the insert
  - reference points to a record that was not replicated yet
  - undo or merge sees changes out of causal order
  - the answer is displayed before the question
  - we get an update for an order that does not exist yet
  - payment event is handled before the order event
  - comment points to a post that has not arrived
  - a delete arrives before the create, and the item stays for ever
  - child record is replicated before its parent and the insert fails
  - consumer looks up the row named in the event and does not find it yet
  - event is published before the database transaction has committed
  - foreign key missing on the replica for a moment
  - user sees the notification but the message behind it is not there
  - an edit refers to an element the other side has never heard of
  - reaction shown without the message it belongs to
  - an effect can be read while what caused it cannot
  - permission was removed first, photo uploaded after, and the blocked person still sees it
  - one reader saw B without A, although B was written because of A
  - job starts before the file it needs has been copied
  - the follower applied the second operation without the first
  - update cannot be integrated as an earlier one is missing
  - search index knows the line item but not its order
  - a consumer receives UserDeleted before UserCreated
  - reads in one session go back behind something it has already seen
  - reply was delivered to the room before the message it quotes
  - shipment is announced, the payment is unknown
  - dependency of a change is not there yet when it is applied
  - monotonic writes are violated
  - a secondary index shows the effect before the table does
  - transaction reads the result of another whose inputs it cannot see
accounts:
  - The answer is shown before the question it replies to.
  - The comment arrives at the second data centre ahead of the article, and the import fails on the missing parent.
  - The handler is told that an invoice was paid, but the invoice isn't known there yet.
  - The child row is replicated first, and the foreign key check fails as its parent is not there.
  - I removed him from the group and then posted the photos. He saw the photos, as the removal came later to his server.
  - The notification links to something that doesn't exist yet on the side that reads it.
  - Span of the callee begins before the span of the caller, and the effect appears earlier than its cause.
  - A user sees the reaction to a message which he has never been shown.
  - The webhook reaches us before the API call that caused it has returned, so we don't know the id.
  - An update event comes for an object whose creation we haven't heard of.
  - The agent got the correction of a file before the file itself.
  - The delete is applied at the other region, then the insert that came before it, and the record lives for ever.
  - Service B acts on an order that A has announced but not saved.
  - The webhook "payment succeeded" comes before the response of the request which created the payment, so our lookup fails.
  - The consumer of the orders topic is faster than that of the customers topic, and the customer does not exist yet when his order is handled.
  - after_save enqueues a job; the worker starts before the transaction is committed and raises RecordNotFound.
  - With multi-master replication the third server got the update before the insert it refers to.
  - Someone answers in the thread, and on my phone the answer is there while the original is still missing.
  - The event says "item added to list 5". List 5 is announced a second later.
  - 'Revoking access and then uploading: for a moment the wrong people could see the new file.'
  - The two partitions are consumed independently, so an effect can overtake its cause.
  - The log shows a reply being received before the request was sent.
  - Foreign key constraint fails on the subscriber as the referenced table is copied later.
  - The agent is asked to comment on a change it can't see yet.
  - Vector clocks show that the message depends on one which was not delivered so far.
  - The deletion notice arrived, then the creation, so the thing is there for ever.
  - The process that is told "the file is ready" can't find the file on the shared drive yet.
  - The answer is there before the question.
  - It refers to something that isn't there yet.
  - I start a test payment and am notified of it at once, but when I ask for the payment by the given id there's a 404. A moment later it's there.
  - The terminal tells us that the card was accepted while our request to take the payment is still running, so the till has no idea which sale that is.
  - Stripe says "paid", and our shop searches for the order, which the browser only creates a second later. The customer has paid and sees an open bill.
  - 'The order stays pending for ever, though the customer has paid: the good news came when there was no order yet and was thrown away.'
  - One of our customers had a bunch of failed jobs that couldn't find the invoice they were about. The invoices are all there when I look.
  - The welcome mail sometimes fails as the user it's for can't be found. If I send it five seconds later it never fails.
  - Every day the log has a few "not found" for pictures that were uploaded just then. I'm sure that they all exist.
  - The worker is so quick that it looks for a dataset which the web request has created but not saved for good yet.
  - The first step puts three groups on the document and calls the second one; that one sees a document without any group, about once in fifty times.
  - I write a message and its recipient should get a mail. In some test runs the mailer says that there is no such message.
  - New customers aren't added to the mailing list, because the task that adds them starts before the shop's database knows them.
  - Some people never get their confirmation mail. According to the log their account didn't exist when it was about to be sent, though they had just signed up.
  - Pupils get exercises that their teacher hasn't assigned. It seems that the task which hands them out looks at the class before it's been stored.
  - '"Couldn''t find job 7066", says the runner that was started for job 7066.'
  - Back in the office I upload what I've mapped outside. The branches are sent first and are refused, since their tree isn't in the database.
  - Of my two kinds of observations one is always refused with "is not present in table parent". After the upload the parent is there.
  - I'm still filling out the form for the site, and the samples taken there are already being saved and rejected as they belong to no site.
  - On the first load into the branch office many order lines are turned away, as their orders are still on the way.
  - A folder called BAR is in a folder called FOO. The phone gets BAR first and doesn't know where to put it, so the whole sync stops.
  - Client B downloads what A has uploaded and fails at a version of a file that it's never heard of.
  - Offline I create a task, then a project, and put the task into the project. Online again the task is sent first and points to nothing.
  - A freshly set up school server gets the progress of its pupils before the pupils, and rejects it.
  - The phone is told that a news entry was edited before it has got the entry itself.
  - I deleted a note on my laptop. My phone, which was offline, had renamed it, and now the note is alive again with nothing but a title.
  - For some traces we only had the final update and no beginning, and our dashboard showed half-empty entries.
  - I see an answer with an empty quotation above it. The message that's being answered isn't on my computer yet.
  - People get a mail "you've got a new response", click on it, and there's no response. If they look again in the evening it's there.
  - Subscribers hear of a new comment before it has been published, and find nothing under the article.
  - According to the trace our service asked its neighbours before it had got the request that made it do so.
  - If the details of a lottery ticket are read before the ticket itself, the two are never put together. The other way round all is well.
  - I read orders and customers from two topics. If the orders are read first, there's no customer for any of them and the result is empty.
  - The tablet sends a book and a note on it, and the note is refused since its book isn't known to the server.
  - What keeps "order shipped" from being handled and stored before the order has been approved?
  - I deleted my reply right after sending it. In the encrypted room it's still there for the others until they reload the page.
  - We add a cost source and remove it again at once. Sometimes the removal is read first, and then the source stays in our list for good.
  - Several changes to the same address type come from the source database, but the graph takes them in the wrong sequence and keeps an older state.
  - If I send several answers quickly one after the other, the conversation shows the third above the second until the next sync.
  - A row is deleted and later inserted anew, but after merging the logs the row is gone, since the older delete was applied last.
  - The campaign is updated and then deleted in our list, yet the service gets the delete first and answers the update with "not found".
  - The customer's subscription is active at the payment provider, but we show "incomplete", as the notice of its creation reached us after that of its activation.
  - The driver could already withdraw money. Then an older notice about his account was delivered again, and the app asks him to set up payouts.
  - We made an appointment, moved it and called it off. Our calendar was told about the cancellation before it heard of the move.
signals:
  - { signal: causal-violation, from: any, weight: 3 }
  - { signal: message-reordered, from: any, weight: 1 }
  - { signal: clock-difference, from: any, weight: 1 }
  - { signal: stale-read, from: any, weight: 2 }
expects:
  - an observer records the dependent event and then the event it depends on
  - the two events took different paths (partitions, replicas, queues), each of which kept its own order
contradicts:
  - the order is right by sequence or vector clock and wrong only by wall clock
  - neither event could have known of the other; they are concurrent
causes: [state-divergence, lost-update]
confusable:
  - { pattern: clock-skew, tell: 'If logical order is kept and only the timestamps disagree, the clock is wrong.' }
  - { pattern: message-reordering, tell: 'Reordering concerns one sender; causality spans several.' }
  - { pattern: stale-read, tell: 'A stale read violates no ordering; here the effect is visible without its cause.' }
  - { pattern: message-loss, tell: 'If the cause never arrives, it was lost.' }
collect:
  - the chain of events with logical clocks or request identifiers
  - the replicas that served each step
  - read and write concern, or session token, of each client
mitigations:
  - compare events by logical clock, not wall clock, to confirm the violation
  - pass causal tokens (session, version vector, last seen index) along with requests
  - read from a replica that has seen the cause
  - hold an event until its dependencies arrive, and limit that wait
advice:
  lasting: compare the events of <node> by logical clock, not wall clock, to confirm the violation
  over:
    - compare the events of <node> from <time> on by logical clock, not wall clock, to confirm the violation
    - pass causal tokens (session, version vector, last seen index) along with requests
findings:
  reported:
    score: { base: 0.55, repeats: 0.2, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: <node> receives events before the ones they depend on
    summary: <lines>.
verify:
  - a checker that reads what it wrote finds no violation for an hour of usual load
  - 'higher tail latency from reads that wait for their dependencies'
provoke: |
  // causal.mjs: two partitions replicate to one replica, each in order; the posts partition is slow
  const replica = new Map();
  const replicate = (key, value, delayMs) => setTimeout(() => replica.set(key, value), delayMs);
  replicate('post:1', { text: 'hello' }, 300);
  replicate('comment:7', { on: 'post:1' }, 10);    // written after the post was acknowledged
  const reader = setInterval(() => {
    for (const [key, value] of replica) {
      if (value.on && !replica.has(value.on)) console.log(`${key} refers to ${value.on}, which is not here`);
    }
  }, 50);
  setTimeout(() => clearInterval(reader), 400);
  // Expected: a few lines, which stop once the post arrives. If 'comment:7' is shown only when
  // replica.has(value.on) is true, there are none.
metrics:
  - reads that wait for a causal token, and for how long
  - events held back for a missing dependency, and the age of the oldest
  - violations found by a checker that writes and reads with session tokens
alerts:
  - any violation found by the checker; a system that promises causal order has none
  - an event held back for longer than the worst replication delay; its cause is then late or lost
incidents:
  - { title: 'Jepsen, MongoDB 3.6.4: causal sessions did not keep their order at the default consistency levels', url: "https://jepsen.io/blog/2018-10-23-mongodb-3.6.4", system: MongoDB }
  - { title: 'A watch cache goes back in time; a restarted kubelet may see a pod that it had seen deleted', url: "https://github.com/kubernetes/kubernetes/pull/60478", system: Kubernetes }
references:
  - { title: 'Read and write concerns that give each session guarantee', url: "https://www.docs4dev.com/docs/en/mongodb/v3.6/reference/core-causal-consistency-read-write-concerns.html" }
false_positives:
  - a display that sorts by wall clock although the data is in order
cases:
  fires:
    - symptoms: The reply appears before the message that it answers.
    - symptoms: A comment refers to a post that does not exist yet on that replica, since the change it depends on has not arrived.
  quiet:
    - symptoms: A message was delivered twice.
    - symptoms: The replica is an hour behind.
  confusable:
    - symptoms: Messages of one sender arrive in the wrong order after a retry.
      expect: message-reordering
