id: crdt-merge-conflict
title: CRDT replicas disagree
status: stable
severity: high
summary: Replicas of a conflict-free replicated data type have seen the same changes and still differ, deleted items come back, or tombstones grow without bound.
aliases: [CRDT divergence, tombstone growth, CRDT conflict]
symptoms:
  - CRDT replicas do not converge after they exchanged all updates
  - deleted items of a CRDT come back
  - tombstones grow without bound
  - CRDT document grows although its content is deleted
  - tombstones are collected before every replica has seen them
  - CRDT gives different documents on two replicas
  - CRDT database becomes larger and larger with deletes
  - shared document differs between two users although all changes were exchanged
  - deleted text comes back after merging
  - document gets bigger and bigger although its text is short
  - list items are doubled after both went online
  - merged document lacks the words of one user
accounts:
  - Both were offline and typed at the same place, and now the text is mixed.
  - After merging, the deleted item is back in the list.
  - Each device shows another result of the same set of edits.
  - The counters of the replicas do not give the same sum once they have exchanged everything.
  - Two people moved the same folder and now it's inside of itself.
  - The list has its elements in a different order for each participant.
  - The tombstones were removed too early, and old entries return.
  - Concurrent formatting and deletion leave strange characters in the note.
  - Siblings pile up for one key since no one resolves them.
  - After a sync two versions of the same note exist with "conflicted copy" in the name.
  - Undo in the collaborative editor removes what the other one wrote.
  - Letters of both authors are woven into one another.
  - The merged state depends on who came first, it shouldn't.
  - 'Yjs: after both have been offline the lists on the two clients aren''t the same.'
  - 'Automerge: concurrent inserts at the same index are interleaved.'
  - The set has an element again that was removed, because another replica had added it concurrently.
  - The counter shows different totals on the two devices even after they have exchanged all updates.
  - Riak returns several siblings for one key and the application shows just one.
  - Moving a node in the tree on both sides leads to a cycle.
  - Deleted text comes back after merging an old client.
  - The map merges field by field and gives a combination that nobody has entered.
  - 'Merging isn''t commutative: A into B gives another result than B into A.'
  - The collaborative board shows the shape at different places for the two users, permanently.
  - When two users format and delete the same range, the document is broken after synchronising.
  - Both have received all changes and still see different documents.
  - Deleted entries return from a device that had been offline for long.
  - The markers of deleted items are never removed, and the document has grown to 200 MB.
  - We typed at the same spot and now the words are mixed.
  - The merged list has things twice.
  - Two translators had each cleared a verse while they had no connection. Back online the chapter has that verse twice.
  - One of us was offline and both pressed Enter in the middle of the same sentence. After reconnecting the second half stands there twice.
  - I changed a single word on the train, my colleague changed the same word in the office. After syncing, the whole paragraph from there on is repeated.
  - After two hours of random inserts and removals I stop all clients and wait, yet one element sits at another position on the second server.
  - Both nodes have the identical history graph, but for key k1 one returns the first peer's value and the other returns the second peer's.
  - Two phones set the order status in the same millisecond. Each of them keeps showing its own value, however often they sync.
  - We add and delete log entries all day, hardly any are left, and the database still gets bigger and bigger.
  - Deleting a paragraph makes the saved file larger rather than smaller, and after a year of editing the page opens very slowly.
  - My script replaces one and the same line again and again. The document always contains a single line, but its memory use never stops rising.
  - Overwriting the same ten keys in a shared map in a loop eats all of the machine's RAM, although the map stays at ten entries.
  - A fresh document is quick. After weeks of writing and rewriting by the team the same two pages are sluggish to type in.
  - We get rid of a folder in the shared drive, and some days later a colleague switches on her laptop and all of it is there again.
  - My phone is sometimes off for a week. When it's back, photos that I had sorted out on the PC are sent to the PC again.
  - An old tablet came online after three weeks and within seconds brought 600 notes back that we'd removed from the vault during a clean-up.
  - When we type in different lines of one file at the same time, some letters land in the wrong place, and even after a pause our two screens don't agree.
  - 'Put the cursors of two browsers at the same spot and press delete in both: from then on the texts are not alike any more.'
  - On the phone I moved the note "Trips" under "Summer", on the laptop "Summer" under "Trips". After syncing both are gone from the list.
  - Alice dragged folder A into B while Bob dragged B into A. Now neither can be reached from the top of the tree.
  - We both rearranged the same checklist in the same second. It has all of its items for both of us, though in another sequence on each screen.
  - I joined two paragraphs while she was deleting the second. For me its text is still there, for her it isn't, and syncing doesn't change that.
  - After one user splits a paragraph and another deletes it at the same moment, half of it survives for one of them only.
  - I removed the first entry of the list while my colleague edited it; after the merge the entry is back with his text in it.
  - Each peer filled its own list and then we merged. I expected six entries, and there are only the three of one side, sometimes mine, sometimes his.
  - I pasted a new numbered list below another. My colleague's screen joins the two into one list with continuing numbers, mine keeps them apart.
  - Since we added nodes, the database process dies for lack of memory; before that the log has "too many siblings" with 101 versions of the same object.
  - A dozen writers upload to the same few file names all day. The stored manifest of each name gets larger and larger until reads take seconds.
  - Two clients take turns in saving one key, without any failure, and yet the store keeps a hundred values for it side by side.
  - When my colleague and I draw an arrow at the same time, one of the arrows is cut off half-way and the boards don't match afterwards.
  - In workshops with many people the whiteboard looks different for every participant, and whoever closes it last decides what is saved.
  - I wrote a sentence, she replaced one word in it. When I undo and redo, her word and my old one stand next to each other.
  - I typed a line, half an hour later a colleague put a word in the middle of it. My Ctrl+Z deleted his word as well.
  - Pressing undo in my window deletes the paragraph that the other person has just typed in hers.
  - Two of us typed at the start of the same line at the very same moment, and one letter now stands there twice.
  - As soon as a second browser opens the page, the template text appears twice in both editors.
  - We reformat the file on saving. If two people save at once, the whole source code is in the file two times.
  - Two colleagues opened a brand-new file from the meeting invitation in the same second; the agenda was in it twice from the beginning.
  - A dozen people share the folder and are never all online at once. Whatever we delete from it turns up again some weeks later.
  - I had thrown out half of the photos on the laptop. When I turned on the phone, which had been off, all of them returned everywhere.
  - We dragged the same shape by turns, and now neither of us can undo any of his own moves.
  - Two of us opened a new document at once, each browser began one of its own, and now our edits and cursors don't line up.
