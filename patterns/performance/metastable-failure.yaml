id: metastable-failure
title: Metastable failure
status: stable
severity: critical
summary: A temporary trigger pushes a loaded system into a self-sustaining overload (wasted work, retries, cold caches, backlog). It stays overloaded after the trigger is gone, at a load it handled before.
sign: an overload lasts after its trigger is gone
aliases: [overload that outlives its trigger, self-sustaining overload, congestive collapse, goodput collapse after recovery]
signals:
  - { signal: overload, from: culprit, weight: 1, times: 3 }
  - { signal: request-timeout, from: client, weight: 1, times: 3 }
expects:
  - user load is back at its usual level and errors continue
  - the server is busy, but little of its work is useful to callers
  - briefly cutting the load far below normal, then raising it slowly, fixes it
contradicts:
  - errors end within one timeout of the end of the trigger
  - load or capacity has not returned to its level before the trigger
causes: [throughput-collapse, cascading-failure, latency-spike, connection-exhaustion]
confusable:
  - { pattern: retry-storm, tell: 'Retries are the most common driver. If the overload persists with retries disabled, look for another (backlog, cold caches, lost capacity).' }
  - { pattern: thundering-herd, tell: 'A thundering herd is a short-lived trigger; the metastable state is what may remain.' }
  - { pattern: throughput-collapse, tell: 'If the load is above what the system ever handled, it is plain overload.' }
  - { pattern: cascading-failure, tell: 'A cascade ends when its most downstream component recovers.' }
collect:
  - load, goodput and errors from before the trigger until now, on one graph
  - age of requests when work on them begins, versus the callers' timeout
  - cache hit rate, share of retries and length of backlogs over the same time
mitigations:
  - cut the load far below usual (shed at the edge, stop retries, block some users) until queues are empty and caches are warm
  - drop queued work whose callers have timed out
  - raise the load again in steps
  - keep headroom above normal load, limit queues by age, and serve newest first under overload
  - set a retry budget and propagate deadlines, so that no work is wasted
verify:
  - the system stays healthy at full load after load shedding is removed
  - 'a relapse when the trigger is repeated in a test; the load must fall again on its own'
provoke: |
  // Capacity 100/s, load 80/s, callers wait 1 s and try three times. A burst of 10 s, then normal load.
  const queue = []; let good = 0, wasted = 0;
  const arrive = (attempt) => queue.push({ at: Date.now(), attempt });
  setInterval(() => arrive(1), 1000 / 80);
  setTimeout(() => { const burst = setInterval(() => arrive(1), 1000 / 80); setTimeout(() => clearInterval(burst), 10_000); }, 5000);
  setInterval(() => {                                    // the server, oldest request first
    const request = queue.shift();
    if (request === undefined) return;
    if (Date.now() - request.at < 1000) good++;          // the caller still waits
    else { wasted++; if (request.attempt < 3) arrive(request.attempt + 1); }
  }, 10);
  setInterval(() => { console.log({ good, wasted, queued: queue.length }); good = wasted = 0; }, 1000);
  // Expected: 75 to 80 good per second, 0 during the burst, and 0 indefinitely after it although the load
  // is 80 again. Dropping requests older than 1 s before processing them, or queue.pop(), restores it.
fault:
  inject:
    - action: pause
      what: "the server at a request (target: the server), until a backlog has built up"
  scenario: send requests at a fixed rate near capacity, without awaiting the replies
  assert: the rate of successes recovers after the pause, at the same load
metrics: [goodput versus throughput, age of requests when work begins, share of work whose caller has gone, cache hit rate, retries per request, queue length]
alerts:
  - offered load is back to normal for five minutes and goodput is below half of normal. It will not recover on its own.
  - the age of requests when work begins is above the callers' timeout. All work is wasted from then on.
incidents:
  - { title: 'Sprout does not fully recover from an overload of one minute', url: "https://github.com/Metaswitch/sprout/issues/1234", system: Clearwater Sprout }
  - { title: 'A restart sets off a cascade that lasts twelve hours and grows', url: "https://github.com/freenet/freenet-core/pull/3210", system: Freenet }
references:
  - { title: 'Trigger, sustaining loop and kinds of metastable failures', url: "https://github.com/SREGym/SREGym/issues/240" }
  - { title: 'A temporary burst ends but the search stays unavailable (test case)', url: "https://github.com/SREGym/SREGym/pull/946" }
false_positives:
  - a backlog that shrinks steadily at full throughput (it recovers, only slowly)
cases:
  fires:
    - symptoms: The traffic burst was over after a minute and the load is back to normal, but the system stays overloaded and does not recover by itself.
    - symptoms: The overload sustains itself; the service came back only after we cut the traffic and restarted everything.
  quiet:
    - symptoms: The service recovered as soon as the database was back.
    - symptoms: A certificate is signed by an unknown authority.
  confusable:
    - symptoms: All clients retry at once without backoff and multiply the requests to the overloaded server.
      expect: retry-storm
