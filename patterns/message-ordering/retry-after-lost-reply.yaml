id: retry-after-lost-reply
title: Retry after a lost reply
status: stable
severity: high
summary: The server carries out a request, but its reply is lost or late. The caller takes that for a failure and sends the request again, so the effect happens twice or the retry collides with it.
sign: a request timed out, yet took effect, and was resent
aliases: [non-idempotent retry, unsafe retry, ambiguous timeout, missing idempotency key]
expects:
  - the caller saw a timeout or a closed connection for a request that the server completed
  - the same caller sent the same request again, one timeout or backoff later
contradicts:
  - the server never carried out the first attempt
  - the two requests came from different callers, or the first was answered before the second was sent
causes: [message-duplication]
confusable:
  - { pattern: message-duplication, tell: 'If the sender sent once and the broker delivered twice, it is a redelivery; here the caller sent twice.' }
  - { pattern: retry-storm, tell: 'A retry storm harms by its load; here a single retry harms by its effect.' }
  - { pattern: check-then-act, tell: 'If two independent requests overlapped and neither had failed, both passed a check.' }
  - { pattern: message-reordering, tell: 'If a message that failed or timed out is retried and lands once, but behind later messages, the retry broke the order.' }
collect:
  - both attempts in the caller's and the server's logs, with their request ids
  - the retry settings of every layer, including client libraries, proxies and the service mesh
  - whether the attempts carry the same idempotency key
mitigations:
  - find the effects that happened twice, and reverse them
  - turn off automatic retries of requests that are not idempotent
  - choose one idempotency key before the first attempt, and have the server store it atomically with the effect and replay the result
  - treat a timeout as an unknown outcome, and look the operation up before reporting a failure
verify:
  - the effect happens once, and the caller gets its result, when the first reply is dropped
  - a retry that arrives while the first attempt is still running; keys that expire before the last retry
provoke: |
  // retry.mjs: the first reply is lost after the charge was made
  for (const key of [undefined, 'order-7']) {
    const charges = [];
    const charge = (attempt) => {
      if (key === undefined || !charges.includes(key)) charges.push(key);
      if (attempt === 1) throw new Error('socket hang up');
    };
    try { charge(1); } catch { charge(2); }
    console.log({ key, charges: charges.length });
  }
  // Expected: two charges without a key, and one with it.
fault:
  inject:
    - action: cut
      what: "the reply to the request that has the effect (reply: true)"
  scenario: make that request once, through the real client with its retries
  assert: the server has the effect exactly once
metrics: [retries of requests that are not idempotent, effects for each business id, replies replayed for a known key]
alerts:
  - one business id has two effects. Both attempts succeed on the server, so its error rate shows nothing.
incidents:
  - { title: 'A command is sent again after a connection error, although the server may have executed it', url: "https://github.com/redis/redis-py/issues/977", system: redis-py }
references:
  - { title: 'Why a retried INCR can count twice', url: "https://github.com/redis-rb/redis-client/issues/92" }
false_positives:
  - a repeated read, or a repeated request that the server answers from its stored result
cases:
  fires:
    - symptoms: The payment call timed out, our client retried it, and the customer was charged twice.
    - symptoms: The server had created the order but the response was lost, so the app sent the request again and there are two orders.
  quiet:
    - symptoms: Please make the number of retries configurable.
    - symptoms: The clock of one node is five minutes ahead.
    - symptoms: We paid the invoice on Monday.
  confusable:
    - symptoms: After a rebalance the broker redelivered the messages, and the consumer processed them twice.
      expect: message-duplication