signals:
  - { signal: replication-diverged, from: any, weight: 1 }
  - { signal: conflict, from: any, weight: 1 }
expects:
  - both replicas hold the same set of operations (equal state vectors or version vectors) and different values
  - replaying the same operations in another order gives another value
  - for growth, the number of deleted items far exceeds that of live ones
contradicts:
  - one replica lacks operations that the other has (then it is behind and has not diverged)
  - the values agree after one more exchange
causes: [state-divergence, lost-update, memory-leak, disk-full]
confusable:
  - { pattern: state-divergence, tell: 'Log-based replicas diverge through a replication fault; CRDT replicas diverge with all operations applied, through a merge bug.' }
  - { pattern: causal-order-violation, tell: 'If an operation was applied before the one it builds on, delivery is at fault and not the merge.' }
  - { pattern: split-brain-recovery, tell: 'If the two sides refuse to merge at all, no merge rule was applied.' }
  - { pattern: replication-lag, tell: 'A replica that is only behind agrees once it has caught up.' }
collect:
  - state vectors and values of both replicas
  - all operations since the last common state, in the order in which each replica applied them
  - counts of live and deleted items, and when they started growing
mitigations:
  - keep a copy of every replica before anything is repaired
  - treat one replica as authoritative, rebuild the others from it, and manually merge data that only they had
  - report or fix the merge rule with the shortest sequence that reproduces the bug
  - collect tombstones only up to what every replica has acknowledged, and drop replicas that never come back
  - start a new document from the current value when the history has become too large
