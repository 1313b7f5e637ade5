id: metastable-failure
title: Metastable failure
status: stable
severity: critical
summary: A temporary trigger pushes a loaded system into a self-sustaining overload (wasted work, retries, cold caches, backlog). It stays overloaded after the trigger is gone, at a load it handled before.
aliases: [overload that outlives its trigger, self-sustaining overload, congestive collapse, goodput collapse after recovery]
symptoms:
  - system stays overloaded after the trigger is gone
  - a short burst is over but the service does not recover
  - the same load was no problem before
  - service recovers only after traffic was cut or everything was restarted
  - overload sustains itself
  - queue is so old that all requests in it have timed out already
  - server works on requests whose callers have given up
  - caches are cold and the database cannot carry the load to fill them
  - load is back to normal but errors go on for hours
  - only shedding load brings it back
  - brief overload from which the system never fully recovers
  - the traffic is normal again but the system stays overloaded
  - only taking all users away and letting them back slowly helped
  - it does not recover although the cause is gone for an hour
  - after a short peak the service stays slow until it is restarted
accounts:
  - The load is long back to normal, but the system doesn't recover.
  - The trigger is gone and it's still broken; only turning off all traffic helped.
  - After the short outage the cache was empty, and so the database was too slow to fill it again.
  - The retries alone now keep the server overloaded, though the original cause was fixed.
  - It works on requests that have already been given up by those who sent them, so none is answered in time.
  - We had to block the users for a while and let them in again step by step.
  - A brief peak and since then it's stuck at ten percent of its throughput.
  - The backlog grew during the stall and it never catches up as old work times out and is done again.
  - Restarting everything at once doesn't help, it falls over again under the same load that it carried yesterday.
  - 'Vicious circle: slow, so people retry, so slower.'
  - The cluster doesn't get out of this state by itself.
  - The database had a short hiccup. The requests that had piled up kept it so busy that it never recovered, until we cut off the traffic.
  - Load is back at what it was this morning, when all was fine, yet everything still times out.
  - After the burst the queue is so long that each job has expired by the time it's its turn.
  - The cache was flushed by accident, and with a cold cache the backend can't carry the normal load, so the cache is never filled.
  - The cluster stays slow long after the network trouble has ended.
  - Clients repeat what timed out, that doubles the load, and it keeps itself going even after we had fixed the cause.
  - Only a complete stop and a gradual return of the users brought it back.
  - The consumers fell behind, and reading old data from disk makes them slower still, so they never catch up.
  - Removing the faulty release didn't help. The overload stayed.
  - Once it has tipped over it remains so, even with half of the users.
  - A few minutes of packet loss and then two hours of outage.
  - The recovery itself creates so much work that the system stays down.
  - The spike lasted two minutes, the outage four hours.
  - Everything that caused it has been put right, and it still doesn't get up again.
  - We have the same number of users as on any other day, but the system can't manage them any more.
  - The backlog causes timeouts, the timeouts cause repeated work, and that makes the backlog.
  - It only recovered after we had closed the site for everyone and opened it bit by bit.
  - The caches are empty, so everything is slow, so nothing gets into the caches.
  - Traffic went down to half and it stayed overloaded.
  - The network was bad for a moment. Since then each node has been busy with repairing instead of serving.
  - The servers spend their time on requests whose clients have left.
  - Restarting didn't help since the waiting clients push it over again at once.
  - It's stuck in the bad state, though it carried this load without effort an hour ago.
  - The old traffic level kills it now.
  - Each failed attempt of the database to come back leaves more bookkeeping for the next one, so with every try it gets less likely that it ever will.
  - A crawler hammered our digital library until 8:40. The graphs are calm since, and at 9:13 users still got timeouts until the web workers were restarted.
  - A big board needs a minute for its first load. People lose patience and refresh, which begins the loading from zero, and so nobody gets to see it for an hour.
  - Once the stored results were lost, every visitor made the API compute them anew. I gave the database a bigger machine and it's still at 100 percent, nothing gets computed.
  - The nodes find the control plane slow, so they drop all their connections and ask for everything again, which makes it slower still. We never get out of this.
  - The server has restarted 28 times since yesterday. The moment it's up, 650 clients are back with all their registrations, it misses its health check and is killed.
  - A quick restart of the control plane in our cluster of a thousand machines means 429s for a very long time, although nothing else is going on.
  - A single very slow export made the server believe it was too busy. It has lowered the rate it accepts from 265 to 10 and doesn't raise it again.
  - A short burst of commits, and since then each operation takes longer, so more of them are under way at once, which makes each longer. Waiting hasn't helped.
  - One of our two search machines drops out, is refilled for many hours, is fine for a moment, and the refilling has worn out the other, which drops out next.
  - The name lookup was repaired in a quarter of an hour. The machines' leases couldn't all be renewed before they timed out, so the renewals were queued anew, and for hours no new machine could be started.
  - Dozens of machines fetched a large model. The first cache that was killed for being slow made all of its clients begin again from zero, and now the caches are being killed in turn.
  - The restarted cache pods are idle, the surviving one still works through the requests of clients that have long gone, and it's been like that for half an hour.
  - 'Since Sunday''s deploy our library''s web pods are restarted in waves: whichever is restarted leaves its readers to the others, and they fail their check next.'
  - At 15,000 requests a minute the app is healthy. We touched 35,000 for a moment, and now it's restarted over and over, as its health check waits behind all the other requests.
  - After one reshuffle of the topics the stream crawls. Each batch takes too long to be acknowledged, so there's another reshuffle and the batch is read again.
  - 'The API server was unstable for a while. It''s fine now, but our controller re-reads everything on each start, runs out of handles within eleven seconds, is killed and starts over: eighty times so far.'
  - I created sixty tenants at once. The control plane got slow, so our operator lost its lease and restarted, and then it went through all the tenants again. It often doesn't come back at all.
  - The hourly counting job once took longer than an hour, so a second began beside it, which slowed both, and then a third. It only ended when I removed the extra ones by hand.
  - 'The book service was down for a bit and we can''t get it up again: every reader app repeats what failed, and it has no time left to fetch a single new book.'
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
