id: check-then-act
title: Check-then-act race
status: stable
severity: high
summary: An operation checks a condition and acts on it in a later step. Another operation changes the condition in between, so a limit is exceeded, a unique item exists twice, or a deleted one is written back.
sign: two pass one check at once; a limit or uniqueness breaks
aliases: [check then act, time of check to time of use, TOCTOU, find or create race]
signals:
  - { signal: key-taken, from: any, weight: 1 }
expects:
  - another operation's write to the same item lies between this operation's read and its write
  - each operation is correct when it runs alone, and the failure needs two that overlap
contradicts:
  - it also happens when the operations run strictly one after the other
  - the condition is part of the write, or one lock covers both steps
causes: [state-divergence]
confusable:
  - { pattern: lost-update, tell: 'In a lost update one of two changes is overwritten; here an action is carried out although its precondition has ceased to hold.' }
  - { pattern: task-double-claim, tell: 'If the condition is that a task is free, and two workers take it, it is a double claim.' }
  - { pattern: stale-cache-fill, tell: 'If the database is right and only the cache has the old item, a late fill is the cause.' }
  - { pattern: retry-after-lost-reply, tell: 'If the second request is the same client repeating the first after an error, it is a retry.' }
collect:
  - the reads and writes of the item by both operations, in order and with their connections
  - the statement that writes, with its condition and isolation level
  - the constraints of the table or store
mitigations:
  - find the items that break the rule, and merge, cancel or delete them
  - make the condition part of the write (UPDATE ... WHERE, INSERT ... ON CONFLICT, SET with NX or XX, If-Match), and handle a write that changed nothing
  - enforce the rule in the store with a unique or check constraint
  - if the rule spans several items, hold one lock over both steps or use a serializable transaction
verify:
  - the rule holds when the write is delayed until the other operation has finished
  - rejected conditional writes that reach users as errors; other code paths with the same two steps
provoke: |
  // check.mjs: a request saves the session that it loaded, although a logout came in between
  import { setTimeout as sleep } from 'node:timers/promises';
  for (const isConditional of [false, true]) {
    const sessions = new Map([['s1', { user: 'ada' }]]);
    const request = async () => {
      const session = sessions.get('s1');
      if (!session) return;
      await sleep(20);
      if (!isConditional || sessions.has('s1')) sessions.set('s1', session);   // one atomic step
    };
    await Promise.all([request(), sleep(5).then(() => sessions.delete('s1'))]);
    console.log({ isConditional, loggedIn: sessions.has('s1') });
  }
  // Expected: loggedIn is true after the plain write, and false after the conditional one.
fault:
  operations: [the operation with the check, one that changes what it checked]
  inject:
    - action: hold
      what: the write that follows the check, or any call between the two
  scenario: start the operation together with one that changes what it checked, such as a second sign-up, a purchase or a logout
  assert: the rule still holds, such as one row, no negative stock or no session
metrics: [items that break the rule, unique constraint violations, conditional writes that changed nothing]
alerts:
  - a periodic query finds an item that breaks the rule. The race itself logs no error unless a constraint rejects it.
incidents:
  - { title: 'A request that outlasts the logout saves the destroyed session again', url: "https://github.com/expressjs/session/issues/632", system: express-session }
  - { title: 'Simultaneous findOrCreate calls create two documents', url: "https://github.com/drudge/mongoose-findorcreate/issues/28", system: mongoose-findorcreate }
  - { title: 'Concurrent find_or_create_by calls end in status 500', url: "https://github.com/18F/identity-idp/pull/5341", system: identity-idp }
references:
  - { title: 'A fix that read the session again before writing it still had the race', url: "https://github.com/auth0/nextjs-auth0/pull/2616" }
false_positives:
  - a unique constraint violation that the code expects, and answers by reading the existing row
  - a self-contained token that stays valid until it expires, whatever the timing of the logout
cases:
  fires:
    - symptoms: People are still logged in after logging out, but only now and then.
    - symptoms: Two requests both checked that the user name was free, and now there are two accounts with it.
  quiet:
    - symptoms: Please add a logout button to the settings page.
    - symptoms: The health check fails because the disk is full.
  confusable:
    - symptoms: Two workers pick the same job at the same time, because each read it as free before the other had marked it as taken.
      expect: task-double-claim