advice:
  lasting: save the state of <node> and their peers and compare the copies, because further merges will not reconcile them
  over:
    - compare the state of <node> with their peers for the objects that differed from <time> on
    - test that the merge gives the same result in any order and when repeated, starting with concurrent updates of one key
findings:
  same-clock:
    score: { base: 0.3, agreeElsewhere: 0.45, wholeState: 0.1, many: 0.12, converged: -0.15 }
    title: replicas that merged the same updates hold different data
    summary:
      - <count> of <total:count:clock> that several replicas logged had different values of "<field>". At <agreed> they all agreed.
      - Equal clocks mean that the same updates were seen, so this is not lag.
      - 'Replicas that differ: <replicas>.'
      - 'Objects: <objects>.'
      - <converged?>They agreed again later.
    against:
      no-agreeElsewhere: the replicas never logged equal values, so the field may be specific to each node
verify:
  - replicas that have seen the same changes are equal, by checksum
  - deleted items that reappear, and tombstones collected too early
provoke: |
  // Convergence as a property: any order of the same operations gives the same value.
  const ops = makeConcurrentOps({ replicas: 3, inserts: 20, deletes: 10, seed });
  const valueOf = (order) => { const doc = newDoc(); for (const op of order) doc.apply(op); return JSON.stringify(doc.value()); };
  const expected = valueOf(causalOrders(ops)[0]);
  for (const order of causalOrders(ops).slice(0, 500)) assert.equal(valueOf(order), expected);
  // Tombstones: the stored size must not grow without bound with the number of edits.
  for (let i = 0; i < 10_000; i++) { text.insert(0, 'x'); text.delete(0, 1); }
  console.log(encode(doc).length, 'bytes for an empty text');
  // Expected: a last-writer-wins rule without a tie-break for equal timestamps fails the first loop; a
  // store that keeps every tombstone prints a size that grows with the number of rounds.
metrics: [digest of the value per replica and state vector, operations not yet acknowledged by the slowest replica, deleted versus live items, stored bytes per live byte]
alerts:
  - two replicas with equal state vectors have different digests. The definition of the type forbids it.
  - stored bytes are more than ten times the live content and rising. Tombstones are not being collected.
incidents:
  - { title: 'Three clients exchange all updates and end with different texts', url: "https://github.com/y-crdt/y-octo/pull/53", system: y-octo }
  - { title: 'Merging two documents loses keys in some runs', url: "https://github.com/y-crdt/y-crdt/issues/289", system: Yrs }
  - { title: 'Document object grows with deleted items while editing', url: "https://github.com/yjs/yjs/issues/493", system: Yjs }
  - { title: 'The database becomes larger and larger because deleting only adds', url: "https://github.com/ipfs/go-ds-crdt/issues/228", system: go-ds-crdt }
references:
  - { title: 'Why tombstones are kept and when they can be collected', url: "https://github.com/yorkie-team/yorkie/issues/3" }
  - { title: 'Collecting tombstones after a fixed time is not correct', url: "https://github.com/yjs/yjs/issues/428" }
false_positives:
  - two replicas that have not exchanged their last updates yet
  - a surprising last-writer-wins result that all replicas agree on
cases:
  fires:
    - symptoms: The CRDT replicas do not converge although they have exchanged all updates, and deleted items of the CRDT come back.
    - symptoms: Tombstones grow without bound, and the shared document is large although nearly all of its content is deleted.
  quiet:
    - symptoms: A replica was two seconds behind and caught up.
    - symptoms: The API server restarts every minute.
  confusable:
    - symptoms: Primary and standby hold different rows although replication reports no error.
      expect: state-divergence
